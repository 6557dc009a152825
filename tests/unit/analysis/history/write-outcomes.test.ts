import { expect, test } from "vitest";
import { operationsOf } from "../../../../lib/analysis/history/operations";
import { createJudge } from "../../../../lib/analysis/history/writes/judge";
import type { FinalKey } from "../../../../lib/analysis/history/writes/key-state";
import { balanceLedger } from "../../../../lib/analysis/history/writes/ledger";
import { writesOf } from "../../../../lib/analysis/history/writes/write-log";
import { outcomesForKey } from "../../../../lib/analysis/history/writes/write-outcomes";
import type { TraceEvent } from "../../../../lib/protocol/trace";
import { arrival, discard, done, fault, invoke, traceOf, view } from "./events";

const activeActiveView = [0, "coordinator", view(null, 1, "active-active")] as const;

function ledgerOf(events: readonly TraceEvent[], final: FinalKey) {
  const writes = writesOf(events);
  const outcomes = outcomesForKey([...writes.values()], final);
  const versions = new Map([["x", final.version]]);
  const ledger = balanceLedger(operationsOf(events), { writes, outcomes, versions });
  return { outcomes: Object.fromEntries(outcomes), ledger };
}
const shown = (version: string | null, value: FinalKey["value"] = version): FinalKey => ({
  version,
  value,
  beside: [],
});
const writtenAt = (
  site: string,
  atMs: number,
  id: string,
  shadow: Record<string, number>,
  over: string | null,
) =>
  [
    [atMs, site, invoke(id)],
    [atMs, site, arrival("append", id, shadow, over)],
    [atMs + 1, site, done(id, site)],
  ] as const;

test("a write replaced by one that saw it is knowingly overwritten", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    ...writtenAt("a", 1, "s:1", { a: 1 }, null),
    ...writtenAt("a", 3, "s:2", { a: 2 }, "s:1"),
  );
  expect(ledgerOf(events, shown("s:2"))).toMatchObject({
    outcomes: { "s:1": "overwrittenKnowingly", "s:2": "surviving" },
    ledger: { ackedWrites: 2, surviving: 1, overwrittenKnowingly: 1, unaccounted: 0 },
  });
});

test("a write re-executed by a later primary is judged by that attempt", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    ...writtenAt("a", 1, "s:1", { a: 1 }, null),
    [2, "c", invoke("c:1")],
    [3, "a", arrival("append", "c:1", { a: 2 }, "s:1")],
    [4, "coordinator", view("b", 2)],
    ...writtenAt("b", 5, "s:2", { b: 1 }, null),
    [7, "b", arrival("append", "c:1", { b: 2 }, "s:2", "c:1", "put", 2)],
    [8, "c", done("c:1", "b", 2)],
    [9, "b", arrival("append", "s:3", { b: 3 }, "c:1", "s:3", "put", 2)],
    [10, "a", discard("c:1")],
    [10, "a", discard("s:1")],
  );
  expect(ledgerOf(events, shown("s:3")).outcomes).toEqual({
    "s:1": "erased",
    "s:2": "overwrittenKnowingly",
    "c:1": "overwrittenKnowingly",
    "s:3": "surviving",
  });
});

test("A1: rewound writes are erased, including those overwritten only in the rewound log", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    ...writtenAt("a", 1, "s:1", { a: 1 }, null),
    [2, "b", arrival("apply", "s:1", { a: 1 }, null)],
    ...writtenAt("a", 3, "s:2", { a: 2 }, "s:1"),
    ...writtenAt("a", 5, "s:3", { a: 3 }, "s:2"),
    [6, "a", fault("crash", { site: "a", disk: "kept" })],
    [9, "a", discard("s:3")],
    [9, "a", discard("s:2")],
  );
  expect(ledgerOf(events, shown("s:1")).outcomes).toEqual({
    "s:1": "surviving",
    "s:2": "erased",
    "s:3": "erased",
  });
  const live = createJudge();
  for (const event of events) live.add(event);
  expect(live.counts()).toEqual({ lostWrites: 2, silentConflicts: 0 });
});

test("A6: the loser of two concurrent writes is silently lost", () => {
  const events = traceOf(
    activeActiveView,
    ...writtenAt("a", 1, "s:1", { a: 1 }, null),
    ...writtenAt("b", 1, "t:1", { b: 1 }, null),
    [5, "a", arrival("apply", "t:1", { b: 1 }, "s:1")],
    [5, "b", arrival("apply", "s:1", { a: 1 }, "t:1", "t:1")],
  );
  expect(ledgerOf(events, shown("t:1")).outcomes).toEqual({ "s:1": "silentlyLost", "t:1": "surviving" });
});

