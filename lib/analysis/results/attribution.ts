/** Tells the effects of an act's planned faults from those of accidents, such as a phone that falls asleep. */

import type { SiteId } from "../../protocol/ids";
import { type Failover, notMeasured } from "../../protocol/lab/result/parts";
import { heartbeatGapMs } from "../history/cluster/absences";
import type { ExplainedChange } from "../history/cluster/causes";
import type { ClusterHistory } from "../history/cluster/history";
import type { Absence } from "../history/cluster/physical-faults";
import type { Interval } from "../history/interval";

/** What an act did, on its pod's clock. */
export type ActPlan = {
  /** Each step of its script, from the request until it was complete. */
  readonly steps: readonly (Interval & { readonly do: string; readonly sites: readonly SiteId[] })[];
  /** From its last step to its result. */
  readonly watched: Interval;
  /** The sites that cannot be reached now, or could not be when the pod closed. */
  readonly missing: readonly SiteId[];
};

type TimedFailover = Pick<Failover, "from" | "to"> & { readonly tookMs: number };

export type Attribution = {
  /** The changes of primary that no accident explains. */
  readonly planned: readonly ExplainedChange[];
  /** The one that the act is about, and how long it took. */
  readonly subject: ExplainedChange | undefined;
  readonly failover: (Failover & TimedFailover) | null;
  readonly unplanned: readonly ExplainedChange[];
  /** False for an outage that an accident explains. */
  readonly isPlanned: (outage: Interval) => boolean;
  readonly hadAccident: boolean;
  readonly awayAtEnd: readonly SiteId[];
};

/** Without a plan, every fault counts as planned. */
export function attribute(
  plan: ActPlan | undefined,
  history: ClusterHistory,
  changes: readonly ExplainedChange[],
): Attribution {
  const { steps = [], watched } = plan ?? {};
  const endMs = watched?.toMs ?? Number.POSITIVE_INFINITY;
  const faults = steps.filter((step) => ["crash", "isolate", "pause"].includes(step.do));
  const wasAsked = (site: SiteId | null, atMs: number) =>
    plan === undefined ||
    faults.some((step) => step.sites.some((each) => each === site) && isAround(step, atMs));
  const accidents = [
    ...history.absences().filter(({ site, fromMs }) => !wasAsked(site, fromMs)),
    ...(plan === undefined ? [] : history.reports.serverOutages),
  ];

  function isUnplanned(change: ExplainedChange): boolean {
    const { kind, cause, from, failedMs, decidedMs, handover } = change;
    if (plan === undefined) return false;
    if (change.serverCause) return true;
    const isPhysical = cause?.cause === "accident" && !wasAsked(cause.site, cause.atMs);
    if (failedMs === null)
      return cause === null ? kind === "false" && (!handover || handover.cause === "silent") : isPhysical;
    // In an act that fails no site itself, the teacher may.
    const followsPartition = steps.some((step) => step.do === "partition" && step.fromMs <= decidedMs);
    return !wasAsked(from, failedMs) && (isPhysical || (faults.length > 0 && !followsPartition));
  }

  const planned = changes.filter((each) => !isUnplanned(each));
  const timed = (change: ExplainedChange) => timeFailover(change, changes, endMs);
  const subject = planned.find(
    (each) => timed(each) && (faults.length === 0 || wasAsked(each.from, each.failedMs ?? 0)),
  );
  const timing = subject && timed(subject);
  return {
    planned,
    subject,
    failover: timing ? { ...timing, trigger: triggerOf(subject, history) } : null,
    unplanned: changes.filter(isUnplanned),
    isPlanned: (outage) =>
      steps.some(({ toMs }) => isAround(outage, toMs)) ||
      !accidents.some(({ fromMs }) => isAround(outage, fromMs) || outage.toMs < (steps[0]?.fromMs ?? 0)),
    hadAccident: accidents.some(({ fromMs }) => fromMs < endMs),
    awayAtEnd: plan === undefined ? [] : awayAtEnd(plan, history.absences()),
  };
}

/** The missing sites that left too early to take part in the act's final merge. */
export function awayAtEnd({ missing, watched }: ActPlan, absences: readonly Absence[]): readonly SiteId[] {
  return missing.filter(
    (site) => (absences.findLast((each) => each.site === site)?.fromMs ?? 0) <= watched.toMs,
  );
}

function isAround({ fromMs, toMs }: Interval, atMs: number): boolean {
  return atMs >= fromMs - heartbeatGapMs && atMs <= toMs + heartbeatGapMs;
}

/** From the primary's failure until a successor took the role. Null if that cannot be timed by `endMs`. */
export function timeFailover(
  { from, failedMs, decidedMs, wasInterrupted, recovery }: ExplainedChange,
  changes: readonly ExplainedChange[],
  endMs = Infinity,
): TimedFailover | null {
  if (failedMs === null || wasInterrupted || recovery) return null;
  const next = changes.find((each) => each.decidedMs >= decidedMs && each.promotedMs !== null);
  if (next?.promotedMs == null || next.promotedMs > endMs || next.to === from) return null;
  return { from, to: next.to, tookMs: next.promotedMs - failedMs };
}

export function triggerOf(change: ExplainedChange, history: ClusterHistory): Failover["trigger"] {
  const { kind, serverCause, epoch, handover, verdict } = change;
  if (kind === "manual") return "operator";
  if (serverCause) return serverCause === "restart" ? "server-restart" : "lab-server";
  if (change.waitedForStore) return "storage";
  if (history.electionIn(epoch)) return "election";
  if (handover?.cause === "released") return "release";
  return verdict !== null || handover?.cause === "silent" ? "timeout" : notMeasured;
}
