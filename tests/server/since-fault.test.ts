import { expect, test } from "vitest";
import { describeOutcome } from "@/app/_shared/board/captions";
import { assert, must } from "@/lib/kernel/assert";
import { cityOf } from "@/lib/protocol/format";
import type { Part, SinceFault } from "@/lib/protocol/lab/since";
import { countIn, totalIn } from "@/lib/protocol/lab/since";
import type { Room } from "../soak/class/room";
import { checkBoardAtEveryTick } from "./board-check";
import { inActOf } from "./in-act";
import { inOpenLab, type OpenLab } from "./open-lab";

const barsIn = (lab: OpenLab) =>
  lab
    .pod()
    .since?.rows.map(({ before, parts, isUnknown }) =>
      [before, ...parts.map(({ state, count }) => `${count} ${state}`), ...(isUnknown ? ["?"] : [])].join(
        " | ",
      ),
    );

test("[H17] an old primary's unreplicated votes are only there until it rejoins, and lost afterwards", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    checkBoardAtEveryTick(lab);
    await lab.vote(0, 1);
    expect(barsIn(lab)).toBeUndefined();
    await lab.command({ do: "partition", groups: [["mumbai"]] }, 100);
    await lab.vote(0, 0, 0);
    expect(barsIn(lab)).toEqual(["2 | 3 kept", "2", "2"]);
    await lab.command({ do: "crash", site: "mumbai" }, 8000);
    await lab.vote(1);
    expect(barsIn(lab)).toEqual(["2 | 3 only-here", "2 | 1 kept", "2 | 1 kept"]);
    expect(describeOutcome(lab.pod())).toBe("Frankfurt lacks 3 votes that Mumbai saved.");
    await lab.command({ do: "repair" }, 10_000);
    expect(barsIn(lab)).toEqual(["2 | 3 lost | 1 kept", "2 | 1 kept", "2 | 1 kept"]);

    await lab.command({ do: "crash", site: "frankfurt" }, 8000);
    expect(barsIn(lab)).toEqual(["3", "3", "3"]);
    expect(lab.pod().since?.lost).toBe(0);
  }));

test("[H17] a Raft minority's votes are never committed, and are not counted as lost", () =>
  inOpenLab({ preset: "etcd-raft", students: 5, groupsOf: 5 }, async (lab) => {
    checkBoardAtEveryTick(lab);
    await lab.vote(0, 1);
    await lab.command({ do: "partition", groups: [["mumbai", "frankfurt"]] }, 100);
    await Promise.all([lab.vote(0), lab.vote(1), lab.time.sleep(12_000)]);
    await lab.vote(2, 3, 4);
    expect(barsIn(lab)).toEqual([...Array(2).fill("2 | 2 pending"), ...Array(3).fill("2 | 3 kept")]);
    await lab.command({ do: "repair" }, 10_000);
    expect(barsIn(lab)?.slice(0, 2)).toEqual(Array(2).fill("2 | 2 discarded | 3 kept"));
    expect(describeOutcome(lab.pod())).toBe("2 votes were never committed.");
  }));

test("[H16] a bystander who leaves during a partition does not move the anchor, and their row is unknown", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    checkBoardAtEveryTick(lab);
    await lab.vote(0);
    await lab.command({ do: "partition", groups: [["mumbai"]] }, 100);
    await lab.vote(0, 0, 1);
    lab.phone(3).setOffline(true);
    await lab.vote(3);
    await lab.time.sleep(5000);
    expect(lab.pod().since?.fault?.kind).toBe("cut");
    expect(barsIn(lab)).toEqual(["1 | 2 kept", "1 | 1 kept", "1 | 1 kept", "1 | 1 kept | ?"]);
  }));

