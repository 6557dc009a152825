import { assert, describe, expect, test } from "vitest";
import { createSoloRun } from "@/lib/simulator/playback/solo";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";
import { briefs, findBrief } from "@/lib/teaching/challenge/design/briefs/all";
import { readDesign } from "@/lib/teaching/challenge/design/design";
import { judgeDesign } from "@/lib/teaching/challenge/design/judge";
import { markAnswer } from "@/lib/teaching/challenge/homework/mark";
import { sampleOf } from "../support/seeds";
// The designs and their expected verdicts are model-labelled from theory. `misses` was recorded from the judge.
import labelled from "./labelled-designs.json" with { type: "json" };

/** Set it to 5 after changing the judge or a brief. */
const seeds = Array.from({ length: Number(process.env.FAULTLINE_DESIGN_SEEDS ?? 1) }, (_, i) => i + 1);

function judge(id: string, value: unknown, seed = 1) {
  const brief = findBrief(id);
  assert(brief);
  const design = readDesign(brief, value);
  assert(design.ok);
  return judgeDesign(brief, design.value, { seed });
}

test.each(sampleOf(labelled, 3))(
  "$brief: $name is judged $expected",
  ({ brief, design, expected, misses = [] }) => {
    for (const seed of seeds) {
      const { passed, results, counterexample } = judge(brief, design, seed);
      expect(passed ? "pass" : "fail", `seed ${seed}: ${counterexample?.headline}`).toBe(expected);
      const failed = results.filter(({ status }) => status === "failed").map(({ id }) => id);
      expect(failed.length > 0).toBe(!passed);
      // The search stops at its first counterexample, which may differ with another seed.
      if (seed === 1) expect(failed).toEqual(misses);
      expect(passed ? [undefined] : [2, 3]).toContain(counterexample?.steps.length);
      expect(JSON.stringify(counterexample?.steps) ?? "").not.toMatch(/null|undefined|NaN/);
    }
  },
);

describe.each(briefs)("$id", ({ id, start, solutions }) => {
  test("the starting design fails", () => {
    expect(judge(id, start).passed).toBe(false);
  });

  test("its solutions, in two replication modes, are among the designs that pass", () => {
    expect(new Set(solutions.map(({ cluster }) => cluster.mode)).size).toBeGreaterThan(1);
    const passing = labelled.filter(({ brief, expected }) => brief === id && expected === "pass");
    expect(passing.map(({ design }) => design)).toEqual(expect.arrayContaining(solutions));
  });
});

const designNamed = (name: string) => labelled.find((each) => each.name === name)?.design;

test("a counterexample loses as many payments in `sim` and in the sandbox as its story says", () => {
  const verdict = judge("payments", designNamed("semi-sync"));
  expect(judge("payments", designNamed("semi-sync"))).toEqual(verdict);
  assert(verdict.counterexample);
  const { scenario, headline } = verdict.counterexample;
  const plan = planOf(scenario);
  assert(plan.ok);
  const { lostWrites } = runPlan(plan.value, { checks: [] }).report.metrics;
  expect(headline).toBe(`This attack loses ${lostWrites} payments.`);
  expect(createSoloRun(scenario, scenario.durationMs + 10_000).result().writes.lost).toBe(lostWrites);
});

test("a slow recovery is confirmed with another seed even if the run also loses orders", () => {
  // The run without faults, the first attack and its repetition.
  expect(judge("disaster-recovery", designNamed("cold-standby"))).toMatchObject({
    attacksSurvived: 0,
    runs: 3,
  });
});

test("a cart that rejects writes says that nobody resolves its siblings", () => {
  const { counterexample } = judge("shopping-cart", designNamed("unresolved-siblings"));
  expect(counterexample?.steps[1]?.detail).toContain("nobody resolves them");
});

test.each([true, false])(
  "read replicas behind load balancers pass only if reads are spread: %s",
  (spreadsReads) => {
    const route = { proxyCheckMs: 200, fall: 2, rise: 1, balancers: 2, spreadsReads };
    const design = { sites: ["london", "frankfurt", "dublin"], cluster: { mode: "active-passive", route } };
    expect(judge("read-heavy", design).passed).toBe(spreadsReads);
  },
);

test("the review says when a design has passed only the earlier judge", async () => {
  const design = designNamed("sync-local-reads-reference");
  assert(design);
  expect(await markAnswer({ kind: "design", id: "payments", design, passedEarlier: true })).toMatchObject({
    outcome: "unsolved",
    remark: "passed the earlier judge",
  });
});
