import { AssertionError } from "../../kernel/assert";
import type { Report } from "../../protocol/report";
import { planOf } from "../../scenario/plan";
import { runPlan } from "../../sim/run";
import { measures, targetOf } from "./measures";
import type { Brief, Design } from "./schema";
import { type Trial, trialsOf } from "./trials";

export type RequirementResult = {
  readonly id: string;
  readonly label: string;
  readonly target: string;
  readonly measured: string;
  readonly isMet: boolean;
  /** The run with the worst value. */
  readonly trial: Trial;
};

export type DesignVerdict = { readonly passed: boolean; readonly results: readonly RequirementResult[] };

/** Runs the brief's faults on a design that `readDesign` has accepted. Deterministic. */
export function judgeDesign(brief: Brief, design: Design): DesignVerdict {
  const runs = trialsOf(brief, design).map((trial) => ({ trial, report: runTrial(trial) }));
  const results = brief.requirements.map((requirement) => {
    const { id, label, faults, atMost } = requirement;
    const measure = measures[requirement.measure];
    const { trial, value } = runs
      .filter(({ trial }) => faults.includes(trial.fault))
      .map(({ trial, report }) => ({ trial, value: measure.of(report, trial.scenario) }))
      .reduce((worst, run) => (run.value > worst.value ? run : worst));
    return {
      id,
      label,
      target: targetOf(requirement),
      measured: measure.format(value),
      isMet: value <= atMost,
      trial,
    };
  });
  return { passed: results.every(({ isMet }) => isMet), results };
}

function runTrial({ scenario }: Trial): Report {
  const plan = planOf(scenario);
  if (!plan.ok) throw new AssertionError(`${scenario.name}: ${plan.error.path}: ${plan.error.expected}`);
  return runPlan(plan.value, { detail: "outline", checks: [] }).report;
}
