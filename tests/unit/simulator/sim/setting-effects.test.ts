import { expect, test } from "vitest";
import { whyNoEffect } from "@/lib/cluster/faults/no-effect";
import { planOf } from "@/lib/simulator/scenario/plan";
import type { ScenarioInput } from "@/lib/simulator/scenario/schema";
import { runPlan } from "@/lib/simulator/sim/run";

type Timeline = NonNullable<ScenarioInput["timeline"]>;
const sites = ["mumbai", "frankfurt", "virginia"];

function run(cluster: ScenarioInput["cluster"], timeline: Timeline, clients = ["mumbai", "route"]) {
  const traffic = clients.map((site) => ({
    session: site,
    site,
    fromMs: 1000,
    everyMs: 310,
    mix: { put: 1 },
    keys: [site],
  }));
  const plan = planOf({ name: "test", durationMs: 16_000, sites, cluster, timeline, traffic });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return runPlan(plan.value, { checks: [] }).report;
}

const failsafe = { preset: "postgres-async", store: { failsafe: true } };
const cut = (atMs: number, to: string) => ({ atMs, do: "cut", from: "mumbai", to }) as const;
const storeDown: Timeline = [{ atMs: 2000, do: "partition", groups: [["coordinator"]] }];

test.each([
  ["no site reaches the store", failsafe, storeDown],
  ["only the primary has lost the store", failsafe, [cut(2000, "coordinator")]],
  ["replication is synchronous", { ...failsafe, preset: "postgres-sync" }, storeDown],
  ["replicas form a chain", { ...failsafe, upstream: { virginia: "frankfurt" } }, storeDown],
])("[E27][C84] failsafe mode keeps the primary when %s", (_, cluster, timeline) => {
  const { metrics } = run(cluster, [...timeline, { atMs: 12_000, do: "heal" }]);
  expect(metrics).toMatchObject({ availabilityWrites: 1, failovers: 0 });
});

test("[E27][C84] failsafe mode stops the primary when one member cannot confirm it", () => {
  const { ops } = run(failsafe, [...storeDown, cut(7000, "virginia")]);
  const lastMs = ops.findLast(({ status }) => status === "ok")?.callMs;
  expect(lastMs).toBeGreaterThan(7000);
  expect(lastMs).toBeLessThan(10_000);
});

test.each<[string, Timeline]>([
  ["a member loses the primary", [cut(7000, "virginia")]],
  ["the primary crashes", [{ atMs: 7000, do: "crash", site: "mumbai" }]],
  ["the operator promotes", [{ atMs: 7000, do: "promote", site: "frankfurt" }]],
  [
    "the members restart",
    ["frankfurt", "virginia"].flatMap(
      (site): Timeline => [
        { atMs: 7000, do: "crash", site },
        { atMs: 7100, do: "restart", site },
      ],
    ),
  ],
])("[E27][C84] failsafe mode fails over without split brain when %s", (_, faults) => {
  const { metrics, ops } = run({ ...failsafe, fencing: ["lease-request"] }, [
    cut(2000, "coordinator"),
    ...faults,
  ]);
  expect(ops.at(-1)).toMatchObject({ status: "ok", epoch: 2 });
  expect(metrics.splitBrainMs).toBe(0);
});

const slowDisk = (site: string, delayMs: number) =>
  run({ preset: "etcd-raft" }, [{ atMs: 900, do: "disk", site, delayMs }], ["route"]);

test("an etcd leader with a stalled disk commits nothing and is replaced", () => {
  const { metrics, ops } = slowDisk("mumbai", 60_000);
  expect(metrics).toMatchObject({ failovers: 1, falseFailovers: 0, lostWrites: 0 });
  expect(ops.filter(({ status, servedBy }) => status === "ok" && servedBy === "mumbai")).toEqual([]);
  expect(ops.at(-1)?.status).toBe("ok");
});

test("a slow disk delays every write at the leader, and none at one follower", () => {
  const { metrics, ops } = slowDisk("mumbai", 700);
  expect(metrics).toMatchObject({ failovers: 0, availabilityWrites: 1 });
  expect(ops.filter(({ callMs, retMs }) => callMs < 15_000 && (retMs ?? 0) - callMs < 700)).toEqual([]);
  expect(slowDisk("virginia", 700).metrics.writeLatencyMs.max).toBeLessThan(200);
});

test.each([
  [{ pinMs: 2000 }, ["mumbai", "virginia", "virginia"]],
  [{ maxLagOps: 5 }, ["virginia", "virginia", "nobody"]],
])("[E118] a follower honours readFrom %o", (readFrom, servers) => {
  const client = { do: "op", session: "ann", site: "virginia" } as const;
  const timeline: Timeline = [
    { ...client, atMs: 1000, op: { f: "put", key: "k", value: 1 } },
    { atMs: 4500, do: "isolate", site: "virginia" },
    ...[1500, 4000, 10_600].map((atMs) => ({ ...client, atMs, op: { f: "get", key: "k" } }) as const),
  ];
  const reads = run({ preset: "etcd-raft", readFrom }, timeline, []).ops.slice(1);
  expect(reads.map(({ status, servedBy }) => (status === "ok" ? servedBy : "nobody"))).toEqual(servers);
});

test.each(["postgres-async", "etcd-raft", "galera", "dynamodb-global-tables", "cassandra-one"])(
  "%s: a fault is said to have no effect exactly if clients see none",
  (preset) => {
    const requests: Timeline = [
      ...sites.map(
        (site, i) =>
          ({
            atMs: 1000 + 10 * i,
            do: "op",
            session: site,
            site,
            op: { f: "put", key: "k", value: i },
          }) as const,
      ),
      { atMs: 4000, do: "op", session: "ann", site: "frankfurt", op: { f: "get", key: "k" } },
    ];
    const { ops, config } = run({ preset }, requests, []);
    for (const fault of [
      { do: "clock", skewMs: 4000 },
      { do: "apply", opsPerSec: 0.1 },
    ] as const) {
      const faulty = run({ preset }, [{ ...fault, atMs: 900, site: "frankfurt" }, ...requests], []);
      const isSame = JSON.stringify(faulty.ops) === JSON.stringify(ops);
      expect(whyNoEffect(fault.do, config) !== undefined, fault.do).toBe(isSame);
    }
  },
);
