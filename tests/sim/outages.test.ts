import { expect, test } from "vitest";
import { planOf } from "../../lib/simulator/scenario/plan";
import { type Run, runPlan } from "../../lib/simulator/sim/run";
import { outages } from "../../lib/teaching/lesson/outages/all";
import type { Outage } from "../../lib/teaching/lesson/outages/outage";
import { stripe2019 } from "../../lib/teaching/lesson/outages/stripe-2019";
import { sampleSize, seedRange } from "../support/seeds";

const seeds = seedRange(sampleSize(100));

/** Runs only the checks that the scenario's expectations need. */
function runWithSeed(scenario: Outage["incident"], seed: number) {
  const plan = planOf({ ...scenario, seed });
  if (!plan.ok) throw new Error(`${scenario.name}: ${plan.error.path}: ${plan.error.expected}`);
  const checks = plan.value.expect.flatMap((each) => ("check" in each ? [each.check] : []));
  return runPlan(plan.value, { detail: "outline", checks });
}

/** Time spent in terms that several candidates contested and none won, until the next term began. */
function splitVoteMs({ events }: Run): number {
  const roles = events.filter((event) => event.kind === "role");
  const candidacies = roles.filter(({ role }) => role === "candidate");
  let totalMs = 0;
  for (const term of new Set(candidacies.map(({ epoch }) => epoch))) {
    const [first, rival] = candidacies.filter(({ epoch }) => epoch === term);
    const next = roles.find(({ epoch }) => epoch > term);
    const isWon = roles.some(({ role, epoch }) => role === "primary" && epoch === term);
    if (first && rival && next && !isWon) totalMs += next.atMs - first.atMs;
  }
  return totalMs;
}

/** Chance can split any election, so a limit on downtime applies to the rest of the outage. */
function unmetExpectations(run: Run) {
  return run.report.expect.filter(({ ok, expectation }) => {
    if (ok || !("metric" in expectation) || expectation.metric !== "downMs") return !ok;
    const { downMs } = run.report.metrics;
    const atMost = Number(expectation.atMost ?? Infinity);
    return downMs <= atMost || downMs - splitVoteMs(run) > atMost;
  });
}

test("a split vote prolongs the outage that Stripe's fix leaves (seed 184457628)", () => {
  const run = runWithSeed(stripe2019.remedy.scenario, 184457628);
  expect(run.report.expect.filter(({ ok }) => !ok)).toHaveLength(1);
  expect(splitVoteMs(run)).toBeCloseTo(4_400, -2);
  expect(unmetExpectations(run)).toEqual([]);
});

test.each(outages.map((outage) => [outage.id, outage] as const))(
  `%s: the incident reproduces and the fix prevents it, with ${seeds.length} seeds`,
  (_, { incident, remedy, measured }) => {
    for (const seed of seeds) {
      const [original, remedied] = [runWithSeed(incident, seed), runWithSeed(remedy.scenario, seed)];
      for (const run of [original, remedied]) {
        expect(run.report.expect.length).toBeGreaterThan(0);
        expect(unmetExpectations(run), `seed ${seed}`).toEqual([]);
        expect(run.report.ledger.unaccounted).toBe(0);
      }
      // The summaries of the two runs must differ.
      expect(measured(remedied.report), `seed ${seed}`).not.toBe(measured(original.report));
    }
  },
);
