import { expect, test } from "vitest";
import { historyOf } from "@/lib/analysis/history/cluster/history";
import { countsAsFailover } from "@/lib/analysis/history/cluster/primaries";
import { operationsOf } from "../../../../lib/analysis/history/operations";
import { incidentsOf } from "../../../../lib/analysis/history/outages/incidents";
import { quantilesOf } from "../../../../lib/analysis/history/outages/latencies";
import { splitBrainMs } from "../../../../lib/analysis/history/outages/split-brain";
import { writesAndReadsOf } from "../../../../lib/analysis/history/reads/stale-reads";
import { availabilityOf, convergeMs, ninesOf, reportOf } from "../../../../lib/analysis/results/report";
import { resolveCluster } from "../../../../lib/cluster/presets/cluster";
import type { TraceEvent } from "../../../../lib/protocol/trace";
import {
  arrival,
  detect,
  discard,
  done,
  fault,
  invoke,
  type Line,
  notDone,
  role,
  traceOf,
  view,
} from "./events";

function incidents(events: readonly TraceEvent[], lost: readonly string[] = []) {
  const ops = operationsOf(events);
  const history = historyOf(events);
  const losses = ops
    .filter(({ id }) => lost.includes(id))
    .map((op) => ({ op, droppedBy: history.promotions().find(({ epoch }) => epoch > op.epoch) }));
  return incidentsOf({ events, ops, history, losses, isProvisional: false });
}

function provisionalMetrics(events: readonly TraceEvent[]) {
  const cluster = resolveCluster({});
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const known = { scenario: "", seed: 1, config: cluster.value, digest: "", virtualMs: 20, sites: [] };
  return reportOf({ ...known, events, authority: null, isProvisional: true }, []).metrics;
}

test("quantiles use the nearest rank, and are null without samples", () => {
  expect(quantilesOf([5, 1, 9, 3])).toEqual({ p50: 3, p95: 9, max: 9, n: 4 });
  expect(quantilesOf([])).toEqual({ p50: null, p95: null, max: null, n: 0 });
});

test("nines are −log10 of the failure rate, capped by the sample size", () => {
  expect(ninesOf(0, 0)).toBeNull();
  expect(ninesOf(900, 1000)).toBe(1);
  expect(ninesOf(1000, 1000)).toBe(2.52);
  expect(ninesOf(5, 100)).toBeCloseTo(-Math.log10(0.95), 1);
  expect(ninesOf(2, 2)).toBe(0);
  for (const served of [0, 50, 90, 99, 930, 999]) {
    const exact = -Math.log10(Math.max(1000 - served, 3) / 1000);
    expect(Number(ninesOf(served, 1000))).toBeGreaterThan(exact - 0.0101);
    expect(Number(ninesOf(served, 1000))).toBeLessThanOrEqual(exact + 1e-9);
  }
});

test("CAS_MISMATCH counts as available and NO_PRIMARY does not", () => {
  const events = traceOf(
    [1, "a", invoke("s:1", "cas")],
    [2, "a", notDone("fail", "s:1", "CAS_MISMATCH", "cas")],
    [3, "a", invoke("s:2")],
    [4, "a", notDone("fail", "s:2", "NO_PRIMARY")],
    [5, "a", invoke("s:3", "get")],
    [6, "a", done("s:3", "a", 1, "get")],
  );
  expect(availabilityOf(operationsOf(events))).toMatchObject({
    availabilityWrites: 0.5,
    availabilityReads: 1,
  });
});

test("a routed operation uses the edge's events rather than the serving site's", () => {
  const [op] = operationsOf(
    traceOf(
      [1, "edge", invoke("s:1")],
      [2, "a", invoke("s:1")],
      [3, "a", done("s:1", "a")],
      [4, "edge", done("s:1", "a")],
    ),
  );
  expect(op).toMatchObject({ site: "route", callMs: 1, retMs: 4, status: "ok" });
});

test("an incident runs from the fault to the new epoch's first write, and lists its losses", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    [10, "a", invoke("s:1")],
    [11, "a", done("s:1", "a")],
    [90, "a", invoke("s:2")],
    [91, "a", done("s:2", "a")],
    [100, "a", fault("crash", { site: "a" })],
    [150, "b", invoke("t:1")],
    [150, "b", notDone("fail", "t:1", "NO_PRIMARY")],
    [400, "coordinator", detect("a", "suspect")],
    [500, "coordinator", detect("a", "dead")],
    [510, "coordinator", view("b", 2)],
    [520, "b", role("primary", 2)],
    [530, "b", invoke("t:2")],
    [560, "b", done("t:2", "b", 2)],
  );
  expect(incidents(events, ["s:2"])).toEqual([
    {
      fault: "crash",
      site: "a",
      atMs: 100,
      detectedMs: 500,
      decidedMs: 510,
      promotedMs: 520,
      routedMs: 530,
      firstSuccessMs: 560,
      rtoMs: 460,
      lostOps: ["s:2"],
      rpoOps: 1,
      rpoMs: 9,
      zombieOps: 0,
      provisional: false,
    },
  ]);
  expect(failoversOf(events)).toMatchObject([{ from: "a", to: "b", kind: "failover" }]);
});

