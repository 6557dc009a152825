import { expect, test } from "vitest";
import { createJudge } from "../../lib/analysis/history/writes/judge";
import type { TraceEvent } from "../../lib/protocol/trace";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { type Run, runPlan } from "../../lib/simulator/sim/run";
import type { FaultKind } from "../swarm/faults";
import { machineFaults, networkFaults } from "../swarm/row";
import { switchScenario } from "./switches";

type Traffic = NonNullable<ScenarioInput["traffic"]>[number];
type Timeline = NonNullable<ScenarioInput["timeline"]>;

/** A chain of preset switches with one operation on one key, so that the final value reveals the losses. */
function chain(
  seed: number,
  faults: readonly FaultKind[],
  work: Pick<Traffic, "mix" | "toMs">,
  more: Timeline = [],
) {
  const scenario = switchScenario(seed, [...networkFaults, ...faults], ({ name }) => name !== "couchdb");
  const traffic = (scenario.traffic ?? []).map((each) => ({
    ...each,
    everyMs: Math.max(400.013, each.everyMs),
    ...work,
    keys: ["k"],
  }));
  const timeline = [...(scenario.timeline ?? []), ...more];
  const plan = planOf({ ...scenario, traffic, timeline, settleMs: 90_000 });
  if (!plan.ok) throw new Error(plan.error.expected);
  return runPlan(plan.value, { detail: "outline", checks: [] });
}

function liveJudgeOf(events: readonly TraceEvent[]) {
  const wall = createJudge();
  for (const event of events) wall.add(event);
  return wall;
}

const additions = (seed: number) => chain(seed, machineFaults, { mix: { add: 1 } });

const siteFaults = ["crash", "pause", "lost-disk", "promote", "slow-apply"] as const;

/** The votes end before the switches and the faults do. */
function switchedVotes(seed: number) {
  return chain(seed, siteFaults, { mix: { increment: 1 }, toMs: 3000 + (seed % 10) * 1000 });
}

test.each([
  ["a second primary lacked what the seed has", 3],
  ["a write that never reached the seed had overwritten the seed's value elsewhere", 35],
  ["an element was only in a sibling that the next system had no place for", 69],
  ["an element was in such a sibling and in the one that went on", 1769],
])("after a switch, reported losses match the final set although %s (chain %i)", (_, seed) => {
  const { report, events } = additions(seed);
  const left = Object.values(report.final).find(({ role }) => role === "primary")?.keys.k as unknown[];
  const gone = report.ops.filter(({ status, arg }) => status === "ok" && !left.includes(arg));
  const wall = liveJudgeOf(events);
  const named = wall.lost().map(({ op }) => op);
  expect(gone.length).toBeGreaterThan(0);
  expect(named.sort()).toEqual(gone.map(({ id }) => id).sort());
  expect(report.metrics.lostWrites).toBe(gone.length);
});

/** Votes for three seconds. Returns the losses according to the counter, the live view (`wall`) and the report. */
function votesGone(preset: string, timeline: Timeline) {
  const sites = ["mumbai", "pune", "london"];
  const plan = planOf({
    name: "votes",
    seed: 1,
    durationMs: 70_000,
    settleMs: 30_000,
    sites,
    cluster: { preset },
    timeline,
    network: { delayMs: 20 },
    traffic: [{ session: "a", site: "pune", everyMs: 300, toMs: 3000, mix: { increment: 1 }, keys: ["k"] }],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { report, events } = runPlan(plan.value, { detail: "outline", checks: [] });
  const wall = liveJudgeOf(events);
  const counted = Math.max(...Object.values(report.final).map(({ keys }) => Number(keys.k ?? 0)));
  const gone = report.ops.filter(({ status }) => status === "ok").length - counted;
  return { gone, wall: wall.counts().lostWrites, report: report.metrics.lostWrites };
}

const switchTo = (preset: string, atMs = 3500) => ({ atMs, do: "configure", cluster: { preset } }) as const;
const loseDisk = (site: string, atMs: number): Timeline => [
  { atMs, do: "crash", site, disk: "lost" },
  { atMs: atMs + 1000, do: "restart", site },
];

test.each(["postgres-async", "etcd-raft", "dynamodb-global-tables", "cassandra-one"])(
  "[E14] writes from before a switch to %s survive the loss of their original disks",
  (preset) => {
    const oneByOne = [
      ...loseDisk("mumbai", 5000),
      ...loseDisk("pune", 25_000),
      ...loseDisk("london", 45_000),
    ];
    expect(votesGone("yjs", [switchTo(preset), ...oneByOne])).toEqual({ gone: 0, wall: 0, report: 0 });
  },
);

test.each([
  ["yjs", "single"],
  ["cassandra-one", "etcd-raft"],
])("[E14] writes that the seed lacks count as lost even with no later write: %s to %s", (from, to) => {
  const cut: Timeline = [
    { atMs: 1000, do: "isolate", site: "pune" },
    { atMs: 20_000, do: "heal" },
  ];
  const { gone, ...counted } = votesGone(from, [...cut, { ...switchTo(to), force: true }]);
  expect(gone).toBeGreaterThan(3);
  expect(counted).toEqual({ wall: gone, report: gone });
});

test("a single server's lost disk loses everything, whatever its former replicas hold", () => {
  const counted = votesGone("postgres-async", [
    switchTo("yjs", 3200),
    switchTo("single", 6000),
    ...loseDisk("mumbai", 10_000),
  ]);
  expect(counted).toEqual({ gone: 10, wall: 10, report: 10 });
});

test.each([
  ["a sibling was read by a write that never reached the seed", 973],
  ["every disk on which writes had been beaten is lost", 1397],
])("live and reported losses match the counter although %s (chain %i)", (_, seed) => {
  expectCounted(switchedVotes(seed));
});

test.each([
  ["whose epoch had started without them", 144, "pune", 5978],
  ["that lacked the tail of the log", 234, "pune", 15_366],
  ["that lacked another writer's", 366, "mumbai", 8767],
])(
  "[C62] votes held by the second seed are not lost with a first seed %s (chain %i)",
  (_, seed, site, atMs) => {
    const diskLoss: Timeline = [
      { atMs, do: "crash", site, disk: "lost" },
      { atMs: atMs + 800, do: "restart", site },
    ];
    const run = chain(seed, siteFaults, { mix: { increment: 1 } }, diskLoss);
    expect(run.events.some((event) => event.kind === "view" && /continues from/.test(event.reason))).toBe(
      true,
    );
    expectCounted(run);
  },
);

function expectCounted({ report, events }: Run): void {
  const wall = liveJudgeOf(events);
  const counted = Number(Object.values(report.final).find(({ role }) => role === "primary")?.keys.k);
  const { lostWrites, unknownOps } = report.metrics;
  // A vote with an unknown outcome may have been counted.
  expect(counted + lostWrites - report.ledger.ackedWrites).toBeGreaterThanOrEqual(0);
  expect(counted + lostWrites - report.ledger.ackedWrites).toBeLessThanOrEqual(unknownOps);
  expect(wall.counts().lostWrites).toBe(lostWrites);
}
