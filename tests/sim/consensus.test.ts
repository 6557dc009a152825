import { expect, test } from "vitest";
import type { Report } from "../../lib/protocol/report";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { runPlan } from "../../lib/simulator/sim/run";
import { simulate } from "./simulate";

const sites = ["mumbai", "pune", "frankfurt"];
type Raft = { readonly preVote?: boolean; readonly checkQuorum?: boolean; readonly reads?: "lease" };
type Timeline = NonNullable<ScenarioInput["timeline"]>;

function play(raft: Raft, timeline: Timeline, traffic: ScenarioInput["traffic"] = []): Report {
  const cluster = { mode: "consensus", raft } as const;
  const network = { delayMs: 5 };
  const plan = planOf({ name: "consensus", durationMs: 20_000, sites, cluster, network, timeline, traffic });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return runPlan(plan.value).report;
}
const verdict = ({ checks }: Report, name: string) => checks.find(({ check }) => check === name)?.verdict;
const put = (atMs: number, site: string, value: string) =>
  ({ atMs, do: "op", session: `w-${site}`, site, op: { f: "put", key: "x", value } }) as const;
const get = (atMs: number, site: string) =>
  ({ atMs, do: "op", session: `r-${site}`, site, op: { f: "get", key: "x" } }) as const;

test("[E112] a reconnected follower deposes a healthy leader only without preVote", () => {
  const timeline: Timeline = [
    { atMs: 2000, do: "isolate", site: "frankfurt" },
    { atMs: 12_000, do: "heal" },
  ];
  const traffic = [{ session: "c1", site: "mumbai", everyMs: 100, keys: ["x"] }];
  const calm = play({ preVote: true }, timeline, traffic);
  const disturbed = play({ preVote: false }, timeline, traffic);
  expect(calm.metrics).toMatchObject({ availabilityWrites: 1, failovers: 0, lostWrites: 0 });
  expect(calm.final.mumbai).toMatchObject({ role: "primary", epoch: 1 });
  const longestMs = ({ ops }: Report) => Math.max(...ops.map(({ callMs, retMs }) => (retMs ?? 0) - callMs));
  expect(longestMs(calm)).toBeLessThan(300);
  expect(longestMs(disturbed), "writes wait for the next primary").toBeGreaterThan(1000);
  expect(disturbed.roles.filter(({ site, role }) => site === "mumbai" && role === "replica")).not.toEqual([]);
  expect(disturbed.metrics.lostWrites).toBe(0);
});

test("[E117] after a pause longer than the lease, a lease read is stale but a read-index read is not", () => {
  const timeline: Timeline = [
    put(500, "mumbai", "old"),
    { atMs: 2000, do: "pause", site: "mumbai", forMs: 14_000 },
    { atMs: 2000, do: "partition", groups: [["mumbai"]] },
    put(12_000, "pune", "new"),
    get(14_000, "mumbai"),
  ];
  const lease = play({ reads: "lease" }, timeline);
  const readIndex = play({}, timeline);
  const readOf = ({ ops }: Report) => ops.find(({ f }) => f === "get");
  expect(readOf(lease)).toMatchObject({ status: "ok", value: "old", servedBy: "mumbai" });
  expect(verdict(lease, "linearizable")).toBe("violated");
  expect(readOf(readIndex)?.status).not.toBe("ok");
  expect(verdict(readIndex, "linearizable")).not.toBe("violated");
  expect(lease.metrics.lostWrites + readIndex.metrics.lostWrites).toBe(0);
});

test("[E117] a lease read is stale if the leader's clock runs slow and the others run fast", () => {
  const drift = (site: string, driftPpm: number) => ({ atMs: 100, do: "clock", site, driftPpm }) as const;
  const often = (of: (atMs: number) => Timeline[number]): Timeline =>
    Array.from({ length: 100 }, (_, i) => of(7000 + i * 20));
  const timeline = (ppm: number): Timeline => [
    drift("mumbai", -ppm),
    drift("pune", ppm),
    drift("frankfurt", ppm),
    put(500, "mumbai", "old"),
    get(2000, "mumbai"),
    { atMs: 4500, do: "partition", groups: [["mumbai"]] },
    ...often((atMs) => put(atMs, "pune", `new-${atMs}`)),
    ...often((atMs) => get(atMs + 10, "mumbai")),
  ];
  expect(verdict(play({ reads: "lease" }, timeline(200_000)), "linearizable")).toBe("violated");
  expect(verdict(play({ reads: "lease" }, timeline(0)), "linearizable")).toBe("holds");
  expect(verdict(play({}, timeline(200_000)), "linearizable")).not.toBe("violated");
});

test("a write that arrives before the first term waits for its leader", () => {
  const { ops } = play({}, [
    { atMs: 0, do: "partition", groups: [["pune", "frankfurt"]] },
    put(100, "mumbai", "early"),
    { atMs: 600, do: "heal" },
  ]);
  expect(ops).toMatchObject([{ status: "ok" }]);
});

test("a re-elected leader that was holding a request keeps its earlier entries (swarm, consensus, seed 132105843)", () => {
  const { metrics, final } = simulate({
    seed: 132105843,
    durationMs: 5250,
    sites: ["mumbai", "pune", "frankfurt"],
    cluster: { mode: "consensus", detector: { heartbeatMs: 200, timeoutMs: 800 } },
    network: { delayMs: 50, jitterMs: 0 },
    timeoutMs: 2000,
    timeline: [
      { atMs: 0, do: "op", session: "a", site: "mumbai", op: { f: "put", key: "y", value: 1 } },
      { atMs: 2000, do: "op", session: "b", site: "frankfurt", op: { f: "put", key: "x", value: 2 } },
      { atMs: 2000, do: "pause", site: "mumbai", forMs: 1501 },
      { atMs: 3000, do: "op", session: "a", site: "mumbai", op: { f: "delete", key: "y" } },
      { atMs: 3200, do: "pause", site: "frankfurt", forMs: 3001 },
      { atMs: 4000, do: "op", session: "a", site: "mumbai", op: { f: "put", key: "y", value: 3 } },
    ],
  }).report;
  expect(final.mumbai).toMatchObject({ role: "primary", epoch: 3, keys: { x: 2, y: 3 } });
  expect(metrics.lostWrites).toBe(0);
});
