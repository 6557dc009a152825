import { expect, test } from "vitest";
import { createJudge } from "../../lib/analysis/history/writes/judge";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import { planOf } from "../../lib/simulator/scenario/plan";
import { type Run, runPlan } from "../../lib/simulator/sim/run";
import type { Property } from "../../lib/simulator/verify/invariants";
import type { FaultKind } from "../swarm/faults";
import { shapeNames } from "../swarm/shapes";
import { verifyScenario } from "../swarm/verify";
import { epochViolationOf, switchesOf, switchScenario } from "./switches";

const network: readonly FaultKind[] = [...shapeNames, "flaky", "swizzle", "weather", "clog", "pull"];
const everything: readonly FaultKind[] = [
  ...network,
  ...(["crash", "pause", "skew", "jump", "drift", "slow-disk", "promote"] as const),
];
/** Presets that lose no acknowledged write, given intact disks and correct clocks. */
const lossless = [
  "postgres-sync",
  "postgres-quorum-commit",
  "rds-multi-az-cluster",
  "etcd-raft",
  "mongodb-replica-set",
  "mysql-group-replication",
];

/** Runs each seed's chain of presets and checks the guarantees of an orderly reconfiguration. */
function chains(
  seeds: readonly number[],
  properties: readonly Property[],
  scenarioOf: (seed: number) => ReturnType<typeof switchScenario>,
): { readonly broken: readonly string[]; readonly made: number } {
  const broken: string[] = [];
  let made = 0;
  for (const seed of seeds) {
    const { run, violations } = verifyScenario(scenarioOf(seed), properties);
    const apart = isLeftApart(run);
    const found = violations.filter(({ property }) => !apart || property === "accounted");
    const epochViolation = run.report.config.mode === "single" ? null : epochViolationOf(run);
    for (const what of [
      ...found.map(({ what }) => what),
      ...(epochViolation === null ? [] : [epochViolation]),
    ]) {
      broken.push(`seed ${seed}: ${what}`);
    }
    made += switchesOf(run.events).length;
  }
  return { broken, made };
}

/** True if the configuration allows replicas to stay diverged. */
function isLeftApart({ report: { config } }: Run): boolean {
  // With a single server the other sites are spares. With `follow`, a diverged log waits for the operator.
  return config.mode === "single" || (config.mode === "active-passive" && config.rejoin === "follow");
}

const range = (from: number, count: number) => Array.from({ length: count }, (_, i) => from + i);

const whole: readonly Property[] = ["accounted", "settles", "convergence"];
const losesNothing: readonly Property[] = [...whole, "no-acked-loss", "log-matching"];
const amongLossless = (seed: number) =>
  switchScenario(seed, [...network, "crash", "pause", "slow-disk"], ({ name }) => lossless.includes(name));

test("[C102] switching presets under faults accounts for every write and never lowers an epoch", () => {
  const { broken, made } = chains(range(1, 8), whole, (seed) => switchScenario(seed, everything));
  expect(broken).toEqual([]);
  expect(made).toBeGreaterThan(30);
});

test("[C102] switching between lossless presets loses nothing", () => {
  const { broken, made } = chains(range(1, 12), losesNothing, amongLossless);
  expect(broken).toEqual([]);
  expect(made).toBeGreaterThan(40);
});

test.each([
  ["[E72] a write that an earlier generation may have executed is not repeated", 122],
  ["[C62] the most advanced site of a majority becomes the seed, even if not primary", 237],
  ["a site that learns the epoch first reports the switch when the view arrives", 87],
  ["a site that crashes during a full sync reports the switch after restarting", 365],
])("%s (chain %i)", (_, seed) => {
  expect(chains([seed], losesNothing, amongLossless).broken).toEqual([]);
});

/** Excluded so that the seed below generates the chain that exposed the bug. */
const newer = [
  "kafka",
  "sql-server-always-on",
  "redis-cluster",
  "cockroachdb",
  "zookeeper",
  "consul",
  "pgactive",
  "mysql-group-replication-multi",
];

test("[E168] a newer version also clears a hinted write (chain 1474)", () => {
  const then = (seed: number) => switchScenario(seed, everything, ({ name }) => !newer.includes(name));
  expect(chains([1474], whole, then).broken).toEqual([]);
});

/** Five sites 40 ms apart, with a client each and one routed client. Switches to `after` at 3 s. */
function runChange(before: ClusterPatch, after: ClusterPatch): Run {
  const sites = ["mumbai", "pune", "frankfurt", "london", "lagos"];
  const plan = planOf({
    name: "one change",
    durationMs: 6500,
    settleMs: 30_000,
    timeoutMs: 2000,
    sites,
    cluster: before,
    network: { delayMs: 40 },
    traffic: [...sites, "route" as const].map((site, i) => ({
      session: `s${i}`,
      site,
      everyMs: 150,
      mix: { put: 1 },
      keys: [`k${i}`],
    })),
    timeline: [{ atMs: 3000, do: "configure", cluster: after }],
  });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return runPlan(plan.value);
}

