import { expect, test } from "vitest";
import { measureTrace } from "@/lib/analysis/history/outages/downtime";
import { pollEveryMs } from "@/lib/analysis/snapshot/write-availability";
import { assert, must } from "@/lib/kernel/assert";
import { downMsOf } from "@/lib/protocol/lab/result/result";
import { readRecording } from "@/lib/simulator/formats/histories/read-histories";
import { createRecordedRun } from "@/lib/simulator/playback/recorded-run";
import { type Script, underPreset } from "@/lib/simulator/playback/scripts";
import { createSoloRun } from "@/lib/simulator/playback/solo";
import { whatIf } from "@/lib/simulator/playback/what-if";
import { findBundledScenario } from "@/lib/simulator/scenario/bundled/all";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";
import { lessonOf } from "@/lib/teaching/lesson/read";
import { playAct } from "@/lib/teaching/rehearsal/play";
import { standardFaultScenario } from "@/tests/sim/standard-faults";

const cluster = { preset: "postgres-async", failover: "manual" };

const writer = (site: string, fields: object = {}) => ({
  session: site,
  site,
  everyMs: 250,
  mix: { increment: 1 },
  keys: ["k"],
  ...fields,
});

/** A scenario's downtime in its report, in "What if?", in the sandbox and in a replay of its trace. */
function downtimesOf(fields: object): readonly number[] {
  const scenario = {
    name: "x",
    sites: ["mumbai", "frankfurt", "virginia"],
    network: { delayMs: 5 },
    durationMs: 30_000,
    ...fields,
  } as Script;
  const plan = planOf(scenario);
  const row = whatIf(scenario, "");
  assert(plan.ok && row.ok, "the scenario is valid");
  const { report, header, events } = runPlan(plan.value, { checks: [] });
  const recording = readRecording([header, ...events]);
  assert(recording.ok, "the trace can be read");
  const sandbox = createSoloRun(scenario, scenario.durationMs).result();
  return [
    report.metrics,
    row.value,
    { downMs: downMsOf(sandbox) },
    createRecordedRun(recording.value).replay.result,
  ].map(({ downMs }) => downMs);
}

function downtimeOf(fields: object): number {
  const [downMs, ...others] = downtimesOf(fields);
  expect(others).toEqual(others.map(() => downMs));
  return must(downMs, "the report's figure");
}

const downtimeAfter = (fault: object) =>
  downtimeOf({
    durationMs: 15_000,
    cluster,
    traffic: [writer("route", { everyMs: 200 })],
    timeline: [{ atMs: 5000, ...fault }],
  });

/** Virginia is isolated and keeps trying. The primary's client has stopped by the time of the fault. */
const downtimeWithIdlePrimary = (preset: string, fault: object) =>
  downtimeOf({
    cluster: { preset },
    traffic: [writer("mumbai", { toMs: 8000 }), writer("virginia")],
    timeline: [
      { atMs: 5000, do: "isolate", site: "virginia" },
      { atMs: 10_000, ...fault },
    ],
  });

test("[H9] a brief pause is no outage, although the only client that still writes is isolated", () => {
  expect(downtimeWithIdlePrimary("etcd-raft", { do: "pause", site: "mumbai", forMs: 100 })).toBe(0);
});

test("[H9] the loss of the last standby is an outage from then on, although no client tries the primary", () => {
  expect(downtimeWithIdlePrimary("postgres-sync", { do: "crash", site: "frankfurt" })).toBe(20_000);
});

test("[H9] a failover is an outage although nobody writes during it", () => {
  const downMs = downtimeOf({
    cluster: { preset: "postgres-async" },
    traffic: [writer("route", { toMs: 2000 })],
    timeline: [{ atMs: 10_000, do: "crash", site: "mumbai" }],
  });
  expect(downMs).toBeGreaterThan(2000);
  expect(downMs).toBeLessThan(4000);
});