test("a silently dropped write stays lost even in a later write's causal past", () => {
  const events = traceOf(
    activeActiveView,
    ...writtenAt("a", 1, "s:1", { a: 1 }, null),
    ...writtenAt("b", 1, "t:1", { b: 1 }, null),
    [5, "a", arrival("apply", "t:1", { b: 1 }, "s:1")],
    ...writtenAt("a", 6, "s:2", { a: 2, b: 1 }, "t:1"),
  );
  expect(ledgerOf(events, shown("s:2")).outcomes).toEqual({
    "s:1": "silentlyLost",
    "t:1": "overwrittenKnowingly",
    "s:2": "surviving",
  });
});

test("A7: a write that a fast clock beats at its own site replaced nothing", () => {
  const events = traceOf(
    activeActiveView,
    ...writtenAt("a", 1, "s:1", { a: 1 }, null),
    [2, "b", arrival("apply", "s:1", { a: 1 }, null)],
    [3, "b", invoke("t:1")],
    [3, "b", arrival("append", "t:1", { a: 1, b: 1 }, "s:1", "s:1")],
    [4, "b", done("t:1", "b")],
  );
  expect(ledgerOf(events, shown("s:1")).outcomes).toEqual({ "s:1": "surviving", "t:1": "silentlyLost" });
});

test("concurrent increments merge under a CRDT and are lost with their total under last-write-wins", () => {
  const add = (
    kind: "append" | "apply",
    op: string,
    shadow: Record<string, number>,
    over: string | null,
    shows = op,
  ) => arrival(kind, op, shadow, over, shows, "increment");
  const under = (rule: string) =>
    traceOf(
      [0, "coordinator", view(null, 1, "active-active", rule)],
      [1, "a", add("append", "s:1", { a: 1 }, null)],
      [2, "a", add("append", "s:2", { a: 2 }, "s:1")],
      [2, "b", add("append", "t:1", { b: 1 }, null)],
      [5, "a", add("apply", "t:1", { b: 1 }, "s:2")],
      [5, "b", add("apply", "s:1", { a: 1 }, "t:1", "t:1")],
      [5, "b", add("apply", "s:2", { a: 2 }, "t:1", "t:1")],
    );
  expect(ledgerOf(under("lww"), shown("t:1", 1)).outcomes).toEqual({
    "s:1": "silentlyLost",
    "s:2": "silentlyLost",
    "t:1": "surviving",
  });
  expect(ledgerOf(under("crdt"), shown("t:1", 3)).outcomes).toEqual({
    "s:1": "merged",
    "s:2": "merged",
    "t:1": "surviving",
  });
});

test("a lost disk erases unreplicated writes", () => {
  const events = traceOf(activeActiveView, ...writtenAt("a", 1, "s:1", { a: 1 }, null), [
    3,
    "a",
    fault("crash", { site: "a", disk: "lost" }),
  ]);
  expect(ledgerOf(events, shown(null)).outcomes).toEqual({ "s:1": "erased" });
});

test("an untraced acknowledged write is unaccounted, unless it was a no-op", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    [1, "a", invoke("s:1")],
    [2, "a", done("s:1", "a")],
    [3, "a", invoke("s:2", "delete")],
    [4, "a", done("s:2", "a", 1, "delete", "x", null)],
  );
  expect(ledgerOf(events, shown(null)).ledger).toMatchObject({
    ackedWrites: 2,
    surviving: 1,
    unaccounted: 1,
  });
});

test("a write executed by two primaries is judged by the surviving log (swarm, consensus, seed 7216)", () => {
  const at = (
    site: string,
    op: string,
    shadow: Record<string, number>,
    over: string,
    lsn: number,
    epoch: number,
  ) =>
    [
      1,
      site,
      { ...arrival("append", op, shadow, over, op, "put", epoch), position: { epoch, lsn } },
    ] as const;
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    ...writtenAt("a", 1, "s:1", { a: 1 }, null),
    at("b", "s:2", { a: 1, b: 1 }, "s:1", 2, 2),
    at("a", "s:2", { a: 2 }, "s:1", 2, 1),
    at("a", "s:3", { a: 3 }, "s:2", 3, 3),
    [4, "b", { ...discard("s:2"), position: { epoch: 2, lsn: 2 } }],
  );
  expect(ledgerOf(events, shown("s:3")).outcomes).toEqual({
    "s:1": "overwrittenKnowingly",
    "s:2": "overwrittenKnowingly",
    "s:3": "surviving",
  });
});
