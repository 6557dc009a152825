import { expect, test } from "vitest";
import { checksOf } from "../../lib/analysis/checks/checks";
import { createSpaceTime } from "../../lib/analysis/diagrams/space-time/space-time";
import { inCausalOrder } from "../../lib/analysis/history/causal-order";
import { historyOf } from "../../lib/analysis/history/cluster/history";
import { operationsOf } from "../../lib/analysis/history/operations";
import { replayOf } from "../../lib/analysis/history/writes/replay";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { cities } from "../../lib/cluster/presets/cities";
import { shipEveryMs } from "../../lib/cluster/runtime/shipping";
import { isArrival } from "../../lib/cluster/trace/outcomes";
import { must } from "../../lib/kernel/assert";
import type { Cluster } from "../../lib/protocol/cluster";
import type { TraceEvent } from "../../lib/protocol/trace";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";
import { verifyScenario } from "../swarm/verify";
import { arrival, traceOf } from "../unit/analysis/history/events";
import { switchScenario } from "./switches";

const room = cities.slice(0, 30);
const sites = room.map(({ id }) => id);
const healedMs = 12_000;

/** Thirty students vote about once a second through a partition. */
function traceUnder(cluster: object): readonly TraceEvent[] {
  const plan = planOf({
    name: "votes",
    seed: 1,
    durationMs: 14_000,
    sites,
    cluster,
    network: { delayMs: 20, jitterMs: 15 },
    traffic: sites.map((site, i) => ({
      session: `${site}.1`,
      site,
      everyMs: 700 + 13 * i,
      fromMs: 23 * i,
      mix: { increment: 1 },
      keys: ["votes"],
    })),
    timeline: [
      { atMs: 4_000, do: "partition", groups: [sites.slice(0, 15)] },
      { atMs: healedMs, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  return runPlan(plan.value, { detail: "outline", checks: [] }).events;
}

/** Each tab sends its trace once a second, at its own offset. */
function shippedAt({ site, atMs }: TraceEvent): number {
  const place = (sites as readonly string[]).indexOf(site);
  const ownMs = (place * 377) % shipEveryMs;
  return place === -1 ? atMs : Math.ceil((atMs - ownMs) / shipEveryMs) * shipEveryMs + ownMs;
}

/** What the server knows after each second. */
function eachSecond(events: readonly TraceEvent[], comesAt: (event: TraceEvent) => number) {
  const watch = createPodWatch(room);
  const inOrder = events.toSorted((a, b) => comesAt(a) - comesAt(b));
  return Array.from({ length: 18 }, (_, second) => {
    for (const event of inOrder) if (Math.floor(comesAt(event) / 1000) === second) watch.add(event);
    return { lost: watch.figures().lostWrites, hasCaughtUp: watch.hasCaughtUp(sites, healedMs) };
  });
}

test.each([{ mode: "active-active", merge: "lww" }, { preset: "cassandra-one" }])(
  "late traces do not inflate the lost count, which ends up exact: %o",
  (cluster) => {
    const events = traceUnder(cluster);
    const [truth, live] = [eachSecond(events, ({ atMs }) => atMs), eachSecond(events, shippedAt)];
    for (const [second, { lost }] of live.entries())
      expect(lost, `second ${second}`).toBeLessThanOrEqual(1.1 * (truth[second]?.lost ?? 0));
    expect(live.at(-1)?.lost).toBeGreaterThan(50);
    expect(live.at(-1)?.lost).toBe(truth.at(-1)?.lost);
  },
);

test("a class has caught up once every site has reported all writes from before the heal", () => {
  const live = eachSecond(traceUnder({ mode: "active-active", merge: "lww" }), shippedAt);
  expect(live.findIndex(({ hasCaughtUp }) => hasCaughtUp)).toBe(healedMs / 1000 + 1);
});

/** Five distant students each send about three requests a second through a partition. */
function smallClass(cluster: object, mix: object) {
  const few = sites.slice(0, 5);
  const plan = planOf({
    name: "few",
    seed: 3,
    durationMs: 14_000,
    sites: few,
    cluster,
    network: { delayMs: 120, jitterMs: 30 },
    traffic: few.map((site, i) => ({
      session: `${site}.1`,
      site,
      everyMs: 300 + 13 * i,
      fromMs: 1_000 + 23 * i,
      mix,
      keys: ["votes"],
    })),
    timeline: [
      { atMs: 5_000, do: "partition", groups: [few.slice(0, 2)] },
      { atMs: 8_000, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { events, report } = runPlan(plan.value, { detail: "outline", checks: [] });
  return { events, report, asArrived: events.toSorted((a, b) => shippedAt(a) - shippedAt(b)) };
}

test.each([{ preset: "postgres-async", readFrom: "local" }, { preset: "yjs" }, { preset: "cassandra-one" }])(
  "a stale read is counted even if the missed write is reported after it: %o",
  (cluster) => {
    const { events, asArrived } = smallClass(cluster, { put: 1, get: 3 });
    const staleIn = (trace: readonly TraceEvent[]) => {
      const watch = createPodWatch(room);
      for (const event of trace) watch.add(event);
      return watch.act(60_000).result.requests.staleReads;
    };
    expect(staleIn(events)).toBeGreaterThan(10);
    expect(staleIn(asArrived)).toBe(staleIn(events));
  },
);

test.each(["dynamodb-global-tables", "cassandra-one"])(
  "a late trace with skewed clocks replays correctly once causally sorted: %s",
  (preset) => {
    const { events, report, asArrived } = smallClass({ preset }, { increment: 1 });
    const byOwnClocks = asArrived.map((event) => {
      const offMs = [200, -200, 0, 150, -90][(sites as readonly string[]).indexOf(event.site)] ?? 0;
      return { ...event, atMs: event.atMs + offMs, errMs: Math.abs(offMs) };
    });
    const merged = (trace: readonly TraceEvent[]) => replayOf(trace, report.config).merges;
    expect(merged(asArrived)).not.toEqual(merged(events));
    expect(merged(inCausalOrder(byOwnClocks))).toEqual(merged(events));
    expect(inCausalOrder(events)).toEqual(events);
  },
);

function switchedClass(from: string, to: string, timeline: readonly object[]) {
  const few = sites.slice(0, 6);
  const plan = planOf({
    name: "switch",
    seed: 1,
    durationMs: 12_000,
    sites: few,
    cluster: { preset: from },
    network: { delayMs: 60, jitterMs: 30 },
    traffic: few.map((site, i) => ({
      session: `${site}.1`,
      site,
      everyMs: 300 + 13 * i,
      fromMs: 1_000 + 23 * i,
      mix: { add: 1 },
      keys: ["page"],
    })),
    timeline: [...timeline, { atMs: 6_000, do: "configure", cluster: { preset: to }, force: true }],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { events, report } = runPlan(plan.value, { detail: "outline", checks: [] });
  const page = Object.values(report.final)[0]?.keys.page as readonly unknown[];
  const gone = report.ops.filter(({ status, arg }) => status === "ok" && !page.includes(arg)).length;
  const watch = createPodWatch(room);
  for (const event of events.toSorted((a, b) => shippedAt(a) - shippedAt(b))) watch.add(event);
  return { gone, told: [report.metrics.lostWrites, watch.figures().lostWrites] };
}

const leftOut = [
  { atMs: 4_000, do: "partition", groups: [[sites[5]]] },
  { atMs: 11_000, do: "heal" },
];

test.each([
  ["dynamodb-global-tables", "postgres-async"],
  ["yjs", "postgres-async"],
  ["yjs", "single"],
  ["riak", "postgres-async"],
  ["postgres-async", "dynamodb-global-tables"],
])("a write reported after a switch is judged under the preset that accepted it: %s to %s", (from, to) => {
  for (const timeline of [[], leftOut]) {
    const { gone, told } = switchedClass(from, to, timeline);
    expect(told).toEqual([gone, gone]);
  }
});

test("a causal cycle loses no events and preserves each site's order", () => {
  const told = traceOf(
    [1, "a", arrival("apply", "t:1", { b: 1 }, null)],
    [2, "a", arrival("append", "s:1", { a: 1 }, null)],
    [3, "b", arrival("apply", "s:1", { a: 1 }, null)],
    [4, "b", arrival("append", "t:1", { b: 1 }, null)],
  );
  expect(inCausalOrder(told).map(({ atMs }) => atMs)).toEqual([3, 4, 1, 2]);
});

test("sorts a causal chain through 20,000 sites without losing events", () => {
  const told = Array.from({ length: 20_000 }, (_, n) =>
    traceOf(
      [n, `site-${n}`, arrival("apply", `s:${n + 1}`, {}, null)],
      [n, `site-${n}`, arrival("append", `s:${n}`, {}, null)],
    ),
  ).flat();
  expect(inCausalOrder(told).length).toBe(told.length);
});

test("a message timestamped as received before it was sent is drawn as delivered", () => {
  const [from, to] = [must(sites[0], "a site"), must(sites[1], "another")];
  const message = { from, to, msg: "append", size: 1 };
  const told = traceOf([9, to, { kind: "recv", ...message }], [10, from, { kind: "send", ...message }]);
  const lines = createSpaceTime(room, historyOf(told));
  for (const event of inCausalOrder(told.map((each) => ({ ...each, e: 1, vc: { [from]: 1 } }))))
    lines.add(event);
  const { strokes } = lines.slice({ fromMs: 0, toMs: 20, ops: [], areLost: false });
  expect(strokes).toMatchObject([{ sentMs: 10, arrival: { atMs: 9 } }]);
});

test("a message lost in a partition is not drawn as delivered, even without a drop event", () => {
  const few = sites.slice(0, 5);
  const plan = planOf({
    name: "votes",
    seed: 1,
    durationMs: 12_000,
    sites: few,
    network: { delayMs: "geographic" },
    cluster: { preset: "dynamodb-global-tables" },
    traffic: few.map((site) => ({ session: `${site}.1`, site, everyMs: 400, keys: ["votes"] })),
    timeline: [
      { atMs: 3_000, do: "partition", groups: [few.slice(0, 2)] },
      { atMs: 9_000, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { events } = runPlan(plan.value, { checks: [] });
  const arrivedIn = (told: readonly TraceEvent[]) => {
    const spaceTime = createSpaceTime(room, historyOf(told));
    for (const event of told) spaceTime.add(event);
    const { strokes } = spaceTime.slice({ fromMs: 9_000, toMs: 11_000, ops: [], areLost: false });
    return strokes.filter(({ arrival }) => arrival !== null);
  };
  expect(arrivedIn(events).length).toBeGreaterThan(100);
  expect(arrivedIn(events.filter(({ kind }) => kind !== "drop"))).toEqual(arrivedIn(events));
});

test("a sibling dropped by a switch stays lost when a replica reports it late (chain 153)", () => {
  const scenario = switchScenario(153, [], ({ name }) => name !== "couchdb");
  const traffic = (scenario.traffic ?? []).map((each) => ({
    ...each,
    everyMs: Math.max(400.013, each.everyMs),
    mix: { add: 1 },
    keys: ["k"],
  }));
  const { events, report } = verifyScenario({ ...scenario, traffic }, []).run;
  // The next generation's seed reports immediately, and the other city a second late.
  const reportedAt = ({ site, atMs }: TraceEvent) => atMs + (site === "pune" ? shipEveryMs : 0);
  const watch = createPodWatch(room);
  for (const event of events.toSorted((a, b) => reportedAt(a) - reportedAt(b))) watch.add(event);
  expect([report.metrics.lostWrites, watch.figures().lostWrites]).toEqual([1, 1]);
});

function linearizable(events: readonly TraceEvent[], config: Cluster) {
  const run = { events, sites: [], config, authority: null, isProvisional: true };
  return checksOf(run, operationsOf(events), ["linearizable"])[0]?.verdict;
}

test("a tab's missing final events cause no false violation under consensus", () => {
  const { events, report } = smallClass({ preset: "etcd-raft" }, { increment: 2, get: 1 });
  const told = events.filter(({ site, atMs }) => site !== sites[1] || atMs < 13_000);
  // The partition leaves too many unknown outcomes for the search budget, even in the full trace.
  expect([events, told].map((trace) => linearizable(trace, report.config))).toEqual(["unknown", "unknown"]);
});

test("reading an unreported write from a known city is no violation, but a thin-air read is", () => {
  const { events, report } = smallClass({ preset: "etcd-raft" }, { put: 1, get: 1 });
  const told = events.filter(
    (event) => event.atMs < 11_000 || (event.site !== sites[1] && !isArrival(event)),
  );
  expect(linearizable(told, report.config)).toBe("holds");
  const invented = events.map((event) =>
    event.kind === "ok" && event.f === "get" ? { ...event, version: "ghost:1" } : event,
  );
  expect(linearizable(invented, report.config)).toBe("violated");
});
