import { hasNoLog, isDecidedBySites } from "../../protocol/deciders";
import { isFullMember } from "./disks";
import { compareLogs } from "./eligible";
import { keepsGeneration } from "./kind";
import { isLeaseOver } from "./lease";
import {
  type Change,
  hasAppliedView,
  type Member,
  memberOf,
  type PodState,
  type Turn,
  viewMembers,
} from "./pod";
import { issueView } from "./view";

/** Maximum write pause while waiting for the sites to converge. */
const drainMs = 3000;

export const busy = "Another change is under way; try again in a moment.";

/** Pauses the writes for an orderly change. */
export function beginDrain(turn: Turn, plan: Change["plan"], reason: string): void {
  const { pod, now } = turn;
  issueView(turn, { phase: "draining" }, reason);
  pod.change = { plan, sinceMono: now, viewNumber: pod.view.number };
}

/** True for a configuration change that keeps the same decider and data generation. */
export function keepsAuthority({ view }: PodState, plan: Change["plan"]): boolean {
  return plan.kind === "configure" && keepsGeneration(view.cluster, plan.cluster);
}

/**
 * How long an orderly change waits for agreement. One that moves no data only waits for the primary, which answers
 * within two heartbeats.
 */
export function drainTimeoutMs(pod: PodState, { plan }: Change): number {
  const { heartbeatMs } = pod.view.cluster.detector;
  return keepsAuthority(pod, plan) ? Math.min(drainMs, 2 * heartbeatMs) : drainMs;
}

/**
 * True once every site concerned has paused and holds the same data. Where no data moves, the primary must have
 * paused and answered all its writes.
 */
export function isSettled(pod: PodState, { plan, viewNumber }: Change): boolean {
  const primary = pod.view.primary === null ? null : memberOf(pod, pod.view.primary);
  if (keepsAuthority(pod, plan) && primary !== null)
    return hasAppliedView(primary, viewNumber) && hasAnsweredAll(pod, primary);
  const concerned =
    plan.kind === "switchover"
      ? viewMembers(pod).filter(({ site }) => site === plan.to || site === pod.view.primary)
      : viewMembers(pod).filter(isAwaited);
  if (!concerned.every((member) => hasAppliedView(member, viewNumber))) return false;
  if (plan.kind === "reset" || plan.kind === "recover" || keepsAuthority(pod, plan)) return true;
  if (hasNoLog(pod.view.cluster)) {
    return (
      new Set(concerned.filter(({ site }) => isFullMember(pod, site)).map(({ report }) => report?.seenDigest))
        .size <= 1
    );
  }
  // A write that is in the log but not yet acknowledged would end as `unknown`, although it survives.
  if (primary !== null && !hasAnsweredAll(pod, primary)) return false;
  const [first] = primary === null ? concerned : [primary];
  return concerned.every((member) => first === undefined || compareLogs(member, first) === 0);
}

/** Connected suspects are awaited too: a busy page is enough to delay a heartbeat. */
export function isAwaited({ status, connected }: Member): boolean {
  return status === "alive" || (status === "suspect" && connected);
}

/**
 * A primary applies exactly the writes that it has acknowledged, so it has answered all once its whole log is
 * applied. Under Raft a later leader can still answer.
 */
function hasAnsweredAll({ view }: PodState, { report }: Member): boolean {
  return view.cluster.mode === "consensus" || (report !== null && report.appliedLsn >= report.position.lsn);
}

/** True once no site can acknowledge a write under the view before the pause. */
export function isQuiet(pod: PodState, { plan, viewNumber }: Change, now: number): boolean {
  const { view, incumbent } = pod;
  if (isDecidedBySites(view.cluster))
    return view.primary === null || hasAppliedView(memberOf(pod, view.primary), viewNumber);
  // A primary that stays through the change must report the pause itself: lease expiry would end its tenure.
  if (!keepsAuthority(pod, plan) && isLeaseOver(pod, now)) return true;
  if (incumbent === null) return hasNoLog(view.cluster);
  const holder = memberOf(pod, incumbent.primary);
  return holder.incarnation === incumbent.incarnation && hasAppliedView(holder, viewNumber);
}