test("an ongoing incident is reported as open, and a harmless fault is not reported", () => {
  const until = (atMs: number) =>
    traceOf(
      [0, "coordinator", view("a", 1)],
      [10, "a", invoke("s:1")],
      [11, "a", done("s:1", "a")],
      [20, "c", fault("crash", { site: "c" })],
      [30, "a", invoke("s:2")],
      [31, "a", done("s:2", "a")],
      [40, "coordinator", fault("partition", { groups: [["a"], ["coordinator"]] })],
      [50, "a", invoke("s:3")],
      [60, "a", notDone("fail", "s:3", "NO_LEASE")],
      [70, "a", invoke("s:4")],
      [80, "a", done("s:4", "a")],
    ).filter((event) => event.atMs <= atMs);
  expect(incidents(until(31))).toEqual([]);
  expect(incidents(until(60))).toMatchObject([{ fault: "partition", firstSuccessMs: null, rtoMs: null }]);
  expect(incidents(until(80))).toMatchObject([{ fault: "partition", firstSuccessMs: 80, rtoMs: 40 }]);
});

test("a manual switchover is not a failover, and replacing a healthy primary is a false one", () => {
  const events = (...faults: readonly Line[]) =>
    traceOf(
      [0, "coordinator", view("a", 1)],
      [1, "b", fault("promote", { site: "b" })],
      [2, "coordinator", view("b", 2)],
      ...faults,
      [9, "coordinator", view("a", 3)],
    );
  expect(failoversOf(events())).toMatchObject([{ from: "b", to: "a", kind: "false" }]);
  const stutter = fault("cut", { from: "b", to: "coordinator" });
  expect(failoversOf(events([3, "coordinator", stutter]))).toMatchObject([{ kind: "false" }]);
  const frozen = fault("pause", { site: "b" });
  expect(failoversOf(events([3, "coordinator", frozen]))).toMatchObject([{ kind: "failover" }]);
  const three = { members: ["mumbai", "pune", "delhi"] };
  const cutOff = traceOf(
    [0, "coordinator", { ...view("mumbai", 1), ...three }],
    [1, "coordinator", fault("partition", { groups: [["mumbai"], ["pune", "delhi"]] })],
    [5, "coordinator", { ...view("pune", 2), ...three }],
  );
  expect(failoversOf(cutOff)).toMatchObject([{ from: "mumbai", kind: "failover" }]);
  // It restarted before the promotion, but was no longer primary.
  const back = [fault("crash", { site: "b" }), fault("restart", { site: "b" })];
  const restarted = back.map((event, i): Line => [3 + i / 10, "coordinator", event]);
  expect(failoversOf(events(...restarted))).toMatchObject([{ kind: "failover" }]);
});

test("A2: split brain lasts from the new primary's first acknowledgement to the old one's last", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    ...[10, 50, 70].flatMap(
      (atMs) =>
        [
          [atMs, "a", invoke(`s:${atMs}`)],
          [atMs + 1, "a", done(`s:${atMs}`, "a", 1)],
        ] as const,
    ),
    [30, "b", invoke("t:1")],
    [40, "b", done("t:1", "b", 2)],
  );
  expect(splitBrainMs(events, operationsOf(events))).toBe(71 - 40);
  const forwarded = traceOf(
    [0, "coordinator", view("a", 1)],
    [10, "c", invoke("s:1")],
    [20, "a", { kind: "send", from: "a", to: "c", msg: "forward-reply s:1", size: 1 }],
    [60, "c", done("s:1", "a", 1)],
    [30, "b", invoke("t:1")],
    [40, "b", done("t:1", "b", 2)],
  );
  expect(splitBrainMs(forwarded, operationsOf(forwarded))).toBe(0);
});

test("A3: a read is stale exactly when it misses a write acknowledged before it began", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    [1, "a", invoke("s:1")],
    [1, "a", arrival("append", "s:1", { a: 1 }, null)],
    [2, "a", done("s:1", "a")],
    [3, "a", invoke("s:2")],
    [3, "a", arrival("append", "s:2", { a: 2 }, "s:1")],
    [4, "b", invoke("r:1", "get")],
    [5, "a", done("s:2", "a")],
    [6, "b", done("r:1", "b", 1, "get", "x", "s:1")],
    [7, "b", invoke("r:2", "get")],
    [8, "b", done("r:2", "b", 1, "get", "x", "s:1")],
    [9, "b", invoke("r:3", "get")],
    [10, "b", done("r:3", "b", 1, "get", "x", null)],
    [11, "b", invoke("r:4", "get")],
    [12, "b", done("r:4", "b", 1, "get", "x", "s:2")],
  );
  expect(writesAndReadsOf(events, () => false).staleReads()).toBe(2);
  expect(writesAndReadsOf(events, (op) => op === "s:2").staleReads()).toBe(1);
});

