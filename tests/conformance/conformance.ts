import {
  type ConformanceOutcome,
  expectedLabOutcome,
  type MeasuredRun,
  type PlannedSystem,
} from "../../lib/simulator/scenario/measured/measured";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";
import { conformanceOutcomeOf, differingFields } from "./outcome";
import { scheduleOf, timeoutMs } from "./schedule";

/** A preset's simulated outcome compared with the real system's under the same fault schedule. */
export type Conformance = {
  readonly inLab: ConformanceOutcome;
  /** Fields that differ from the real outcome. */
  readonly differs: readonly (keyof ConformanceOutcome)[];
  /** Fields that contradict the recorded deviations: a new difference, or one that has been fixed. */
  readonly unexplained: readonly (keyof ConformanceOutcome)[];
};

export function conformanceOf(system: PlannedSystem, run: MeasuredRun): Conformance {
  const plan = planOf(scheduleOf(system, run));
  if (!plan.ok) throw new Error(`${system.preset}: ${plan.error.path}: ${plan.error.expected}`);
  const inLab = conformanceOutcomeOf(runPlan(plan.value, { checks: [] }).report, run, timeoutMs);
  const differs = differingFields(inLab, run.real);
  // A recorded difference may fall within the tolerance of a new measurement, so only unrecorded ones count here. A
  // fixed difference shows up as a mismatch with the expected lab outcome.
  const unrecorded = differs.filter((name) => run.differs?.[name] === undefined);
  return {
    inLab,
    differs,
    unexplained: [...new Set([...unrecorded, ...differingFields(inLab, expectedLabOutcome(run))])],
  };
}
