import { describe, expect, test } from "vitest";
import { noticeableMs } from "../../lib/analysis/history/outages/gaps";
import { createPodPlayback } from "../../lib/analysis/snapshot/recorded";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import { podIdSchema } from "../../lib/protocol/ids";
import { planOf } from "../../lib/simulator/scenario/plan";
import { type Machines, productionMachines } from "../../lib/simulator/sim/pod";
import { type Run, runPlan } from "../../lib/simulator/sim/run";
import { guaranteeRows } from "../swarm/guarantees";
import { verifySeed } from "../swarm/verify";

const cities = ["mumbai", "frankfurt", "london", "lagos", "pune"];
const opsPerSec = 10;
const durationMs = 40_000;
/** Queues have filled by then. */
const steadyMs = 20_000;

type Setup = {
  readonly cluster: ClusterPatch;
  readonly n: number;
  /** Spread evenly over the sites. */
  readonly perSec: number;
  readonly f?: "put" | "get";
  readonly isRouted?: boolean;
  readonly timeline?: readonly object[];
};

function run({ cluster, n, perSec, f = "put", isRouted = false, timeline = [] }: Setup, machines?: Machines) {
  const sites = cities.slice(0, n);
  const plan = planOf({
    name: "capacity",
    durationMs,
    sites,
    cluster: { capacity: { opsPerSec }, ...cluster },
    timeline,
    traffic: sites.map((site, i) => ({
      session: `c${i}`,
      ...(isRouted ? { site: "route", home: site } : { site }),
      everyMs: (1000 * n) / perSec,
      fromMs: 500 + (1000 * i) / perSec,
      mix: { [f]: 1 },
      keys: [site],
    })),
  });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return { ...runPlan(plan.value, { detail: "outline", checks: [], machines }), plan: plan.value };
}

function throughput({ report }: Run, fromMs = steadyMs, toMs = durationMs): number {
  const done = report.ops.filter(
    ({ status, retMs }) => status === "ok" && retMs !== null && retMs >= fromMs && retMs < toMs,
  );
  return (1000 * done.length) / (toMs - fromMs);
}

function expectWithin5Pct(actual: number | undefined, expected: number): void {
  expect(actual).toBeGreaterThanOrEqual(0.95 * expected);
  expect(actual).toBeLessThanOrEqual(1.05 * expected);
}

/** Regular traffic can lose the race for the queue every time. Its wait begins with the first rejected write. */
function expectWaitOfMostStarved({ report: { ops, metrics } }: Run): void {
  const writes = ops.filter(({ f }) => f !== "get");
  const saved = writes.filter(({ status }) => status === "ok");
  const waitsMs = writes
    .filter(({ error }) => error === "OVERLOADED")
    .map(({ session, callMs }) => {
      const next = saved.find((each) => each.session === session && (each.retMs ?? 0) > callMs);
      return Math.min(next?.retMs ?? Infinity, durationMs) - callMs;
    });
  const longestMs = Math.max(0, ...waitsMs);
  if (longestMs === 0) expect(metrics.worstMs).toBe(0);
  else expect(Math.abs(metrics.worstMs - longestMs)).toBeLessThanOrEqual(noticeableMs);
}

/** The excess is rejected without effect, and nothing else goes wrong. */
function expectSaturatedAt(result: Run, perSec: number): void {
  const { report, events, isSettled } = result;
  expectWithin5Pct(throughput(result), perSec);
  const failed = report.ops.filter(({ status }) => status !== "ok");
  expect(new Set(failed.map(({ status, error }) => `${status} ${error}`))).toEqual(
    new Set(["fail OVERLOADED"]),
  );
  const appended = new Set<string>(events.flatMap((event) => (event.kind === "append" ? event.op : [])));
  expect(failed.filter(({ id }) => appended.has(id))).toEqual([]);
  expect(Object.values(report.load ?? {}).reduce((sum, { rejected }) => sum + rejected, 0)).toBe(
    failed.length,
  );
  expect(report.metrics).toMatchObject({ failovers: 0, downMs: 0, lostWrites: 0 });
  expectWaitOfMostStarved(result);
  expect(isSettled).toBe(true);
}

describe.each([1.15, 4])("at %f times saturation", (factor) => {
  test.each([
    ["single", 1],
    ["active-passive", 2],
    ["active-passive", 5],
    ["consensus", 3],
  ] as const)("%s with %i sites writes C a second", (mode, n) => {
    const result = run({ cluster: { mode }, n, perSec: factor * opsPerSec });
    expectSaturatedAt(result, opsPerSec);
    for (const [site, { utilization }] of Object.entries(result.report.load ?? {}))
      expectWithin5Pct(utilization, site === "mumbai" ? 1 : 0.25);
  });

  test.each(["active-passive", "active-active", "consensus"] as const)(
    "local reads in %s reach N·C",
    (mode) => {
      const limit = 3 * opsPerSec;
      expectSaturatedAt(
        run({ cluster: { mode, readFrom: "local" }, n: 3, perSec: factor * limit, f: "get" }),
        limit,
      );
    },
  );

  test.each([
    [{ mode: "active-active" }, 2, 0.25],
    [{ mode: "active-active" }, 5, 0.25],
    [{ mode: "active-active" }, 3, 0.5],
    [{ mode: "active-active" }, 3, 0],
    [{ preset: "galera" }, 3, 0.25],
    [{ mode: "quorum" }, 3, 0.25],
  ] as const)("%j with N = %i and a = %f writes N·C / (1 + (N − 1)·a)", (system, n, applyCost) => {
    const limit = (n * opsPerSec) / (1 + (n - 1) * applyCost);
    const result = run({
      cluster: { ...system, capacity: { opsPerSec, applyCost } },
      n,
      perSec: factor * limit,
    });
    expectSaturatedAt(result, limit);
    expect(throughput(result)).toBeLessThan(opsPerSec / applyCost);
  });
});