test.each([
  ["routed clients", [writer("route")]],
  ["a client that is gone with its site", [writer("route"), writer("mumbai")]],
])("[H9] with %s, an outage lasts until somebody finds the new primary", (_, traffic) => {
  const downMs = downtimeOf({
    cluster: { preset: "postgres-async", route: { dnsTtlMs: 20_000 } },
    traffic,
    timeline: [{ atMs: 5000, do: "crash", site: "mumbai" }],
  });
  expect(downMs / 1000).toBeCloseTo(15, 0);
});

const everywhere = ["mumbai", "frankfurt", "virginia"].map((site) => writer(site));

test.each([
  ["postgres-sync", 8000],
  ["postgres-sync", 60_000],
  ["postgres-async", 60_000],
])(
  "[H9] under %s, disks that take %i ms make every write time out, which is an outage",
  (preset, delayMs) => {
    const timeline = everywhere.map(({ site }) => ({ atMs: 10_000, do: "disk", site, delayMs }));
    expect(downtimeOf({ cluster: { preset }, traffic: everywhere, timeline })).toBeGreaterThan(19_000);
  },
);

test("[H9] the election after a leader's disk stalls is an outage", () => {
  const downMs = downtimeOf({
    cluster: { preset: "mongodb-replica-set" },
    traffic: [writer("route")],
    timeline: [{ atMs: 10_000, do: "disk", site: "mumbai", delayMs: 60_000 }],
  });
  expect(downMs).toBeGreaterThan(2000);
});

test.each([
  ["one client", [writer("mumbai")]],
  ["a client at every site", everywhere.map((each) => ({ ...each, everyMs: 200 }))],
  ["an idle client", [writer("mumbai"), writer("virginia", { toMs: 1000 })]],
])("[H9] with %s, a queue in which every write times out is an outage", (_, traffic) => {
  const capacity = { opsPerSec: 2, queueMs: 20_000 };
  expect(downtimeOf({ cluster: { preset: "postgres-async", capacity }, traffic })).toBeGreaterThan(20_000);
});

test("[H9] writes that are all rejected, because reads fill the queue, are an outage", () => {
  const traffic = [
    writer("mumbai", { session: "reader", everyMs: 10, mix: { get: 1 } }),
    writer("mumbai", { fromMs: 55, everyMs: 200 }),
  ];
  const capacity = { opsPerSec: 10, queueMs: 1000 };
  expect(downtimeOf({ cluster: { preset: "postgres-async", capacity }, traffic })).toBeGreaterThan(25_000);
});

const stalled = (site: string) => ({ do: "disk", site, delayMs: 60_000 });
const lossy = (to: string) => ({ do: "link", from: "mumbai", to, lossPct: 100 });
const isolated = (site: string) => ({ do: "isolate", site });

test.each([
  ["kafka", [isolated("virginia")], 2000, 3250],
  ["postgres-quorum-commit", [isolated("virginia")], 2000, 3250],
  ["riak", ["frankfurt", "virginia"].map(isolated), 2000, 3250],
  ["etcd-raft", ["frankfurt", "virginia"].map(lossy), 2000, 4000],
  ["etcd-raft", ["frankfurt", "virginia"].map(stalled), 19_500, 20_000],
  ["postgres-sync", ["frankfurt", "virginia"].map(stalled), 19_500, 20_000],
  ["yjs", ["mumbai", "frankfurt", "virginia"].map(stalled), 19_500, 20_000],
  ["etcd-raft", [stalled("virginia")], 0, 0],
  ["postgres-sync", [isolated("virginia")], 0, 0],
  ["riak", [isolated("virginia")], 0, 0],
])("[H14] while nobody writes, %s after %j is down for %i to %i ms", (preset, faults, leastMs, mostMs) => {
  const downMs = downtimeOf({
    cluster: { preset },
    traffic: [writer("mumbai", { toMs: 2000 })],
    timeline: faults.map((fault) => ({ ...fault, atMs: 10_000 })),
  });
  expect(downMs).toBeGreaterThanOrEqual(leastMs);
  expect(downMs).toBeLessThanOrEqual(mostMs);
});

