import { AssertionError } from "../../../kernel/assert";
import type { Script } from "../../../simulator/playback/scripts";
import { planOf } from "../../../simulator/scenario/plan";
import { runPlan } from "../../../simulator/sim/run";
import { type Attack, attacksOn } from "./attacks";
import { measures, type Trial } from "./measures";
import { scenarioOf } from "./scenario";
import type { Brief, Design, Requirement } from "./schema";
import { type Story, tellStory } from "./story";

export type RequirementResult = {
  readonly id: string;
  readonly label: string;
  /** `unfinished`: the search stopped at another requirement's counterexample. */
  readonly status: "met" | "failed" | "unfinished";
  /** The worst value found, or null if no run measured it. */
  readonly measured: string | null;
};

export type Counterexample = Story & { readonly scenario: Script };

export type DesignVerdict = {
  readonly passed: boolean;
  /** Simulations run, including the one without faults. */
  readonly runs: number;
  readonly attacksSurvived: number;
  readonly results: readonly RequirementResult[];
  readonly counterexample: Counterexample | null;
};

export type SearchProgress = { readonly done: number; readonly total: number };

type JudgeOptions = { readonly seed?: number; readonly onProgress?: (progress: SearchProgress) => void };

/** Elections have no upper bound, so a slow recovery counts only if one of this many other seeds repeats it. */
const confirmations = 2;

/**
 * Searches a brief's fault model for a run in which a design, accepted by `readDesign`, misses a requirement.
 * Deterministic. A pass is evidence, not proof.
 */
export function judgeDesign(
  brief: Brief,
  design: Design,
  { seed = 1, onProgress }: JudgeOptions = {},
): DesignVerdict {
  const worst = new Map<Requirement, number>();
  let runs = 0;

  function run(attack: Attack | null) {
    const scenario = scenarioOf(brief, design, attack?.seed ?? seed, attack);
    const plan = planOf(scenario);
    if (!plan.ok) throw new AssertionError(`${scenario.name}: ${plan.error.path}: ${plan.error.expected}`);
    const { report, isSettled } = runPlan(plan.value, { detail: "outline", checks: [] });
    runs += 1;
    return { scenario, attack, report, isSettled, durationMs: scenario.durationMs };
  }

  function isFluke({ measure, atMost }: Requirement, { attack }: Trial): boolean {
    if (measure !== "recoveryMs" || attack === null) return false;
    for (let n = 1; n <= confirmations; n += 1) {
      const again = run({ ...attack, seed: (attack.seed + n) >>> 0 });
      if ((measures[measure].of(again)?.value ?? 0) > atMost) return false;
    }
    return true;
  }

  /** Tells the story of the first requirement that the run misses. */
  function check(trial: ReturnType<typeof run>): Counterexample | null {
    let story: Story | null = null;
    for (const requirement of brief.requirements) {
      const ops = trial.report.ops.filter(({ home }) => home === (requirement.home ?? home));
      const reading = measures[requirement.measure].of({ ...trial, report: { ...trial.report, ops } });
      const isMiss = reading !== null && reading.value > requirement.atMost;
      if (reading === null || (isMiss && isFluke(requirement, trial))) continue;
      worst.set(requirement, Math.max(worst.get(requirement) ?? 0, reading.value));
      if (isMiss) story ??= tellStory(brief, requirement, trial, reading);
    }
    return story && { ...story, scenario: trial.scenario };
  }

  const healthy = run(null);
  const attacks = attacksOn(brief, design, healthy.report);
  let counterexample = check(healthy);
  let attacksSurvived = 0;
  for (const attack of attacks) {
    if (counterexample !== null) break;
    onProgress?.({ done: attacksSurvived, total: attacks.length });
    counterexample = check(run(attack));
    if (counterexample === null) attacksSurvived += 1;
  }
  const passed = counterexample === null;
  const results = brief.requirements.map((requirement): RequirementResult => {
    const { id, label, measure, atMost } = requirement;
    const value = worst.get(requirement);
    const isDecided = passed || measures[measure].isFaultFree;
    const status = (value ?? 0) > atMost ? "failed" : isDecided ? "met" : "unfinished";
    return { id, label, status, measured: value === undefined ? null : measures[measure].format(value) };
  });
  return { passed, runs, attacksSurvived, results, counterexample };
}
