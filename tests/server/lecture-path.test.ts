import { expect, test } from "vitest";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { classResultOf } from "@/lib/analysis/results/class-result";
import { must } from "@/lib/kernel/assert";
import type { Room } from "../soak/class/room";
import { inActOf, play, resultOf } from "./in-act";

const teacherOf = (room: Room) => must(room.snapshot().teacher, "the teacher's snapshot");

/** Presses the Next button until the class has left the act. */
async function leave(room: Room, id: string) {
  await room.press({ do: "act", id, step: "explain" });
  while (room.act()?.id === id)
    expect(await room.press(must(teacherOf(room).forward, "a way on"))).toBeNull();
  return room.act()?.id;
}

test("[L50] Next and Back pass over an optional act unless it is included, but a bare next does not", () =>
  inActOf("lecture-1", "primary-offline", async (room) => {
    expect(await leave(room, "primary-offline")).toBe("choose-a-timeout");
    await room.press(must(teacherOf(room).backward, "a way back"));
    expect(room.act()).toMatchObject({ id: "primary-offline", step: "explain" });
    await room.press({ do: "next" });
    expect(room.act()?.id).toBe("nervous");
    await room.press({ do: "includeOptional", include: true });
    expect(await leave(room, "primary-offline")).toBe("nervous");
  }));

test("[L50] a lecture ends on its conclusion, and shows its results and recap on request", () =>
  inActOf("lecture-2", "cold-standby", async (room) => {
    expect(room.snapshot().lesson).not.toHaveProperty("conclusion");
    await leave(room, "cold-standby");
    expect(teacherOf(room).forward).toBeUndefined();
    const shown = [sceneOf(room.snapshot()).show];
    for (const button of ["moveOn", "forward", "backward", "backward"] as const) {
      const teacher = teacherOf(room);
      await room.press(must(button === "moveOn" ? teacher.moveOn?.command : teacher[button], button));
      shown.push(sceneOf(room.snapshot()).show);
    }
    expect(shown).toEqual(["conclusion", "systems", "recap", "systems", "conclusion"]);
  }));

test("the DNS outage has one length on screen, which ends when the cached addresses expire", () =>
  inActOf("lecture-2", "by-name", async (room) => {
    const lengths = new Set<number>();
    await room.press({ do: "next" });
    await room.until(() => {
      const scene = sceneOf(room.snapshot());
      if (scene.show === "outage" && scene.outage.firstOkMs !== null)
        lengths.add(scene.outage.firstOkMs - scene.outage.lastOkMs);
      return room.result() !== null;
    }, 300_000);
    const {
      waits: { lastClientMs },
    } = await resultOf(room);
    expect([...lengths]).toEqual([lastClientMs]);
    expect(lastClientMs).toBeGreaterThan(15_000);
    expect(lastClientMs).toBeLessThan(32_000);
  }));

test.each([0, 7000, 14_000])(
  "the cold standby loses the votes since an archive, after %i ms more for the question",
  (ms) =>
    inActOf("lecture-2", "cold-standby", async (room) => {
      await room.time.sleep(ms);
      const result = await play(room);
      expect(result.notes.mechanism).toMatchObject({
        marks: expect.arrayContaining([expect.objectContaining({ label: "last archive" })]),
      });
      // Four students cast about three votes a second.
      expect(classResultOf({ result, does: "vote", asks: null }).writes.lost).toBeGreaterThan(10);
    }),
);

test("the teacher gets the break line of an act whose faults come at once", () =>
  inActOf("lecture-3", "distant-primary", async (room) => {
    await room.press({ do: "next" });
    await room.until(() => room.act()?.step === "see", 60_000);
    expect(teacherOf(room).say).toMatch(/is exaggerated.*count until/);
  }));
