import { describe, expect, test } from "vitest";
import { comparisonOf } from "@/app/_shared/results/comparison";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import type { SiteId } from "@/lib/protocol/ids";
import { figureNames } from "@/lib/protocol/lab/figures";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { figuresOf } from "@/lib/teaching/lesson/defaults";
import { headlineOf } from "@/lib/teaching/lesson/headline";
import { newAct } from "@/lib/teaching/lesson/lesson-repair";
import { aResult, aResultSide, type ResultOverrides } from "../../../../pictures/lab-builders";

const lima = "lima" as SiteId;
const sides = (...canSave: boolean[]) => canSave.map((canSave) => aResultSide("Side", [], canSave));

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

function summary(result: ResultOverrides, asks: ActSnapshot["asks"] = null, more: Partial<ActSnapshot> = {}) {
  const predict = asks && { ask: "?", answers: [], truth: { metric: asks, upTo: [] } };
  const figures = figuresOf({ ...newAct, figures: undefined, predict });
  const shown = accountOf({ ...act, asks, figures, ...more, result: aResult(result) }, () => "Lima");
  return {
    ...shown,
    text: shown.headline.join(" "),
    values: shown.figures.map(({ value, label }) => `${value} ${label}`),
  };
}

const phases = { noticedMs: 2900, decidedMs: 200, savedMs: 0 };

test.each<[ActSnapshot["asks"], ResultOverrides, string]>([
  [null, {}, "The service stayed up. Every saved vote survived."],
  ["downMs", { outage: { downMs: 4200 }, writes: { lost: 3 } }, "Down for 4.2 s. 3 saved votes are gone."],
  ["downMs", { outage: { downMs: 4200 }, writes: { savedByStudents: 0 } }, "Down for 4.2 s."],
  [
    "downMs",
    { outage: { downMs: 4200, isStillDown: true }, missing: [lima] },
    "Still down after 4.2 s. No votes lost so far.",
  ],
  [
    null,
    { waits: { worstMs: 13_900 }, writes: { lost: 1 } },
    "The cluster kept taking writes. 1 saved vote is gone.",
  ],
  [
    "staleShare",
    { requests: { staleReads: 18, reads: 240 }, waits: { writeP50Ms: 3 } },
    "18 of 240 reads were stale. A typical write took 3 ms.",
  ],
  [
    "answeredWithin1sShare",
    { requests: { reads: 9, atOnce: { asked: 40, saved: 3 } } },
    "3 of 40 writes were saved within a second. No stale reads.",
  ],
  [
    "sidesThatSaved",
    { partition: { sides: sides(true, false) } },
    "Only Side could keep writing. Every saved vote survived.",
  ],
  [
    "sidesThatSaved",
    { partition: { sides: sides(true, true) } },
    "Both sides could write. Every saved vote survived.",
  ],
  [
    "sidesThatSaved",
    { partition: { sides: sides(false, false) } },
    "Neither side could write. Every saved vote survived.",
  ],
  ["failovers", { primaryChanges: { count: 6 } }, "6 changes of primary. Every saved vote survived."],
  [
    "failbackMs",
    { primaryChanges: { failbackMs: 260 }, outage: { phases } },
    "Failback took 260 ms. Failover took 3.1 s.",
  ],
  [
    "refusedShare",
    { writes: { failed: 2, saved: 5 } },
    "2 of 7 writes were rejected. Every saved vote survived.",
  ],
  [
    "customersWaitMs",
    { outage: { downMs: 3100, phases }, waits: { customersWaitMs: 12_000 } },
    "Clients waited 12.0 s. Failover took 3.1 s.",
  ],
])("the default figures answer a question about %s, given %j", (asks, result, text) => {
  expect(summary(result, asks).text).toBe(text);
});

test.each([
  [
    "five-nines",
    "by-itself",
    { outage: { downMs: 20_000 } },
    "Down for 20.0 s. Five nines allow 15 of those a year.",
  ],
])("the lesson %s has its own headline for %s", (lesson, id, result, text) => {
  const headline = headlineOf(
    lessonNamed(lesson)?.acts.find((each) => each.id === id) ?? {},
    aResult(result),
  );
  expect(
    summary(result, null, { headline, figures: ["outage" in result ? "downtime" : "lost-writes"] }).text,
  ).toBe(text);
});

const merges = { cast: 8, lww: 2, crdt: 8, siblings: [2, 6], bySide: [] };

