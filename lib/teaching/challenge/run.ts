import type { EngineSnapshot } from "../../cluster/engine/types";
import { isRead } from "../../cluster/trace/outcomes";
import { AssertionError } from "../../kernel/assert";
import type { FaultState } from "../../protocol/faults";
import type { ReportOp } from "../../protocol/report";
import { type Plan, planOf } from "../../simulator/scenario/plan";
import { type Run, runPlan } from "../../simulator/sim/run";
import type { World } from "../../simulator/sim/world";
import { type Attempt, moveAtMs, scenarioOf } from "./attempt";

/** The cluster at one instant. */
export type Checkpoint = {
  readonly atMs: number;
  readonly faults: FaultState;
  /** The sites that are up. */
  readonly sites: readonly EngineSnapshot[];
};

/** A simulated attempt, after its faults were repaired and the cluster settled. */
export type AttemptRun = Pick<Run, "report" | "events" | "measured"> & {
  readonly attempt: Attempt;
  readonly won: boolean;
  readonly plan: Plan;
  /** Taken just before each move, at the end of the last turn, and just before the repair. */
  readonly checkpoints: readonly Checkpoint[];
  /** The operations that were played as moves. */
  readonly requests: readonly ReportOp[];
  readonly backgroundWrites: readonly ReportOp[];
};

export function planOfAttempt(attempt: Attempt): Plan {
  const read = planOf(scenarioOf(attempt));
  if (!read.ok)
    throw new AssertionError(`${attempt.challenge.id}: ${read.error.path}: ${read.error.expected}`);
  return read.value;
}

export function runAttempt(attempt: Attempt): AttemptRun {
  const { challenge, moves } = attempt;
  const plan = planOfAttempt(attempt);
  const checks = challenge.goal.flatMap((goal) => ("check" in goal ? [goal.check] : []));
  const pausesMs = Array.from({ length: moves.length + 1 }, (_, i) => moveAtMs(challenge, i));
  const checkpoints: Checkpoint[] = [];
  const { report, events, measured } = runPlan(plan, { detail: "outline", checks }, (world) => {
    // These are scheduled before the timeline, so each precedes the move at the same instant.
    for (const atMs of [...pausesMs, plan.durationMs])
      world.schedule.after(atMs, () => checkpoints.push(checkpointOf(world)));
  });
  const isBackground = (op: ReportOp) => plan.traffic.some(({ session }) => session === op.session);
  return {
    measured,
    attempt,
    won: report.expect.every(({ ok }) => ok),
    plan,
    report,
    events,
    checkpoints,
    requests: report.ops.filter((op) => !isBackground(op) && op.callMs >= moveAtMs(challenge, 0)),
    backgroundWrites: report.ops.filter((op) => isBackground(op) && !isRead(op.f)),
  };
}

function checkpointOf({ schedule, faults, hosts }: World): Checkpoint {
  const sites = hosts.filter((host) => host.isUp()).map((host) => host.snapshot());
  return { atMs: schedule.nowMs(), faults: faults(), sites };
}

/** True if the client had an answer, or had given up, before `atMs`. */
export function endedBefore({ retMs }: ReportOp, atMs: number): boolean {
  return retMs !== null && retMs < atMs;
}

export function isAcknowledged({ status }: ReportOp): boolean {
  return status === "ok";
}
