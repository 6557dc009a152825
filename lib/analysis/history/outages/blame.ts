/** Which fault interrupted a client's writes. */

import type { ReportOp } from "../../../protocol/report";
import type { Condition } from "../cluster/conditions";
import { areSevered, hasStalledDisk, onsetOf, stopOf } from "../cluster/conditions";
import type { Fault } from "../cluster/faults";
import type { ClusterHistory } from "../cluster/history";
import { countsAsFailover } from "../cluster/primaries";

/** The point at which a session's writes began to fail or stall: its last success and the next write. */
export type Interruption = { readonly before: ReportOp; readonly first: ReportOp };

/**
 * A write can fail seconds after its cause, when a lease or a timeout expires. So a fault on the write's path, or one
 * that cost its server the primary role, is preferred to one that merely came last.
 */
export function causeOfFailure(
  failure: Interruption,
  history: ClusterHistory,
  faults: readonly Fault[],
): Fault | undefined {
  const failovers = history.changes().filter(countsAsFailover);
  const { before, first } = failure;
  // A planned switchover since the client's last write has moved it to the new primary.
  const switchover = history
    .views()
    .findLast(
      ({ primary, epoch, atMs }) =>
        primary !== null &&
        epoch > before.epoch &&
        atMs <= first.callMs &&
        !failovers.some((each) => each.epoch > before.epoch && each.epoch <= epoch),
    );
  const server = switchover?.primary ?? before.servedBy ?? "";
  const client = first.site === "route" ? "edge" : first.site;
  const dueMs = first.callMs + (before.retMs ?? before.callMs) - before.callMs;
  const inForce = (holds: (now: Condition) => boolean) =>
    onsetOf(history.conditions(), holds, before.callMs, dueMs);
  const deposal = failovers.find(({ from, epoch }) => from === server && epoch > before.epoch)?.cause;
  return (
    inForce((now) => [server, client].some((site) => stopOf(now, site)) || areSevered(now, client, server)) ??
    (deposal && deposal.atMs <= dueMs ? deposal : undefined) ??
    (first.error === "NO_LEASE" ? inForce((now) => areSevered(now, server, "coordinator")) : undefined) ??
    inForce((now) => hasStalledDisk(now, server)) ??
    faultDuring(failure, history, faults) ??
    (isInPlannedPause(first, history) ? undefined : faults.findLast(({ atMs }) => atMs <= first.callMs))
  );
}

/** The first fault since the last write that was served, unless an operator caused the interruption. */
export function faultDuring(
  { before, first }: Interruption,
  history: ClusterHistory,
  faults: readonly Fault[],
) {
  if (isInPlannedPause(first, history)) return undefined;
  return faults.find(({ atMs }) => atMs > before.callMs && atMs <= (first.retMs ?? first.callMs));
}

/** True for a request during a switchover or a change of settings, from the drain until the new primary serves. */
function isInPlannedPause({ callMs, retMs }: ReportOp, history: ClusterHistory): boolean {
  return history.views().some(({ phase, atMs }, i, views) => {
    if (phase !== "draining" || atMs > (retMs ?? callMs)) return false;
    const next = views[i + 1];
    const promotion = history.promotions().find(({ epoch }) => epoch === next?.epoch);
    return callMs <= Math.max(next?.atMs ?? Infinity, promotion?.atMs ?? 0);
  });
}
