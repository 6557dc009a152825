import { type Plan, planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import type { SimOptions } from "../../lib/simulator/sim/pod";
import type { World } from "../../lib/simulator/sim/world";
import type { Property } from "../../lib/simulator/verify/invariants";
import { type VerifiedPlan, verifyPlan } from "../../lib/simulator/verify/verify-plan";
import type { GuaranteeRow, Violable } from "./row";
import { type Swarm, swarmScenario } from "./swarm";

type VerifiedRun = VerifiedPlan & { readonly scenario: ScenarioInput };

/** Runs a scenario, recording only what the properties need, and checks them. */
export function verifyScenario(
  scenario: ScenarioInput,
  properties: readonly Property[],
  options?: SimOptions,
  setup?: (world: World) => void,
): VerifiedRun {
  return { scenario, ...verifyPlan(planFor(scenario), properties, options, setup) };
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
