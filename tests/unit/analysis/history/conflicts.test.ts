import { expect, test } from "vitest";
import { describeConflict } from "../../../../lib/analysis/snapshot/conflict-text";
import { createPodWatch } from "../../../../lib/analysis/watch/pod-watch";
import { arrival, type Line, notDone, traceOf, view } from "./events";

/** The conflict descriptions that the UI shows for a trace. */
function conflictTexts(...lines: readonly Line[]): readonly string[] {
  const watch = createPodWatch([]);
  for (const event of traceOf(...lines)) watch.add(event);
  const cityOf = (site: string) => site.toUpperCase();
  return watch.conflicts(5).map((conflict) => describeConflict(conflict, cityOf).text);
}

const activeActiveView = (merge: string) =>
  [0, "coordinator", view(null, 1, "active-active", merge)] as const;
const atA = (op: string, shadow: Record<string, number>, over: string | null = null, f = "put") =>
  [1, "a", arrival("append", op, shadow, over, op, f)] as const;
const atB = (op: string, shadow: Record<string, number>, f = "put") =>
  [1, "b", arrival("append", op, shadow, null, op, f)] as const;
/** Each site applies the other's write, and the one from `b` wins. */
const exchangeWrites = (f = "put", extra: object = {}): readonly Line[] => [
  [3, "b", { ...arrival("apply", "s:1", { a: 1 }, "t:1", "t:1", f), stream: "a", ...extra }],
  [3, "a", { ...arrival("apply", "t:1", { b: 1 }, "s:1", "t:1", f), stream: "b", ...extra }],
];

/** Overrides the writes' argument, if one is given. */
const withExtra = ({ arg }: { arg?: number }, ...lines: readonly Line[]): readonly Line[] =>
  lines.map(([atMs, site, body]) => [atMs, site, arg === undefined ? body : { ...body, arg }]);

test("reports a silent overwrite once, although every site traces it", () => {
  const lines = [activeActiveView("lww"), atA("s:1", { a: 1 }), atB("t:1", { b: 1 }), ...exchangeWrites()];
  expect(conflictTexts(...lines)).toEqual(["\"x\": B's put silently overwrote A's."]);
});

test("omits a loser that a later write from its own site superseded", () => {
  const later = atA("s:2", { a: 2 }, "s:1");
  expect(
    conflictTexts(
      activeActiveView("lww"),
      atA("s:1", { a: 1 }),
      later,
      atB("t:1", { b: 1 }),
      ...exchangeWrites(),
    ),
  ).toEqual([]);
});

test("omits causally ordered writes and single-log clusters", () => {
  const knowing = [3, "b", { ...arrival("append", "t:1", { a: 1, b: 1 }, "s:1"), stream: "b" }] as const;
  expect(conflictTexts(activeActiveView("lww"), atA("s:1", { a: 1 }), knowing)).toEqual([]);
  const oneLog = [0, "coordinator", view("a", 1)] as const;
  expect(conflictTexts(oneLog, atA("s:1", { a: 1 }), atB("t:1", { b: 1 }), ...exchangeWrites())).toEqual([]);
});

test("describes the outcome under each merge rule", () => {
  const conflictUnder = (merge: string, f = "put", extra: { arg?: number; beside?: string[] } = {}) =>
    conflictTexts(
      activeActiveView(merge),
      ...withExtra(extra, atA("s:1", { a: 1 }, null, f), atB("t:1", { b: 1 }, f)),
      ...exchangeWrites(f, extra),
    );
  expect(conflictUnder("crdt", "increment")).toEqual(["\"x\": B's increment and A's both count."]);
  expect(conflictUnder("crdt")).toEqual(["\"x\": B's put silently overwrote A's."]);
  const beside = { beside: ["s:1", "t:1"] };
  expect(conflictUnder("revision-tree", "put", beside)).toEqual([
    "\"x\": B's put is shown, A's is kept as a hidden conflict.",
  ]);
  expect(conflictUnder("siblings", "put", beside)).toEqual(['"x": 2 siblings from A and B are unresolved.']);
  expect(conflictUnder("app", "put", beside)).toEqual([
    '"x": the application\'s rules merge 2 writes from A and B.',
  ]);
  expect(conflictUnder("lww", "delete")).toEqual([]);
});

test("reports a conflict rejection once and ignores other failures", () => {
  const refused = { ...notDone("fail", "s:1", "CERTIFICATION_FAILED"), servedBy: "a" };
  const lines = [
    [1, "a", refused],
    [2, "edge", refused],
    [3, "a", notDone("fail", "s:2", "WRONG_TYPE")],
  ] as const;
  expect(conflictTexts(activeActiveView("certify"), ...lines)).toEqual([
    '"x": A\'s put was rejected because a conflicting write committed first.',
  ]);
});

test("names the site that resolved siblings", () => {
  const settled = { ...arrival("append", "s:2", { a: 2, b: 1 }, "t:1"), settled: ["s:1", "t:1"] };
  expect(conflictTexts(activeActiveView("siblings"), [5, "a", settled])).toEqual([
    '"x": A resolved 2 siblings into one value.',
  ]);
});
