import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { inRoom, type Room } from "../soak/class/room";
import { sideOfStudent } from "../soak/class/seating";
import { obedient } from "../soak/class/student";

const lesson = must(lessonNamed("hands-on"), "a bundled lesson");

/** Plays an act to its result, and returns the phones that showed the prompt. */
async function findPrompted(room: Room, id: string, prompt: string): Promise<readonly SiteId[]> {
  const prompted = new Set<SiteId>();
  await room.press({ do: "act", id, step: "predict" });
  await room.time.sleep(5000);
  await room.press({ do: "next" });
  await room.until(() => {
    for (const phone of room.phones) if (phone.tab()?.view()?.prompt === prompt) prompted.add(phone.site);
    return room.result() !== null;
  }, 300_000);
  expect(room.result()?.verdict.inconclusive).toBeNull();
  return [...prompted].sort();
}

test.each([
  { students: 2, seating: "none", closesUncleanly: 0 },
  { students: 5, seating: "none", closesUncleanly: 1 },
  { students: 9, seating: "uneven", closesUncleanly: 0.5 },
] as const)("one side closes its tabs, and the other goes offline: %j", ({ closesUncleanly, ...options }) =>
  inRoom(
    { lesson, seed: options.students, habits: { ...obedient, closesUncleanly }, ...options },
    async (room) => {
      const closed = await findPrompted(room, "half-the-room", "close-tab");
      const { failover, verdict } = must(room.result(), "a result");
      expect(closed).toContain(failover?.from);
      expect(verdict.truth).toBe(0);
      const others = room.phones.flatMap(({ site }) => (closed.includes(site) ? [] : site)).sort();
      for (const id of ["offline-lww", "offline-crdt"])
        expect(await findPrompted(room, id, "go-offline")).toEqual(others);
      if (options.seating === "none") return;
      const sides = room.phones.flatMap(({ site }, i) =>
        closed.includes(site) ? sideOfStudent(i, "uneven") : [],
      );
      expect(new Set(sides).size).toBe(1);
    },
  ),
);