/** Plays the act, and returns its last live board with the result that replaced it. */
async function lastFrameOf(room: Room) {
  let since: SinceFault | undefined;
  await room.press({ do: "next" });
  while (room.result() === null) {
    const { lesson, pods } = must(room.server.process(), "a server").lab.snapshot();
    if (lesson?.acts.every(({ result }) => result === null)) since = pods[0]?.since;
    await room.time.sleep(200);
  }
  const { held } = room.ledger.of(must(room.snapshot().pods[0], "a pod").id);
  const board = must(since, "a board");
  for (const row of board.rows)
    expect(totalIn(row), JSON.stringify(row)).toBe(held.findLast(({ site }) => site === row.site)?.votes);
  const saved = room.ledger.writes.filter(({ status }) => status === "ok");
  return { board, saved, result: must(room.result(), "a result") };
}

test.each(["lww", "crdt"] as const)(
  "the last frame of offline-%s is its result, and has each phone's votes",
  (rule) =>
    inActOf(
      "hands-on",
      `offline-${rule}`,
      async (room) => {
        const { board, saved, result } = await lastFrameOf(room);
        const { bySide, before } = must(result.merge?.votes, "a merge");
        const parts = bySide.flatMap(({ cast, kept, crdt = 0 }, side): Part[] => [
          { state: "kept", count: { lww: kept, crdt }[rule], side },
          { state: "lost", count: cast - { lww: kept, crdt }[rule], side },
        ]);
        const merged = { before: before?.[rule], parts: parts.filter(({ count }) => count > 0) };
        for (const { before, parts } of board.rows) expect({ before, parts }).toEqual(merged);
        expect(merged.before).toBe(5);
        expect(countIn(merged.parts, "kept", "lost")).toBe(saved.length);
        for (const { side = 0, count } of merged.parts.slice(1))
          expect(saved.filter(({ site }) => cityOf(site) === board.sides[side])).toHaveLength(count);

        const {
          notes: { mechanism },
        } = result;
        assert(
          mechanism?.kind === "lww-votes" || mechanism?.kind === "crdt-votes",
          "the act has its picture",
        );
        expect(mechanism.before).toBe(5);
        expect(mechanism.sides.reduce((sum, { cast }) => sum + cast, 0)).toBe(saved.length);
      },
      9,
    ),
);

test("the last frame of leader-dies has the votes that its result calls lost", () =>
  inActOf("lecture-1", "leader-dies", async (room) => {
    const { board, result } = await lastFrameOf(room);
    const lost = result.writes.lostBy.reduce((sum, { own = 0 }) => sum + own, 0);
    expect(lost).toBeGreaterThan(0);
    expect(board.rows.map(({ parts }) => countIn(parts, "lost"))).toEqual([lost, 0, 0]);
  }));

test("a destroyed site stays down, and its row has the votes that it reported too late", () =>
  inActOf(
    "lecture-4",
    "choose-an-architecture",
    async (room) => {
      expect(await room.press({ do: "closeChoice", option: 2 })).toBeNull();
      expect(await room.press({ do: "next" })).toBeNull();
      await room.until(() => room.result() !== null, 120_000);
      const { since, live } = must(room.snapshot().pods[0], "a pod");
      const row = must(
        since?.rows.find(({ site }) => site === live?.destroyed),
        "the destroyed site",
      );
      expect(totalIn(row)).toBe(0);
      expect(countIn(row.parts, "lost")).toBe(since?.lost);
      expect(since?.lost).toBeGreaterThan(0);
    },
    13,
  ));

test("[H17] replicas that have every write are never drawn behind their primary", () =>
  inActOf(
    "lecture-1",
    "copy-first",
    async (room) => {
      const board = () => must(room.server.process()?.lab.snapshot().pods[0]?.since, "a board");
      await room.press({ do: "next" });
      while (board().fault === null) {
        expect(new Set(board().rows.map(totalIn)).size).toBe(1);
        await room.time.sleep(100);
      }
      expect(board().rows[0]?.before).toBeGreaterThan(5);
    },
    8,
  ));