test("the survivor of two sites at 70% shows 140% and rejects 2 reads in 7", () => {
  const { report, events, plan } = run({
    cluster: { mode: "active-active" },
    n: 2,
    perSec: 1.4 * opsPerSec,
    f: "get",
    isRouted: true,
    timeline: [{ atMs: 10_000, do: "crash", site: "mumbai" }],
  });
  const steady = report.ops.filter(({ callMs }) => callMs >= steadyMs);
  expectWithin5Pct(steady.filter(({ error }) => error === "OVERLOADED").length / steady.length, 2 / 7);

  const loadsAt = (nowMs: number) => {
    const playback = createPodPlayback(podIdSchema.parse("pod-1"), plan.sites, report.config, events);
    return playback.advanceTo(nowMs).sites.map(({ load }) => load);
  };
  for (const load of loadsAt(9000)) expectWithin5Pct(load?.utilization, 0.7);
  const [down, survivor] = loadsAt(30_000);
  expect(down).toBeUndefined();
  expectWithin5Pct(survivor?.offered, 1.4);
  expectWithin5Pct(survivor?.waitMs, 2000);
});

test.each(["active-passive", "active-active", "consensus", "quorum"] as const)(
  "[E192] a replica in %s that is busy with reads lags, but applies every write",
  (mode) => {
    const timeline = [10_000, 15_000].map((atMs) => ({
      atMs,
      do: "op",
      session: "writer",
      site: "mumbai",
      op: { f: "put", key: "x", value: atMs },
    }));
    const burst = timeline.flatMap(({ atMs }) =>
      Array.from({ length: 30 }, () => ({
        atMs,
        do: "op",
        session: "reader",
        site: "london",
        op: { f: "get", key: "y" },
      })),
    );
    const cluster = { mode, readFrom: "local" } as const;
    const { report } = run({ cluster, n: 3, perSec: 0.1, f: "get", timeline: [...timeline, ...burst] });
    expect(report.metrics.replicationLagMs.n).toBe(4);
    expectWithin5Pct(report.metrics.replicationLagMs.max ?? 0, 2000);
    expect(report.final.london?.keys).toEqual({ x: 15_000 });
  },
);

test("[E190] a crash loses the queue, and a paused site does no work", () => {
  const setup = { cluster: { mode: "single" }, n: 1, perSec: 2 * opsPerSec } as const;
  const paused = run({ ...setup, timeline: [{ atMs: 10_000, do: "pause", site: "mumbai", forMs: 2000 }] });
  expectWithin5Pct(throughput(paused, 10_050, 16_050), (4 / 6) * opsPerSec);

  const { report, events } = run({ ...setup, timeline: [{ atMs: 10_020, do: "crash", site: "mumbai" }] });
  expect(report.ops.filter(({ status }) => status === "unknown").length).toBeGreaterThanOrEqual(20);
  expect(events.filter(({ kind, atMs }) => kind === "append" && atMs > 10_020)).toEqual([]);
});

test("[E190] timers that fire once a second cost no throughput", () => {
  const createEngine: Machines["createEngine"] = (identity) => {
    const engine = productionMachines.createEngine(identity);
    return {
      ...engine,
      step: (input) =>
        engine
          .step(input)
          .map((output) =>
            "afterMs" in output ? { ...output, afterMs: 1000 * Math.ceil(output.afterMs / 1000) } : output,
          ),
    };
  };
  const result = run(
    { cluster: { mode: "single" }, n: 1, perSec: 13 },
    { ...productionMachines, createEngine },
  );
  expectSaturatedAt(result, opsPerSec);
});

test("[E191] rejections are not blamed on an unrelated fault", () => {
  const timeline = [{ atMs: 10_000, do: "crash", site: "frankfurt" }];
  const { report } = run({ cluster: { mode: "active-passive" }, n: 2, perSec: 23, isRouted: true, timeline });
  expect(report.load?.mumbai?.rejected).toBeGreaterThan(0);
  expect(report.incidents).toEqual([]);
});

test("[E190] capacity can be set, changed and removed without a new epoch or any downtime", () => {
  const timeline = [{ opsPerSec: 10 }, { opsPerSec: 20 }, null].map((capacity, i) => ({
    atMs: 10_000 * (i + 1),
    do: "configure",
    cluster: { capacity },
  }));
  const result = run({ cluster: { mode: "active-passive", capacity: null }, n: 2, perSec: 30, timeline });
  for (const [i, perSec] of [30, 10, 20, 30].entries())
    expectWithin5Pct(throughput(result, 10_000 * i + 2000, 10_000 * (i + 1)), perSec);
  const { config, ops, metrics } = result.report;
  expect(config).not.toHaveProperty("capacity");
  expect(new Set(ops.map(({ epoch }) => epoch)).size).toBe(1);
  expect(metrics).toMatchObject({ unknownOps: 0, downMs: 0 });
  expectWaitOfMostStarved(result);
});

test("an unlimited cluster reports no load", () => {
  expect(run({ cluster: { capacity: null }, n: 2, perSec: 1 }).report).not.toHaveProperty("load");
});

test.each(guaranteeRows)("$name keeps its guarantees under load", ({ swarm, holds }) => {
  for (const [seed, rate] of [8, 20].entries()) {
    const cluster = { ...swarm.cluster, capacity: { opsPerSec: rate, queueMs: 500 } };
    expect(verifySeed({ ...swarm, cluster }, seed + 1, holds).violations).toEqual([]);
  }
});
