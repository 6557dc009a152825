import { expect, test } from "vitest";
import { createClientOps } from "../../lib/analysis/history/operations";
import type { Json } from "../../lib/kernel/json";
import { siblingValuesOf } from "../../lib/protocol/siblings";
import { machineFaults, networkFaults } from "../swarm/row";
import { swarmScenario } from "../swarm/swarm";
import { verifyScenario } from "../swarm/verify";

const elementsIn = (value: Json) =>
  (siblingValuesOf(value) ?? [value]).flatMap((each) => (Array.isArray(each) ? each : []));

/**
 * Clients add unique elements to one set and read it. A read is truly stale if it lacks an element that was
 * acknowledged earlier and survives. Returns the reported (`told`) and true (`were`) counts.
 */
function staleReads(preset: string, seed: number): { readonly told: number; readonly were: number } {
  const faults = [...networkFaults, ...machineFaults];
  const swarm = { cluster: { preset }, durationMs: 9000, faults, work: "registers", core: null } as const;
  const scenario = swarmScenario({ ...swarm, sites: [2, 5] }, seed);
  const traffic = (scenario.traffic ?? []).map((each) => ({
    ...each,
    everyMs: Math.max(200.013, each.everyMs),
    mix: { add: 1, get: 1 },
    keys: ["k"],
  }));
  const { events, report } = verifyScenario({ ...scenario, traffic, settleMs: 90_000 }, []).run;
  const leader = Object.values(report.final).find(({ role, keys }) => role === "primary" && keys.k != null);
  const kept = elementsIn(leader?.keys.k ?? null);
  const ops = createClientOps();
  const served = events.flatMap((event) => ops.add(event) ?? []).filter(({ end }) => end.kind === "ok");
  const adds = served.filter(({ call }) => call.f === "add" && kept.includes(call.arg));
  const stale = served.filter(
    ({ call, end }) =>
      call.f === "get" &&
      adds.some((add) => add.end.atMs < call.atMs && !elementsIn(end.value).includes(add.call.arg)),
  );
  return { told: report.metrics.staleReads, were: stale.length };
}

test.each([
  ["a restarted site lacks the commit index", "consul", 2],
  ["an element comes after one that was added later", "yjs", 24],
  ["a paused site catches up before answering", "yjs", 30],
  ["a paused site receives a read, writes and catches up", "yjs", 90],
  ["two primaries executed the same write", "keepalived-pair", 133],
  ["a sloppy quorum misses a sibling", "riak", 24],
])("the stale read count is exact when %s (%s, seed %i)", (_, preset, seed) => {
  const { told, were } = staleReads(preset, seed);
  expect(were).toBeGreaterThan(0);
  expect(told).toBe(were);
});

test.each(["postgres-async", "mysql-semisync", "zookeeper", "galera", "redis-active-active"])(
  "the stale read count of %s matches its responses",
  (preset) => {
    const runs = Array.from({ length: 12 }, (_, seed) => staleReads(preset, seed + 1));
    expect(runs.some(({ were }) => were > 0)).toBe(true);
    expect(runs.map(({ told }) => told)).toEqual(runs.map(({ were }) => were));
  },
);
