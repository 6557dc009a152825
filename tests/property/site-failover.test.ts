import { describe, expect, test } from "vitest";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import type { TraceEvent } from "../../lib/protocol/trace";
import { runPlan } from "../../lib/simulator/sim/run";
import { type Feature, swarmPlan } from "../sim/swarm";
import { firstSeed } from "../support/seeds";

const features: readonly Feature[] = [
  "crash",
  "lost-disk",
  "pause",
  "partition",
  "one-way",
  "isolate",
  "weather",
  "clock",
];
/** Always 40, because a few seeds hold too few elections to prove anything. */
const seeds = Array.from({ length: 40 }, (_, i) => firstSeed + i);
const fastDetector = { heartbeatMs: 200, timeoutMs: 1000 };

/** The monitors that were elected, by epoch. */
function leadersOf(events: readonly TraceEvent[]): Map<string, Set<string>> {
  const leaders = new Map<string, Set<string>>();
  for (const event of events) {
    const epoch =
      event.kind === "note" ? /was elected by .* in epoch (\d+)/.exec(event.text)?.[1] : undefined;
    if (epoch !== undefined) leaders.set(epoch, (leaders.get(epoch) ?? new Set()).add(event.site));
  }
  return leaders;
}

/** A site's epoch never decreases unless its disk was lost. */
function expectRisingEpochs(events: readonly TraceEvent[], lostDisks: ReadonlySet<string>): void {
  const latest = new Map<string, number>();
  for (const event of events) {
    if (event.kind !== "role" || lostDisks.has(event.site)) continue;
    expect(event.epoch).toBeGreaterThanOrEqual(latest.get(event.site) ?? 0);
    latest.set(event.site, event.epoch);
  }
}

function swarm(seed: number, cluster: ClusterPatch) {
  const plan = swarmPlan(seed, { ...cluster, detector: fastDetector }, features);
  const { events, report, isSettled } = runPlan(plan, { detail: "outline", checks: [] });
  const lost = plan.timeline.flatMap((verb) =>
    verb.do === "crash" && verb.disk === "lost" ? [verb.site as string] : [],
  );
  return { events, report, isSettled, lost: new Set(lost) };
}

const votes = (sites: number, majority: boolean): ClusterPatch => ({
  preset: "redis-sentinel",
  monitors: { count: sites, quorum: majority ? 2 : 1, majority },
});

describe("failover decided by the sites, under random faults", () => {
  test("[E137][E138] majority voting elects at most one monitor per epoch despite lost disks, and epochs never decrease", () => {
    let elections = 0;
    // Most runs hold no election, so an unlucky range of seeds is extended.
    for (const seed of [...seeds, ...seeds.map((each) => each + seeds.length)]) {
      if (!seeds.includes(seed) && elections > 5) break;
      const { sites } = swarmPlan(seed, { preset: "keepalived-pair" }, features);
      const { events, report, lost } = swarm(seed, votes(Math.min(3, sites.length), true));
      for (const [epoch, leaders] of leadersOf(events)) {
        expect([...leaders], `seed ${seed}, epoch ${epoch}`).toHaveLength(1);
        elections += 1;
      }
      expectRisingEpochs(events, lost);
      expect(report.ledger.unaccounted, `seed ${seed}`).toBe(0);
    }
    expect(elections).toBeGreaterThan(5);
  });

  test("[C4] a site with a new disk joins although its first view was lost (seed 520027)", () => {
    expect(swarm(520027, votes(2, false)).isSettled).toBe(true);
  });

  test("[E141] a primary that wins a tie is adopted, although its promotion came late (seed 288397085)", () => {
    expect(swarm(288397085, votes(2, false)).isSettled).toBe(true);
  });

  test("[E133] without majority voting, and with peer failover, the ledger balances and replicas converge", () => {
    let ties = 0;
    for (const seed of seeds) {
      for (const cluster of [votes(2, false), { preset: "keepalived-pair" }]) {
        const { events, report, isSettled, lost } = swarm(seed, cluster);
        const primariesByEpoch = new Map<number, Set<string>>();
        for (const event of events) {
          if (event.kind !== "role" || event.role !== "primary") continue;
          primariesByEpoch.set(event.epoch, (primariesByEpoch.get(event.epoch) ?? new Set()).add(event.site));
        }
        ties += [...primariesByEpoch.values()].filter(({ size }) => size > 1).length;
        expectRisingEpochs(events, lost);
        const name = `seed ${seed} ${JSON.stringify(cluster)}`;
        expect(isSettled, name).toBe(true);
        const contents = Object.values(report.final).map(({ keys }) => keys);
        for (const keys of contents) expect(keys, name).toEqual(contents[0]);
        expect(report.ledger.unaccounted, name).toBe(0);
      }
    }
    expect(ties).toBeGreaterThan(0);
  });
});
