/** An act is about its task's keys, whatever else students write. */

import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { Operation } from "@/lib/protocol/operation";
import type { Room } from "../soak/class/room";
import { shortLesson } from "../support/lessons";
import { inActOf, resultOf } from "./in-act";

const vote: Operation = { f: "increment", key: "votes", by: 1 };

/** Plays a partition. The students send only what `write` gives them, three times while they are apart. */
async function playApart(room: Room, write: (student: number) => readonly Operation[]) {
  const tabs = room.phones.map((phone) => must(phone.tab(), "a tab"));
  for (const tab of tabs) tab.tap = () => {};
  await room.press({ do: "next" });
  await room.until(() => (room.snapshot().pods[0]?.sides.length ?? 0) > 1, 120_000);
  await room.time.sleep(2_000);
  for (let round = 0; round < 3; round += 1)
    for (const [student, tab] of tabs.entries()) {
      for (const op of write(student)) expect((await tab.run(op))?.status).toBe("ok");
      await room.time.sleep(300);
    }
  for (let tries = 0; tries < 20 && room.act()?.step !== "explain"; tries += 1) {
    await room.time.sleep(20_000);
    if (room.act()?.step !== "explain") await room.press({ do: "next" });
  }
  return resultOf(room);
}

test.each<Operation>([
  { f: "put", key: "note", value: "hi" },
  { f: "increment", key: "likes", by: 1 },
])("a lost $f of $key is no lost vote, and marks no answer", (other) =>
  inActOf(
    shortLesson,
    "room-splits",
    async (room) => {
      const result = await playApart(room, (student) => (student === 0 ? [vote, other] : [other, other]));
      expect(room.snapshot().pods[0]?.figures.lostWrites).toBeGreaterThan(0);
      expect(result).toMatchObject({
        writes: { lost: 0, lostBy: [], savedByStudents: 3 },
        verdict: { truth: null },
      });
      expect([result.merge, result.notes.mechanism]).toEqual([undefined, null]);
      expect(room.report().cities.flatMap(({ deeds }) => deeds.map(({ lost }) => lost))).toEqual([0, 0, 0]);
    },
    3,
  ),
);

test("lost votes are counted without the other writes that were lost with them", () =>
  inActOf(
    shortLesson,
    "room-splits",
    async (room) => {
      const like: Operation = { f: "increment", key: "likes", by: 1 };
      const result = await playApart(room, () => [vote, like, like]);
      expect(result).toMatchObject({
        writes: { savedByStudents: 9 },
        merge: { votes: { key: "votes", cast: 9 } },
        verdict: { truth: 1 },
      });
      expect(result.writes.lost).toBe(9 - must(result.merge?.votes, "a merge").lww);
    },
    3,
  ));
