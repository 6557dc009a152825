import { expect, test } from "vitest";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { presets } from "../../lib/cluster/presets/all";
import { cities } from "../../lib/cluster/presets/cities";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";

/** More cities than any preset's replication factor. */
const room = cities.slice(0, 6);
const sites = room.map(({ id }) => id);
const turnMs = 600;
const mixes = [{ put: 2, delete: 1 }, { patch: 3, delete: 1 }, { increment: 1 }];

function takeTurns(cluster: object, mix: object, seed: number) {
  const plan = planOf({
    name: "turns",
    seed,
    durationMs: 22_000,
    sites,
    cluster,
    network: { delayMs: 20 },
    traffic: sites.map((site, i) => ({
      session: `${site}.1`,
      site,
      mix,
      keys: ["k"],
      everyMs: sites.length * turnMs,
      fromMs: 3_000 + i * turnMs,
      toMs: 20_000,
    })),
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { events, report } = runPlan(plan.value, {
    detail: "outline",
    checks: ["convergence", "lost-update"],
  });
  const watch = createPodWatch(room);
  for (const event of events) watch.add(event);
  return { report, watch };
}

function expectNothingLost(cluster: object, mix: object, seed: number): void {
  const { report, watch } = takeTurns(cluster, mix, seed);
  const about = Object.keys(mix).join();
  expect(report.ledger.ackedWrites, about).toBeGreaterThan(3);
  expect([report.metrics.lostWrites, watch.figures().lostWrites], about).toEqual([0, 0]);
  expect(
    report.checks.filter(({ verdict }) => verdict === "violated"),
    about,
  ).toEqual([]);
}

const systems = presets.map(({ name }) => name);

test.each(systems)("%s loses nothing without faults or concurrency", (preset) => {
  for (const mix of mixes) expectNothingLost({ preset }, mix, 1);
});

test("a field removed by a blind delete of a later version is not counted as lost (seed 6)", () => {
  expectNothingLost({ preset: "cassandra-one" }, { patch: 3, delete: 1 }, 6);
});

test("a delete seen as an empty quorum read is not lost to the next patch (seed 35)", () => {
  const cluster = { mode: "quorum", merge: "lww", lww: { unit: "field" }, quorum: { n: 3, r: 1, w: 1 } };
  expectNothingLost(cluster, { patch: 3, delete: 1, get: 1 }, 35);
});

test("overlapping quorums have no stale reads, even with a tombstone among siblings", () => {
  const cluster = { mode: "quorum", merge: "siblings", quorum: { n: 3, r: 2, w: 2 } };
  for (const seed of [1, 2, 3, 4]) {
    const { report, watch } = takeTurns(cluster, { put: 2, delete: 1, get: 2 }, seed);
    const {
      requests: { reads, staleReads },
    } = watch.act(60_000).result;
    expect(reads).toBeGreaterThan(3);
    expect([report.metrics.staleReads, staleReads], `seed ${seed}`).toEqual([0, 0]);
  }
});

test("convergence has no evidence on a single server", () => {
  const { report } = takeTurns({ mode: "single" }, { put: 1 }, 1);
  expect(report.checks.find(({ check }) => check === "convergence")?.verdict).toBe("no-evidence");
});
