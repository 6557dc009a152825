import { seconds } from "../protocol/format";
import { type AttemptRun, endedBefore, isAcknowledged } from "./run";

/** A measurement as it is shown, with a number to compare it by. Lower is better. */
export type Figure = { readonly value: number; readonly text: string };

/** The length of an outage that only the repair ended reflects the length of the run, so it is not shown. */
export const untilRepaired: Figure = { value: Number.POSITIVE_INFINITY, text: "until repaired" };

export function periodFigure(ms: number): Figure {
  return { value: ms, text: ms === 0 ? "none" : seconds(ms) };
}

/** The longest time in which no client could write. */
export function downtimeOf(run: AttemptRun): Figure {
  const { downMs } = run.report.metrics;
  return downMs > 0 && !writersAtRepair(run).includes("served") ? untilRepaired : periodFigure(downMs);
}

/** The longest time in which the clients of one site could not write. */
export function worstDowntimeOf(run: AttemptRun): Figure {
  const { worstMs } = run.report.metrics;
  const isOngoing = downtimeOf(run) === untilRepaired || writersAtRepair(run).includes("blocked");
  return worstMs > 0 && isOngoing ? untilRepaired : periodFigure(worstMs);
}

/** The state of each background writer over its last two intervals. A local client crashes with its site. */
function writersAtRepair({
  plan,
  backgroundWrites,
  checkpoints,
}: AttemptRun): readonly ("served" | "blocked" | "crashed")[] {
  return plan.traffic.flatMap(({ session, site, everyMs }) => {
    const writes = backgroundWrites.filter((op) => op.session === session);
    if (writes.length === 0) return [];
    if (site !== "route" && !checkpoints.at(-1)?.sites.some((up) => up.site === site)) return "crashed";
    const recent = writes.filter(
      (op) => endedBefore(op, plan.durationMs) && !endedBefore(op, plan.durationMs - 2 * everyMs),
    );
    return recent.some(isAcknowledged) ? "served" : "blocked";
  });
}
