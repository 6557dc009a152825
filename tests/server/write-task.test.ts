import { expect, test } from "vitest";
import { linesOfOthers } from "@/app/(class)/lab/_components/tasks/lines";
import { must } from "@/lib/kernel/assert";
import { known } from "@/lib/protocol/lab/result/parts";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { inRoom, type Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { play, resultOf } from "./in-act";

const acts = ["lecture-1", "lecture-4"].flatMap((id) => must(lessonNamed(id), "a bundled lesson").acts);
const lesson = { name: "Pages", minutes: 100, acts };

/** A class whose phones read and write as the page does. */
function watch(id: string, script: (room: Room) => Promise<void>, option?: number, students = 7) {
  return inRoom({ lesson, seed: 1, students, habits: obedient, isWatched: true }, async (room) => {
    await room.press({ do: "act", id, step: "predict" });
    await room.time.sleep(5000);
    if (option !== undefined) await room.press({ do: "closeChoice", option });
    await script(room);
  });
}

const holdingsIn = (room: Room) => room.snapshot().pods[0]?.sites.map(({ holding }) => holding) ?? [];

test("a majority write takes one round trip, and every replica ends up with every saved line", () =>
  watch("they-meet", async (room) => {
    const {
      waits: { writeP50Ms },
      verdict: { truth },
      writes: { saved },
      requests: { staleReads },
    } = await play(room);
    expect(writeP50Ms).toBeGreaterThanOrEqual(600);
    expect(writeP50Ms).toBeLessThan(750);
    expect({ truth, staleReads }).toEqual({ truth: 2, staleReads: 0 });
    expect(holdingsIn(room)).toEqual(Array(5).fill({ key: "lines", value: saved }));
  }));

test("with R = 5 and W = 1, a crash stops reads but no write", () =>
  watch(
    "choose-quorums",
    async (room) => {
      const {
        verdict: { requirements },
        foreground,
      } = await resultOf(room);
      expect(requirements?.[1]).toMatchObject({ passed: false, requests: "reads" });
      expect(known(foreground)?.failed).toBe(0);
    },
    2,
  ));

test("the replicas on the smaller side of a partition hold fewer lines", () =>
  watch("the-smaller-side", async (room) => {
    await room.press({ do: "next" });
    await room.until(() => room.act()?.step === "see", 60_000);
    await room.time.sleep(12_000);
    const counts = holdingsIn(room).map((holding) => Number(holding?.value));
    expect(counts.filter((count) => count < Math.max(...counts) - 5)).toHaveLength(2);
  }));

test("a client that is asked to keep reading sees another student's page", () =>
  watch("reads-during-failover", async (room) => {
    await room.press({ do: "next" });
    await room.time.sleep(14_000);
    const clients = room.phones
      .flatMap((phone) => phone.tab()?.view() ?? [])
      .filter(({ part }) => part === "customer");
    expect(clients.map((view) => linesOfOthers(view, `page-${view.seatName}`).length > 0)).toEqual([
      true,
      true,
    ]);
  }));

test("under Raft, the shop refuses every order from the clients of the cut-off site", () =>
  watch(
    "choose-for-a-shop",
    async (room) => {
      const {
        verdict: { requirements },
        foreground,
      } = await resultOf(room);
      // The requirement counts only the orders sent after the partition, and one may be in flight.
      expect([0, 1]).toContain(Number(known(foreground)?.failed) - Number(requirements?.[0]?.value));
      // One student sends about a dozen.
      expect(known(foreground)?.failed).toBeGreaterThan(20);
    },
    1,
    11,
  ));

test("a client on the smaller side of a partition cannot write through the larger", () =>
  watch(
    "the-smaller-side",
    async (room) => {
      await room.press({ do: "next" });
      const smaller = () => room.snapshot().pods[0]?.sides.find(({ canWrite }) => !canWrite);
      await room.until(() => smaller() !== undefined, 120_000);
      await room.time.sleep(12_000);
      const clients = room.phones
        .flatMap((phone) => phone.tab()?.view() ?? [])
        .filter(({ part, site }) => part === "customer" && smaller()?.cities.includes(site));
      expect(clients).not.toEqual([]);
      for (const { ops } of clients)
        expect(ops.find(({ op, outcome }) => op.f !== "get" && outcome !== null)?.outcome?.status).toMatch(
          /fail|unknown/,
        );
    },
    undefined,
    9,
  ));