test("a fast clock at the serving site causes no false stale read", () => {
  const ahead = { errMs: 120 };
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    [1, "edge", invoke("s:1")],
    [3, "edge", done("s:1", "a")],
    [4, "edge", invoke("s:2")],
    [5, "b", arrival("apply", "s:1", { a: 1 }, null)],
    [6, "edge", done("s:2", "a")],
    [7, "edge", invoke("r:1", "get")],
    [9, "edge", done("r:1", "a", 1, "get", "x", "s:2")],
    // This precedes both writes, but the site's clock is 100 ms fast.
    [100, "a", { ...role("primary", 1), ...ahead }],
    [102, "a", { ...arrival("append", "s:1", { a: 1 }, null), ...ahead }],
    [105, "a", { ...arrival("append", "s:2", { a: 2 }, "s:1"), ...ahead }],
  );
  expect(writesAndReadsOf(events, () => false).staleReads()).toBe(0);
});

test("re-execution by an old primary does not make an earlier read stale", () => {
  const events = traceOf(
    [0, "coordinator", view("b", 2)],
    [1, "b", invoke("s:1")],
    [1, "b", arrival("append", "s:1", { b: 1 }, null, "s:1", "put", 2)],
    [2, "b", done("s:1", "b", 2)],
    [3, "b", arrival("append", "t:1", { b: 2 }, "s:1", "t:1", "put", 2)],
    [20, "a", arrival("append", "s:1", { a: 1 }, null)],
    [21, "b", { ...discard("s:1"), position: { epoch: 2, lsn: 1 } }],
    // Reported last, although it precedes the two events above.
    [10, "c", invoke("r:1", "get")],
    [11, "c", done("r:1", "b", 2, "get", "x", "t:1")],
  );
  expect(writesAndReadsOf(events, () => false).staleReads()).toBe(0);
});

test("negative replication lag caused by clock skew is clamped to 0", () => {
  const events = traceOf(
    [10, "a", arrival("append", "s:1", { a: 1 }, null)],
    [8, "b", arrival("apply", "s:1", { a: 1 }, null)],
  );
  expect(provisionalMetrics(events).replicationLagMs).toMatchObject({ p50: 0, n: 1 });
});

test("a write that is still in flight does not lower a provisional report's availability", () => {
  const events = traceOf([1, "a", invoke("s:1")], [2, "a", done("s:1", "a")], [19, "a", invoke("s:2")]);
  expect(provisionalMetrics(events).availabilityWrites).toBe(1);
});

test("reads in a partition miss the other side's acknowledged writes", () => {
  const write = (site: string, id: string, atMs: number) =>
    [
      [atMs, site, invoke(id)],
      [atMs, site, arrival("append", id, { [site]: 1 }, null)],
      [atMs + 1, site, done(id, site)],
    ] as const;
  const events = traceOf(
    [0, "coordinator", view(null, 1, "active-active")],
    ...write("a", "s:1", 1),
    ...write("b", "t:1", 1),
    [5, "a", invoke("r:1", "get")],
    [6, "a", done("r:1", "a", 1, "get", "x", "s:1")],
    [5, "b", invoke("r:2", "get")],
    [6, "b", done("r:2", "b", 1, "get", "x", "t:1")],
    [9, "a", arrival("apply", "t:1", { b: 1 }, "s:1", "s:1")],
    [10, "a", invoke("r:3", "get")],
    [11, "a", done("r:3", "a", 1, "get", "x", "s:1")],
  );
  expect(writesAndReadsOf(events, () => false).staleReads()).toBe(2);
});

test("convergence is timed from the last repair to the last write that had waited for it", () => {
  const events = traceOf(
    [1, "a", arrival("append", "s:1", { a: 1 }, null)],
    [10, "coordinator", fault("heal")],
    [12, "a", arrival("append", "s:2", { a: 2 }, "s:1")],
    [40, "b", arrival("apply", "s:1", { a: 1 }, null)],
    [90, "b", arrival("apply", "s:2", { a: 2 }, "s:1")],
  );
  expect(convergeMs(events, true)).toBe(30);
  expect(convergeMs(events, false)).toBeNull();
  expect(convergeMs(events.slice(0, 1), true)).toBeNull();
});

test("a retry that the new primary answers from its log is no split brain", () => {
  const events = traceOf(
    [0, "coordinator", view("a", 1)],
    [10, "edge", invoke("s:1")],
    [20, "a", invoke("t:1")],
    [21, "a", done("t:1", "a", 1)],
    [30, "b", role("primary", 2)],
    [40, "edge", done("s:1", "b", 2)],
  );
  expect(splitBrainMs(events, operationsOf(events))).toBe(0);
});

function failoversOf(events: readonly TraceEvent[]) {
  return historyOf(events).changes().filter(countsAsFailover);
}
