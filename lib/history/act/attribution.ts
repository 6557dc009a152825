/** Tells the effects of an act's planned faults from those of accidents, such as a phone that falls asleep. */

import type { SiteId } from "../../protocol/ids";
import type { TimedFailover } from "../../protocol/lab/lesson";
import { type Absence, heartbeatGapMs } from "../outages/absences";
import type { ActFailovers, ObservedFailover } from "./failover-time";
import type { Period } from "./load";

/** What an act did, on its pod's clock. */
export type ActPlan = {
  /** Each step of its script, from the request until it was complete. */
  readonly steps: readonly (Period & { readonly do: string; readonly sites: readonly SiteId[] })[];
  /** From its last step to its result. */
  readonly watched: Period;
  /** The sites that cannot be reached now, or could not be when the pod closed. */
  readonly missing: readonly SiteId[];
};

export type Attribution = {
  readonly failover: TimedFailover | null;
  readonly unplannedFailovers: TimedFailover[];
  /** False for an outage that an accident explains. */
  readonly isPlanned: (outage: Period) => boolean;
  readonly hadAccident: boolean;
  readonly awayAtEnd: readonly SiteId[];
};

/** Without a plan, every fault counts as planned. */
export function attribute(
  plan: ActPlan | undefined,
  absences: readonly Absence[],
  { timed: failovers, spontaneous }: ActFailovers,
): Attribution {
  const { steps = [], watched } = plan ?? {};
  const endMs = watched?.toMs ?? Number.POSITIVE_INFINITY;
  const faults = steps.filter((step) => ["crash", "isolate", "pause"].includes(step.do));
  const wasAsked = (site: SiteId, atMs: number) =>
    plan === undefined || faults.some((step) => step.sites.includes(site) && isAround(step, atMs));
  const accidents = absences.filter(({ site, fromMs }) => !wasAsked(site, fromMs));
  const isAsked = ({ from, atMs, tookMs }: ObservedFailover) => wasAsked(from, atMs - tookMs);
  // In an act that fails no site itself, the teacher may.
  const failover = failovers.find((each) => isAsked(each) || (faults.length === 0 && !each.isPhysical));
  const followsPartition = ({ atMs }: ObservedFailover) =>
    steps.some((step) => step.do === "partition" && step.fromMs <= atMs);
  return {
    failover: failover === undefined ? null : timed(failover),
    unplannedFailovers: [...failovers, ...spontaneous]
      .filter((each) => (each.isPhysical || (faults.length > 0 && !followsPartition(each))) && !isAsked(each))
      .sort((a, b) => a.atMs - b.atMs)
      .map(timed),
    isPlanned: (outage) =>
      steps.some(({ toMs }) => isAround(outage, toMs)) ||
      !accidents.some(({ fromMs }) => isAround(outage, fromMs) || outage.toMs < (steps[0]?.fromMs ?? 0)),
    hadAccident: accidents.some(({ fromMs }) => fromMs < endMs),
    awayAtEnd: plan === undefined ? [] : awayAtEnd(plan, absences),
  };
}

/** The missing sites that left too early to take part in the act's final merge. */
export function awayAtEnd({ missing, watched }: ActPlan, absences: readonly Absence[]): readonly SiteId[] {
  return missing.filter(
    (site) => (absences.findLast((each) => each.site === site)?.fromMs ?? 0) <= watched.toMs,
  );
}

function isAround({ fromMs, toMs }: Period, atMs: number): boolean {
  return atMs >= fromMs - heartbeatGapMs && atMs <= toMs + heartbeatGapMs;
}

function timed({ from, to, tookMs, timedOut }: ObservedFailover): TimedFailover {
  return { from, to, tookMs, timedOut };
}
