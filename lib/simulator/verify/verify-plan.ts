import type { Plan } from "../scenario/plan";
import type { SimOptions } from "../sim/pod";
import { type Run, runPlan } from "../sim/run";
import type { World } from "../sim/world";
import { watchDisks } from "./ground-truth/disks";
import { type GroundTruth, judgeGroundTruth } from "./ground-truth/judge";
import { settleWithLastWrite } from "./ground-truth/last-write";
import { isCheck, isGroundTruth, type Property, type Violation, violationsOf } from "./invariants";

/** A completed run and its violations. */
export type VerifiedPlan = {
  readonly plan: Plan;
  readonly run: Run;
  readonly violations: readonly Violation[];
};

/** If a property needs the ground truth, the disks are watched and the run ends with a last write. */
export function verifyPlan(
  plan: Plan,
  properties: readonly Property[],
  options?: SimOptions,
  setup?: (world: World) => void,
): VerifiedPlan {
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
