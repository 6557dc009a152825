import { expect, test } from "vitest";
import { checksOf } from "@/lib/analysis/checks/checks";
import { lacksWrites } from "@/lib/analysis/checks/record";
import { operationsOf } from "@/lib/analysis/history/operations";
import type { TraceEvent } from "@/lib/protocol/trace";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";

/** Votes at Mumbai, one a second from 3 s on. */
function vote(preset: string, faults: readonly object[] = []) {
  const op = { f: "increment", key: "votes", by: 1 };
  const votes = Array.from({ length: 12 }, (_, i) => ({
    atMs: 3000 + 1000 * i,
    do: "op",
    session: "alice",
    site: "mumbai",
    op,
  }));
  const plan = planOf({
    name: "Votes",
    seed: 1,
    durationMs: 20_000,
    sites: ["mumbai", "pune", "delhi"],
    cluster: { preset },
    timeline: [...votes, ...faults],
  });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return { config: plan.value.cluster, events: runPlan(plan.value, { checks: [] }).events };
}

test("a live trace with a gap, as after a restore, violates neither linearizability nor sequential consistency", () => {
  const { config, events: whole } = vote("postgres-sync");
  function verdictsOn(events: readonly TraceEvent[]) {
    const run = { events, sites: [], config, authority: null, isProvisional: true };
    return checksOf(run, operationsOf(events), ["linearizable", "sequential"]).map(({ verdict }) => verdict);
  }
  expect(verdictsOn(whole)).toEqual(["holds", "holds"]);
  expect(verdictsOn(whole.filter(({ atMs }) => atMs < 5900 || atMs > 8900))).toEqual(["unknown", "unknown"]);
});

test.each(["postgres-async", "etcd-raft", "yjs", "riak"])(
  "a whole trace of %s lacks no writes, even lost ones",
  (preset) => {
    const faults = [
      { atMs: 5500, do: "isolate", site: "mumbai" },
      { atMs: 8500, do: "crash", site: "mumbai", disk: "lost" },
      { atMs: 10_500, do: "restart", site: "mumbai" },
      { atMs: 11_500, do: "heal" },
    ];
    expect(lacksWrites(vote(preset, faults).events)).toBe(false);
  },
);