/** The routed client's longest gap between successes, from just before the change. */
function outageMs({ report: { ops } }: Run): number {
  const done = ops.flatMap(({ session, status, retMs }) =>
    session === "s5" && status === "ok" && retMs !== null && retMs > 2900 ? [retMs] : [],
  );
  return Math.max(...done.sort((a, b) => a - b).map((ms, i) => ms - (done[i - 1] ?? ms)));
}

const changes: readonly (readonly [string, ClusterPatch, ClusterPatch])[] = [
  ["the coordinator", { preset: "postgres-sync" }, { preset: "rds-multi-az-cluster" }],
  ["the coordinator, to one site alone", { preset: "postgres-sync" }, { preset: "single" }],
  ["the coordinator, where every site writes", { preset: "yjs" }, { preset: "couchdb" }],
  [
    "the coordinator, in quorums",
    { preset: "cassandra-one" },
    { preset: "cassandra-one", quorum: { r: 2, w: 2 } },
  ],
  ["the votes of Raft", { preset: "etcd-raft" }, { preset: "mongodb-replica-set" }],
  ["the votes that order all writes", { preset: "galera" }, { preset: "galera", raft: { preVote: false } }],
  [
    "the votes of the monitors",
    { preset: "redis-sentinel" },
    { preset: "redis-sentinel", monitors: { count: 5, quorum: 3 } },
  ],
  [
    "the peer that advertises itself",
    { preset: "keepalived-pair" },
    { preset: "keepalived-pair", failback: "manual" },
  ],
];

/** Matches a change of preset or of individual settings. */
const reasonPattern = /^(Switched|Changed) [^.:]+/;

test.each(changes)(
  "[C102] [E13] a new epoch by %s starts promptly at every site, without a full sync",
  (_, before, after) => {
    const run = runChange(before, after);
    const [change] = switchesOf(run.events, reasonPattern);
    expect(change).toBeDefined();
    expect(run.events.filter(({ atMs }) => atMs > 5000).filter(({ kind }) => kind === "view")).toEqual([]);
    expect(run.events.some((event) => event.kind === "role" && event.role === "rebuilding")).toBe(false);
    expect(outageMs(run)).toBeLessThan(400);
    expect(run.report.ops.filter(({ status }) => status === "unknown")).toEqual([]);
    expect(run.report.ledger).toMatchObject({ unaccounted: 0, erased: 0 });
    expect(epochViolationOf(run, reasonPattern)).toBeNull();
  },
);

test.each([
  ["a field is written again under another system", 116],
  ["a quorum replaces what a log had saved", 216],
  ["a quorum adds to a set that a log had emptied", 3],
])("without faults, live and reported losses agree although %s (chain %i)", (_, seed) => {
  const scenario = switchScenario(seed, []);
  const traffic = (scenario.traffic ?? []).map((each) => ({
    ...each,
    everyMs: Math.max(200.013, each.everyMs),
  }));
  const { run } = verifyScenario({ ...scenario, traffic }, []);
  const live = createJudge();
  for (const event of run.events) live.add(event);
  expect(run.report.metrics.lostWrites).toBe(live.counts().lostWrites);
});

/** Pune is isolated during a preset switch, while both sides keep writing. */
function checksAcross(from: string, to: string) {
  const sites = ["mumbai", "pune", "delhi"];
  const plan = planOf({
    name: "across",
    seed: 1,
    durationMs: 14_000,
    sites,
    cluster: { preset: from },
    traffic: sites.map((site) => ({
      session: site,
      site,
      everyMs: 300,
      mix: { put: 1, get: 1 },
      keys: ["k"],
    })),
    timeline: [
      { atMs: 2000, do: "isolate", site: "pune" },
      { atMs: 4000, do: "configure", cluster: { preset: to }, force: true },
      { atMs: 10_000, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { checks } = runPlan(plan.value, { detail: "outline" }).report;
  return Object.fromEntries(checks.map((result) => [result.check, result]));
}

test("active-active writes neither break the next preset's guarantees nor count as split brain", () => {
  const checks = checksAcross("dynamodb-global-tables", "etcd-raft");
  expect(checks.linearizable?.text).toContain("before the cluster was last reconfigured");
  expect(checks["split-brain"]?.verdict).toBe("holds");
});

test("a single server is not compared with its former replicas", () => {
  expect(checksAcross("yjs", "single").convergence?.verdict).toBe("no-evidence");
});
