import { expect, test } from "vitest";
import { createClientOps } from "../../lib/history/operations";
import type { Json } from "../../lib/kernel/json";
import { valuesIn } from "../../lib/protocol/siblings";
import { machines, network } from "../../lib/tools/invariants";
import { judgeScenario } from "../../lib/tools/soak";
import { swarmScenario } from "../../lib/tools/swarm/swarm";

const thingsIn = (value: Json) =>
  (valuesIn(value) ?? [value]).flatMap((each) => (Array.isArray(each) ? each : []));

/**
 * Everybody adds things of their own to one set, and reads it. So the answers alone say which were stale: those without
 * a thing that had been saved before and is there in the end.
 */
function staleReads(preset: string, seed: number): { readonly told: number; readonly were: number } {
  const faults = [...network, ...machines];
  const swarm = { cluster: { preset }, durationMs: 9000, faults, work: "registers", core: null } as const;
  const scenario = swarmScenario({ ...swarm, sites: [2, 5] }, seed);
  const traffic = (scenario.traffic ?? []).map((each) => ({
    ...{ ...each, everyMs: Math.max(200.013, each.everyMs) },
    ...{ mix: { add: 1, get: 1 }, keys: ["k"] },
  }));
  const { events, report } = judgeScenario({ ...scenario, traffic, settleMs: 90_000 }, []).run;
  const leader = Object.values(report.final).find(({ role, keys }) => role === "primary" && keys.k != null);
  const kept = thingsIn(leader?.keys.k ?? null);
  const ops = createClientOps();
  const served = events.flatMap((event) => ops.add(event) ?? []).filter(({ end }) => end.kind === "ok");
  const adds = served.filter(({ call }) => call.f === "add" && kept.includes(call.arg));
  const stale = served.filter(
    ({ call, end }) =>
      call.f === "get" &&
      adds.some((add) => add.end.atMs < call.atMs && !thingsIn(end.value).includes(add.call.arg)),
  );
  return { told: report.metrics.staleReads, were: stale.length };
}

test.each([
  ["a city starts again, and has not heard what is committed", "consul", 2],
  ["an element comes after one that was added later", "yjs", 24],
  ["a frozen city is asked, and catches up first", "yjs", 30],
  ["a frozen city is asked, writes, and catches up", "yjs", 90],
  ["two leaders have carried out one write", "keepalived-pair", 133],
  ["a quorum of stand-ins has not seen a sibling", "riak", 24],
])("as many reads are called stale as were where %s (%s, seed %i)", (_, preset, seed) => {
  const { told, were } = staleReads(preset, seed);
  expect(were).toBeGreaterThan(0);
  expect(told).toBe(were);
});

test.each(["postgres-async", "mysql-semisync", "zookeeper", "galera", "redis-active-active"])(
  "the stale reads of %s are those that its answers show",
  (preset) => {
    const runs = Array.from({ length: 12 }, (_, seed) => staleReads(preset, seed + 1));
    expect(runs.some(({ were }) => were > 0)).toBe(true);
    expect(runs.map(({ told }) => told)).toEqual(runs.map(({ were }) => were));
  },
);
