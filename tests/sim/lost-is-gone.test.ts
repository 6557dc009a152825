import { expect, test } from "vitest";
import type { Json } from "../../lib/kernel/json";
import { valuesIn } from "../../lib/protocol/siblings";
import { machines, network } from "../../lib/tools/invariants";
import { judgeScenario } from "../../lib/tools/soak";
import { swarmScenario } from "../../lib/tools/swarm/swarm";

/**
 * The report's count of lost writes, held against the data and not against another reading of the trace. With an odd
 * seed everybody votes, with an even one everybody adds things of their own to one set.
 */
function expectLostIsGone(preset: string, seed: number): void {
  const faults = [...network, ...machines];
  const swarm = { cluster: { preset }, durationMs: 9000, faults, work: "registers", core: null } as const;
  const scenario = swarmScenario({ ...swarm, sites: [2, 5] }, seed);
  const mix = seed % 2 === 1 ? { increment: 1 } : { add: 1 };
  const traffic = (scenario.traffic ?? []).map((each) => ({
    ...{ ...each, everyMs: Math.max(300, each.everyMs) },
    ...{ mix, keys: ["k"] },
  }));
  const { final, ops, metrics } = judgeScenario({ ...scenario, traffic, settleMs: 90_000 }, []).run.report;
  const value: Json = Object.values(final).find(({ keys }) => keys.k != null)?.keys.k ?? null;
  expect(valuesIn(value), "one value stands in the end").toBeNull();
  const saved = ops.filter(({ status }) => status === "ok");
  if (Array.isArray(value)) {
    expect(metrics.lostWrites).toBe(saved.filter(({ arg }) => !value.includes(arg)).length);
    return;
  }
  const unknown = ops.filter(({ status }) => status === "unknown").length;
  expect(Number(value)).toBeGreaterThanOrEqual(saved.length - metrics.lostWrites);
  expect(Number(value)).toBeLessThanOrEqual(saved.length - metrics.lostWrites + unknown);
}

test.each([
  ["a copy drops what the old leader brings back", "keepalived-pair", 1052],
  ["two cities claim one epoch", "keepalived-pair", 1156],
  ["a reign begins that the coordinator does not hear of", "keepalived-pair", 928],
  ["one coordinator reads nothing for two votes at once", "cassandra-local-quorum", 7],
  ["a vote loses where it was made, and lives on elsewhere", "cassandra-one", 55],
  ["two counts stand side by side, and the older is the greater", "riak", 17],
  ["a slow clock puts a vote below the count that it replaced", "riak", 1431],
])("as many are called lost as are gone where %s (%s, seed %i)", (_, preset, seed) => {
  expectLostIsGone(preset, seed);
});