test("by default, an act does not say what a CRDT keeps if a later act asks", () => {
  const figures = figuresOf({ ...newAct, figures: undefined, result: "merge" }, true);
  expect(summary({ merge: { votes: merges, rule: "lww" } }, null, { figures }).text).toBe(
    "8 votes during the partition. Last-write-wins kept 2.",
  );
});

test("a merge names a fast clock once", () => {
  const result = {
    merge: { votes: merges },
    fastClock: { site: lima, aheadMs: 5000, beat: null, learned: null },
  };
  const text = "Lima’s clock was 5 s fast.";
  expect(summary(result, null, { shows: "merge", figures: ["votes-kept"] }).notes).toBe(text);
  expect(summary(result, null, { shows: "merge", figures: ["clock-skew"] })).toMatchObject({
    text,
    notes: "",
  });
});

test("a figure that was not measured is left out", () => {
  expect(summary({ writes: { lost: 2 } }, null, { figures: ["lag", "lost-writes"] }).values).toEqual([
    "2 votes lost",
  ]);
});

test.each(figureNames)("an empty run still has a result if its act names only %s", (name) => {
  const { text, values } = summary(
    { writes: { saved: 0 }, requests: { reads: 0 }, waits: { writeP50Ms: null } },
    null,
    { figures: [name] },
  );
  expect(text).toMatch(/\w\.$/);
  expect(text + values).not.toMatch(/NaN|undefined|null|0 of 0/);
});

describe("a comparison", () => {
  const first: ActSnapshot = {
    ...act,
    figures: ["write-latency", "downtime", "lost-writes"],
    result: aResult({ outage: { downMs: 4000 }, writes: { lost: 3 } }),
  };
  function compare(earlier: ActSnapshot, more: Partial<ActSnapshot> = { compareWith: "a" }) {
    const second: PlayedAct = {
      ...act,
      id: "b",
      figures: ["lost-writes", "failovers", "downtime"],
      ...more,
      result: aResult({ outage: { downMs: 8000 } }),
    };
    return comparisonOf([earlier, second], second, String).map(({ figures }) =>
      figures.map(({ value }) => value),
    );
  }

  test.each([{ compareWith: "a" }, { shows: "systems" } as const])(
    "lines up the shared figures, given %o",
    (more) => {
      expect(compare(first, more)).toEqual([
        ["3", "4.0 s"],
        ["0", "8.0 s"],
      ]);
    },
  );

  test("leaves out an act that was skipped, had no result or measured something else", () => {
    expect(compare({ ...first, result: null })).toEqual([]);
    expect(compare({ ...first, result: aResult({ verdict: { inconclusive: "wrong-fault" } }) })).toEqual([]);
    expect(compare({ ...first, figures: ["write-latency"] })).toEqual([]);
  });
});

describe("after a failover", () => {
  const failover = {
    crash: { sites: [lima] },
    primaryChanges: { count: 1 },
    outage: { downMs: 2200 },
    failover: { from: lima, to: lima, tookMs: 2800, trigger: "timeout" as const },
  };
  const background = { lost: 2, lostBy: [{ site: lima, count: 2, own: 0 }] };

  test("the takeaway repeats the result's figures", () => {
    expect(
      summary({ ...failover, writes: { ...background, savedByStudents: 7 } }, "failoverMs"),
    ).toMatchObject({
      text: "Failover took 2.8 s. Every saved vote survived.",
      values: ["2.8 s failover time", "0 votes lost"],
      notes: "",
    });
  });

  test("an older result without votes counts the lab's writes", () => {
    expect(
      summary({ ...failover, writes: { ...background, savedByStudents: 0 } }, "lostShare"),
    ).toMatchObject({
      values: ["2 writes lost", "2.2 s downtime"],
      notes: "",
    });
  });

  test.each([{ missing: [lima] }, { requests: { unknownWrites: 1 } }])(
    "zero loss is not claimed given %o",
    (gap) => {
      expect(summary({ ...failover, ...gap }).values[1]).toBe("0 votes lost so far");
    },
  );
});

test("a merge function is judged by the items that it lost", () => {
  const merged = { own: ["a", "b"], lww: ["a"], crdt: ["a", "b"], takenOut: [] };
  expect(summary({ merged }, null, { figures: ["merged-own", "merged-lww"] }).values).toEqual([
    "0 items lost with your merge function",
    "1 item lost with last-write-wins",
  ]);
});
