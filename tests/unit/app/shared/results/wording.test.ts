import { describe, expect, test } from "vitest";
import { comparisonOf } from "@/app/_shared/results/comparison";
import { accountOf } from "@/app/_shared/results/wording";
import { lessonNamed } from "@/lib/lesson/bundled/all";
import { headlineOf } from "@/lib/lesson/headline";
import type { SiteId } from "@/lib/protocol/ids";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import { aResult } from "../../../../pictures/lab-builders";

const lima = "lima" as SiteId;
const sides = (...canSave: boolean[]) => canSave.map((canSave) => ({ name: "Side", sites: [], canSave }));

const act = {
  id: "a",
  title: "A",
  minutes: 5,
  system: "S",
  shows: "failover",
  does: "vote",
  asks: null,
  expected: null,
} as const;

function summary(
  result: Partial<ActResult>,
  asks: ActSnapshot["asks"] = null,
  more: Partial<ActSnapshot> = {},
) {
  const shown = accountOf({ ...act, asks, ...more, result: aResult(result) }, () => "Lima");
  return { ...shown, text: shown.headline.join(" "), values: shown.figures.map(({ value }) => value) };
}

const phases = { noticedMs: 2900, decidedMs: 200, savedMs: 0 };

test.each<[ActSnapshot["asks"], Partial<ActResult>, string]>([
  [null, {}, "Nobody had to wait. Every saved vote survived."],
  ["downMs", { downMs: 4200, lostWrites: 3 }, "Down for 4.2 s. 3 saved votes are gone."],
  ["downMs", { downMs: 4200, savedByStudents: 0 }, "Down for 4.2 s."],
  [
    "downMs",
    { downMs: 4200, isStillDown: true, missing: [lima] },
    "Still down after 4.2 s. No votes lost so far.",
  ],
  [null, { worstMs: 13_900, lostWrites: 1 }, "One city waited 13.9 s. 1 saved vote is gone."],
  [
    "staleShare",
    { staleReads: 18, reads: 240, writeP50Ms: 3 },
    "18 of 240 reads were stale. A write took 3 ms.",
  ],
  [
    "answeredWithin1sShare",
    { atOnce: { asked: 40, saved: 3 } },
    "3 of 40 writes were saved within a second. No stale reads.",
  ],
  ["sidesThatSaved", { sides: sides(true, false) }, "Only Side could write. Every saved vote survived."],
  ["sidesThatSaved", { sides: sides(true, true) }, "Both sides could write. Every saved vote survived."],
  ["sidesThatSaved", { sides: sides(false, false) }, "Neither side could write. Every saved vote survived."],
  ["failovers", { leaderChanges: 6 }, "6 failovers. Every saved vote survived."],
  [
    "lostShare",
    { fastClock: { site: lima, aheadMs: 5000, beat: null }, lostWrites: 2 },
    "Lima’s clock was 5 s fast. 2 saved votes are gone.",
  ],
  ["refusedShare", { refused: 2, saved: 5 }, "2 of 7 writes were rejected. Every saved vote survived."],
  [
    "customersWaitMs",
    { downMs: 3100, phases, customersWaitMs: 12_000 },
    "Clients waited 12.0 s. Failover took 3.1 s.",
  ],
])("the headline answers a question about %s, given %j", (asks, result, text) => {
  expect(summary(result, asks).text).toBe(text);
});

test.each([
  ["carts", "the-tent-is-back", { lostWrites: 1 }, "The tent is back. 1 saved vote is gone."],
  ["carts", "the-tent-stays-out", {}, "The tent stays out. Every saved vote survived."],
  [
    "five-nines",
    "somebody-comes",
    { downMs: 20_000 },
    "Down for 20.0 s. Five nines allow 15 of those a year.",
  ],
])("the lesson %s has its own headline for %s", (lesson, id, result, text) => {
  const headline = headlineOf(
    lessonNamed(lesson)?.acts.find((each) => each.id === id) ?? {},
    aResult(result),
  );
  expect(summary(result, null, { headline }).text).toBe(text);
});