test("[H14] a flush that began before its disk was repaired prolongs the outage", () => {
  const timeline = [
    { atMs: 5000, do: "disk", site: "mumbai", delayMs: 20_000 },
    { atMs: 7000, do: "disk", site: "mumbai", delayMs: 0 },
  ];
  const downMsUntil = (toMs: number) =>
    downtimeOf({ cluster, traffic: [writer("mumbai", { toMs })], timeline });
  expect(downMsUntil(6000) / 1000).toBeCloseTo(20.25, 0);
  expect(downMsUntil(3000) / 1000).toBeCloseTo(2, 0);
});

test("[H14] a site that takes longer for one write than clients wait is down between their attempts too", () => {
  const traffic = [writer("mumbai", { everyMs: 12_000 })];
  expect(downtimeOf({ cluster: { ...cluster, capacity: { opsPerSec: 0.1 } }, traffic })).toBe(30_000);
});

test("[H14] a quorum that answers just in time is no outage", () => {
  const traffic = [writer("mumbai", { fromMs: 1100, everyMs: 9000, mix: { put: 1 } })];
  const timeline = [{ atMs: 5000, do: "link", from: "mumbai", to: "frankfurt", delayMs: 1500 }];
  expect(downtimeOf({ sites: ["mumbai", "frankfurt"], cluster: { preset: "riak" }, traffic, timeline })).toBe(
    0,
  );
});

test("[H14] a slow disk is no outage for clients that would wait for it", () => {
  const timeline = [{ atMs: 10_000, do: "disk", site: "mumbai", delayMs: 6000 }];
  const traffic = [writer("mumbai", { toMs: 2000 })];
  expect(downtimeOf({ cluster, timeoutMs: 20_000, traffic, timeline })).toBe(0);
});

test("[H9] a routed client that is cut off from the primary says nothing about the idle ones", () => {
  const traffic = [
    writer("route", { home: "virginia" }),
    writer("route", { session: "early", home: "frankfurt", toMs: 1000 }),
  ];
  expect(downtimeOf({ cluster, traffic, timeline: [{ atMs: 5000, ...isolated("virginia") }] })).toBe(0);
});

test.each([
  [{ proxyCheckMs: 500, fall: 2, rise: 2 }, { do: "crashBalancer" }, 25],
  [{ dnsTtlMs: 20_000 }, { do: "crash", site: "mumbai" }, 15],
  [{ dnsTtlMs: 20_000 }, isolated("mumbai"), 15],
])("[H9] a client that has stopped does not hide an outage of the route %j", (route, fault, seconds) => {
  const downMs = downtimeOf({
    cluster: { preset: "postgres-async", route },
    traffic: [writer("route"), writer("route", { session: "early", home: "frankfurt", toMs: 1000 })],
    timeline: [{ atMs: 5000, ...fault }],
  });
  expect(downMs / 1000).toBeCloseTo(seconds, 0);
});

test("[H9] brief pauses that coincide with the simulator's checks do not add up to an outage", () => {
  const timeline = Array.from({ length: 16 }, (_, i) => ({
    atMs: 2990 + pollEveryMs * i,
    do: "pause",
    site: "mumbai",
    forMs: 20,
  }));
  expect(downtimeOf({ cluster, traffic: [writer("mumbai", { toMs: 1000 })], timeline })).toBe(0);
});

test("[H9] a slow link is no outage, whichever command measures it", () => {
  expect(downtimeAfter({ do: "link", from: "edge", to: "mumbai", delayMs: 1200 })).toBe(0);
});

test.each([
  ["single", "split", 30, 30_000],
  ["single", "cut off", 30, 12_200],
  ["single", "cut off", 31, 9800],
  ["redis-sentinel", "cut off", 30, 30_000],
] as const)(
  "[H9] %s, %s, seed %d: a pause on the side that still works is no outage after %d ms",
  (preset, fault, seed, durationMs) => {
    const scenario = standardFaultScenario(fault, seed);
    const timeline = scenario.timeline?.filter(({ atMs }) => atMs < durationMs);
    const row = whatIf(underPreset({ ...scenario, timeline, durationMs }, preset), preset);
    expect(row).toMatchObject({ value: { downMs: 0 } });
  },
);

