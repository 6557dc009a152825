import { type Swarm, swarmScenario } from "../../../tests/swarm/swarm";
import { type Plan, planOf } from "../scenario/plan";
import type { ScenarioInput } from "../scenario/schema";
import type { SimOptions } from "../sim/pod";
import { type Run, runPlan } from "../sim/run";
import type { World } from "../sim/world";
import { watchDisks } from "./ground-truth/disks";
import { type GroundTruth, judgeGroundTruth } from "./ground-truth/judge";
import { settleWithLastWrite } from "./ground-truth/last-write";
import {
  type GuaranteeRow,
  isCheck,
  isGroundTruth,
  type Property,
  type Violable,
  type Violation,
  violationsOf,
} from "./invariants";

/** A completed run and its violations. */
type VerifiedRun = {
  readonly scenario: ScenarioInput;
  readonly plan: Plan;
  readonly run: Run;
  readonly violations: readonly Violation[];
};

/** Runs a scenario, recording only what the properties need, and checks them. */
export function verifyScenario(
  scenario: ScenarioInput,
  properties: readonly Property[],
  options?: SimOptions,
  setup?: (world: World) => void,
): VerifiedRun {
  return { scenario, ...verifyPlan(planFor(scenario), properties, options, setup) };
}

/** If a property needs the ground truth, the disks are watched and the run ends with a last write. */
export function verifyPlan(
  plan: Plan,
  properties: readonly Property[],
  options?: SimOptions,
  setup?: (world: World) => void,
): Omit<VerifiedRun, "scenario"> {
  const checks = properties.filter(isCheck);
  const digests = properties.includes("strong-convergence");
  const needsTruth = properties.some(isGroundTruth);
  const ending = needsTruth ? { finish: settleWithLastWrite } : {};
  let judge = (): GroundTruth | null => null;
  const run = runPlan(plan, { detail: "outline", checks, digests, ...ending, ...options }, (world) => {
    setup?.(world);
    if (!needsTruth) return;
    const disks = watchDisks(world);
    judge = () => judgeGroundTruth(plan, world, disks);
  });
  // The state machines' own invariants ("rules") are checked for every cluster type.
  return { plan, run, violations: violationsOf(run, ["rules", ...properties], judge()) };
}

/** Runs and checks one seed of a swarm. */
export function verifySeed(
  swarm: Swarm,
  seed: number,
  properties: readonly Property[],
  options?: SimOptions,
): VerifiedRun {
  return verifyScenario(swarmScenario(swarm, seed), properties, options);
}

/** A row's swarm with the overrides for an expected violation. */
export function violableSwarm(
  { swarm }: GuaranteeRow,
  { cluster, faults }: Pick<Violable, "cluster" | "faults">,
): Swarm {
  return { ...swarm, cluster: { ...swarm.cluster, ...cluster }, faults: faults ?? swarm.faults };
}

function planFor(scenario: ScenarioInput): Plan {
  const plan = planOf(scenario);
  if (plan.ok) return plan.value;
  throw new Error(`${scenario.name}: ${plan.error.path}: ${plan.error.expected}`);
}
