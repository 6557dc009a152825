import { describe, expect, test } from "vitest";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import type { Likelihood, StandardFault } from "../../lib/cluster/presets/reference-faults";
import { settings } from "../../lib/cluster/presets/settings";
import { systemOf } from "../../lib/cluster/presets/system-of";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import { whatIf } from "../../lib/simulator/playback/what-if";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";
import { standardFaultScenario } from "./standard-faults";

const seeds = [1, 12, 23, 34];

/** Lost writes and stale reads for one fault, summed over a few seeds. */
function totalsFor(cluster: ClusterPatch, fault: StandardFault) {
  const rows = seeds.map((seed) => {
    const row = whatIf({ ...standardFaultScenario(fault, seed), cluster }, "setting");
    if (!row.ok) throw new Error(row.error);
    return row.value;
  });
  const sum = (of: "lostWrites" | "staleReads") => rows.reduce((total, row) => total + row[of], 0);
  return { lost: sum("lostWrites"), stale: sum("staleReads") };
}

const cases = settings.flatMap(({ presets, name, values }) =>
  presets.flatMap((preset) => values.map((value) => ({ preset, name, ...value }))),
);

describe.each(cases)("$preset: $name $value", ({ preset, patch, lost = {}, stale = {} }) => {
  const cluster = { preset, ...patch };
  test("is recognised as the same system and has the documented trade-offs", () => {
    const resolved = resolveCluster(cluster);
    if (!resolved.ok) throw new Error(resolved.error.expected);
    // Compare prefixes: PostgreSQL without a synchronous standby matches the asynchronous preset.
    expect(systemOf(resolved.value)?.split("-")[0]).toBe(preset.split("-")[0]);
    for (const fault of new Set([...Object.keys(lost), ...Object.keys(stale)]) as Set<StandardFault>) {
      const found = totalsFor(cluster, fault);
      const matches = (count: number, likely: Likelihood | undefined) =>
        likely === undefined || likely === "perhaps" || count > 0 === (likely === "yes");
      expect([fault, found, matches(found.lost, lost[fault]) && matches(found.stale, stale[fault])]).toEqual([
        fault,
        found,
        true,
      ]);
    }
  });
});

/** Both replicas crash, the primary acknowledges a write alone if allowed, and then it crashes permanently. */
function lastLeaderDies(cluster: ClusterPatch) {
  const put = (atMs: number) => ({
    atMs,
    do: "op",
    session: "ann",
    site: "mumbai",
    op: { f: "put", key: "x", value: atMs },
  });
  const plan = planOf({
    name: "the last leader dies",
    durationMs: 40_000,
    timeoutMs: 2000,
    network: { delayMs: 20 },
    sites: ["mumbai", "pune", "delhi"],
    cluster: { preset: "kafka", ...cluster },
    timeline: [
      put(1000),
      { atMs: 2000, do: "crash", site: "pune" },
      { atMs: 2000, do: "crash", site: "delhi" },
      put(10_000),
      { atMs: 15_000, do: "crash", site: "mumbai" },
      { atMs: 16_000, do: "restart", site: "pune" },
      { atMs: 16_000, do: "restart", site: "delhi" },
      { atMs: 25_000, do: "op", session: "bob", site: "pune", op: { f: "put", key: "y", value: 1 } },
    ],
  } as Parameters<typeof planOf>[0]);
  if (!plan.ok) throw new Error(plan.error.expected);
  const { report } = runPlan(plan.value, { checks: [] });
  const [, alone, after] = report.ops;
  return { alone: alone?.error ?? alone?.status, after: after?.status, lost: report.metrics.lostWrites };
}

test("Kafka: an unreplicated write blocks failover, is lost in an unclean election, or is rejected", () => {
  expect(lastLeaderDies({})).toEqual({ alone: "ok", after: "fail", lost: 0 });
  expect(lastLeaderDies({ sync: { unclean: true } })).toEqual({ alone: "ok", after: "ok", lost: 1 });
  expect(lastLeaderDies({ guard: { replicas: 1 } })).toMatchObject({ alone: "NO_REPLICAS", lost: 0 });
});