test("[H9] an outage does not outlast an election if nobody writes afterwards", () => {
  const plan = planOf(findBundledScenario("active-active-certify-not-linearizable")?.scenario);
  assert(plan.ok, "the scenario is bundled");
  const { history, downtime } = runPlan(plan.value, { checks: [] }).measured;
  const electedMs = must(
    history.promotions().find(({ atMs }) => atMs > 0),
    "an election",
  ).atMs;
  expect(downtime.outage?.firstOkMs).toBe(Math.ceil(electedMs / pollEveryMs) * pollEveryMs);
});

test("[H9] a write that waits for a distant standby is no outage, however rarely clients write", () => {
  const traffic = [writer("mumbai", { everyMs: 9000 })];
  const timeline = ["frankfurt", "virginia"].map((to) => ({
    atMs: 3000,
    do: "link",
    from: "mumbai",
    to,
    delayMs: 1200,
  }));
  expect(downtimeOf({ cluster: { preset: "postgres-sync" }, traffic, timeline })).toBe(0);
});

test("[H8] a primary that loses the coordinator is up until its lease ends, although nobody writes", () => {
  const downMs = downtimeOf({
    cluster: { preset: "postgres-async" },
    traffic: [writer("mumbai", { toMs: 2000 })],
    timeline: [{ atMs: 8000, do: "cut", from: "mumbai", to: "coordinator" }],
  });
  expect(downMs).toBeLessThan(1000);
});

test("[H9] a trace without reports is down until a stopped primary is replaced, although a client is idle", () => {
  const plan = planOf(findBundledScenario("write-that-vanished")?.scenario);
  assert(plan.ok, "the scenario is bundled");
  const { events, report } = runPlan(plan.value, { checks: [] });
  const older = events.filter((event) => !("canWrite" in event));
  const { downMs } = measureTrace(older, report.virtualMs).downtime;
  expect(downMs).toBeGreaterThan(2000);
  expect(Math.abs(downMs - report.metrics.downMs)).toBeLessThanOrEqual(pollEveryMs);
});

test.each([
  ["postgres-sync", "cut off", 1, 2551],
  ["postgres-sync", "lost link", 1, 3078],
  ["postgres-async", "split", 1, 762],
  ["oracle-data-guard", "cut off", 1, 2078],
  ["single", "split", 30, 0],
  ["redis-sentinel", "cut off", 30, 0],
] as const)(
  "[H9] a trace without reports of %s, %s, seed %d, is down for %d ms",
  (preset, fault, seed, downMs) => {
    const plan = planOf(underPreset(standardFaultScenario(fault, seed), preset));
    assert(plan.ok, "the scenario is valid");
    const { events, report } = runPlan(plan.value, { checks: [] });
    const older = events.filter((event) => !("canWrite" in event));
    expect(measureTrace(older, report.virtualMs).downtime.downMs).toBeCloseTo(downMs, 0);
  },
);

test("[H11] an unfinished outage ends with the scenario, in its replay too", () => {
  expect(downtimeAfter({ do: "crash", site: "mumbai" })).toBe(10_199);
});

test("[H11] a simulated class is measured from the lab's reports, until its act ends", () => {
  const act = {
    id: "alone",
    title: "Nobody promotes a replica",
    minutes: 5,
    cluster,
    task: { do: "vote", ask: "Tea?" },
    say: { predict: "Vote.", break: "Tap.", see: "Watch.", explain: "It stays down." },
    break: [{ afterMs: 3000, do: "crash", site: "$leader" }],
    seeMs: 8000,
  };
  const lesson = lessonOf({ name: "No way back", minutes: 5, acts: [act] });
  const played = lesson.ok && playAct(lesson.value, 0, { seed: 1, students: 5, isBrief: true });
  assert(played !== false && played.ok, "the act can be played");
  const { report, events } = played.value;
  expect(events.flatMap((event) => (event.kind === "note" ? (event.canWrite ?? []) : []))).toEqual([
    true,
    false,
  ]);
  expect(downMsOf(report.result) / 1000).toBeCloseTo(8, 0);
  expect(report.metrics).toMatchObject({
    downMs: report.result.outage?.downMs,
    worstMs: report.result.waits.worstMs,
  });
});
