/** Downtime that no report shows: a site could accept a write, but no client got one through. */

import { conditionAt, stalledMs, stopOf } from "../cluster/conditions";
import type { ClusterHistory } from "../cluster/history";
import { type Interval, intersectionOf } from "../interval";
import { type Gap, patienceMs, startOfGap, startOfOutage } from "./gaps";
import type { Stalls } from "./waits";

/** The parts of a gap in which every client that still writes was waiting. An ongoing one ends at infinity. */
export function unreportedOutagesIn(
  gap: Gap,
  history: ClusterHistory,
  stalls: Stalls,
  nowMs: number,
): readonly Interval[] {
  const whole = { fromMs: startOfGap(gap), toMs: gap.until?.atMs ?? Infinity };
  // The clients that have not tried for this long have stopped, and would take the same route.
  const misrouted = intersectionOf([whole], stalls.ofRoute).filter(
    ({ fromMs, toMs }) => Math.min(toMs, nowMs) - fromMs > patienceMs,
  );
  const certain = intersectionOf(
    [whole],
    [
      ...stalls.ofEverybody,
      ...(history.reports.readings.length === 0
        ? [...replacementsIn(history), ...stallsSpanning(whole, stalls)]
        : []),
    ],
  );
  return [...certain, ...misrouted].map(({ fromMs, toMs }) => ({
    fromMs: startOfOutage(gap, history.conditions(), whole.fromMs, fromMs),
    toMs,
  }));
}

/** A stall that began with the gap, and whose answer ended it. A city that was cut off has waited for longer. */
function stallsSpanning(gap: Interval, { byCity }: Stalls): readonly Interval[] {
  return byCity.filter(
    ({ fromMs, toMs }) => toMs === gap.toMs && toMs < Infinity && fromMs > gap.fromMs - stalledMs,
  );
}

/** An older trace has no reports, but shows how long a stopped primary went without a successor. */
function replacementsIn(history: ClusterHistory): readonly Interval[] {
  return history
    .changes()
    .flatMap(({ from, failedMs, decidedMs, promotedMs }) =>
      failedMs !== null && stopOf(conditionAt(history.conditions(), failedMs), from) !== null
        ? { fromMs: failedMs, toMs: promotedMs ?? decidedMs }
        : [],
    );
}