test("an act does not say what a CRDT keeps if a later act asks", () => {
  const merges = { cast: 8, lww: 2, crdt: 8, siblings: [2, 6], bySide: [] };
  expect(
    summary({ merges, mergeRule: "lww" }, "lostShare", { shows: "merge", withholdsCrdt: true }).text,
  ).toBe("8 votes during the partition. Last-write-wins kept 2.");
});

test("the comparison claims a cost only if every row shows one", () => {
  const headline = (...results: Partial<ActResult>[]) =>
    comparisonOf(results.map((each) => ({ ...act, result: aResult(each) }))).headline;
  expect(headline({ downMs: 4000 }, { lostWrites: 2 }, { writeP50Ms: 1003 })).toBe("Nothing is free.");
  expect(headline({ downMs: 4000 }, { worstMs: 9000, sides: sides(true, false) })).toBe("What we measured.");
});

describe("after a failover", () => {
  const failover = {
    gone: [lima],
    leaderChanges: 1,
    downMs: 2200,
    failover: { from: lima, to: lima, tookMs: 2800, timedOut: true },
  };
  const background = { ...failover, lostWrites: 2, lostBy: [{ site: lima, count: 2, own: 0 }] };

  test("the takeaway repeats the result's figures, and sets no target", () => {
    expect(summary({ ...background, savedByStudents: 7 }, "failoverMs")).toMatchObject({
      text: "Failover took 2.8 s. Every saved vote survived.",
      values: ["No votes lost", "2.8 s to fail over"],
      conclusion: null,
      notes: "",
    });
  });

  test("an older result without votes counts the lab's writes", () => {
    expect(summary({ ...background, savedByStudents: 0 }, "lostShare")).toMatchObject({
      values: ["2 writes lost", "2.2 s of downtime"],
      notes: "",
    });
  });

  test.each([{ missing: [lima] }, { unknownWrites: 1 }])("zero loss is not claimed given %o", (gap) => {
    expect(summary({ ...failover, ...gap }).values[0]).toBe("No known loss");
  });
});

describe("after a partition", () => {
  const rejecting = { sides: sides(true, false), refused: 20, worstMs: 9000 };

  test.each<[string, Partial<ActResult>, RegExp]>([
    ["stale reads refute consistency", { sides: sides(true, true), staleReads: 4 }, /cost of.*4 reads were/],
    ["a lucky run is no guarantee", { sides: sides(true, true) }, /cannot guarantee consistency/],
    ["rejecting writes does not prove consistency", rejecting, /does not prove consistency/],
    ["a system can have neither property", { ...rejecting, staleReads: 1 }, /neither available/],
    ["a conflict alone refutes nothing", { ...rejecting, lostWrites: 2, conflicts: 2 }, /does not prove/],
    ["an idle side is not called unavailable", { sides: sides(true, false) }, /^CAP: during [^.]*\.$/],
  ])("%s", (_, result, sentence) => {
    expect(summary(result).conclusion).toMatch(sentence);
  });
});

test.each<[ActSnapshot["asks"], Partial<ActResult>, string[]]>([
  ["staleShare", { staleReads: 18 }, ["18 stale reads", "40 ms per write"]],
  ["answeredWithin1sShare", { writeP50Ms: 1600, downMs: 1500 }, ["1.6 s per write", "No stale reads"]],
  ["failovers", { leaderChanges: 3 }, ["3 failovers", "No votes lost"]],
  ["refusedShare", { refused: 1 }, ["1 write failed", "No votes lost"]],
  ["sidesThatSaved", { sides: sides(true, false) }, ["1 of 2 sides", "No votes lost"]],
  [
    null,
    { merged: { own: ["a", "b"], lww: ["a"], crdt: ["a", "b"], takenOut: [] } },
    ["No items lost", "1 item lost"],
  ],
])("shows the figures that answer a question about %s", (asks, result, values) => {
  expect(summary(result, asks).values).toEqual(values);
});

test("counts siblings where version vectors detected a conflict", () => {
  const concurrent: ActResult["concurrent"] = {
    sites: [lima, "tokyo" as SiteId],
    ancestor: null,
    siblings: [
      { value: 10, vector: [1, 0] },
      { value: 20, vector: [0, 1] },
    ],
  };
  expect(summary({ sides: sides(false, false), concurrent }).values).toEqual(["2 siblings", "No votes lost"]);
});
