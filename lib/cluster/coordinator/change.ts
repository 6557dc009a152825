import { unreachable } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import { isDecidedBySites } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { whyAlwaysRefused } from "../../protocol/refusals";
import { finishConfigure, startOver, whyInterrupted } from "./configure";
import { isPositionPollOver, vacate, whyTenureEnded } from "./decider";
import { beginDrain, busy, drainTimeoutMs, isQuiet, isSettled, keepsAuthority } from "./drain";
import { describeObstacle, whyIneligible, whyLossy } from "./eligible";
import { beginEmptyGeneration } from "./generation";
import { isLastResort } from "./impasse";
import { isAppointed } from "./kind";
import { isLeaseOver } from "./lease";
import { type Change, hasAppliedView, isUnused, memberOf, type PodState, type Turn } from "./pod";
import { finishRecovery } from "./recovery";
import { issueView, note } from "./view";

/** Starts erasing every site's data. Returns the reason for refusal, or null. */
export function reset(turn: Turn, cluster: Cluster | undefined): string | null {
  const { pod } = turn;
  if (pod.change !== null) return busy;
  if (!isUnused(pod))
    beginDrain(turn, { kind: "reset", cluster }, "Writes are paused while the cluster is reset.");
  else if (cluster !== undefined) startOver(turn, cluster, "The cluster was reset.");
  return null;
}

/** Promotes a site, by switchover if the current primary is alive. Returns the reason for refusal, or null. */
export function promote(turn: Turn, to: SiteId): string | null {
  const { pod } = turn;
  const { view } = pod;
  const city = cityOf(to);
  const refusal = pod.change !== null ? busy : whyAlwaysRefused("promote", view.cluster);
  if (refusal !== null) return refusal;
  const obstacle = isLastResort(pod, memberOf(pod, to)) ? null : whyIneligible(pod, memberOf(pod, to));
  // A sole server restarts by itself, so a script that promotes it has only come second.
  if (view.primary === to && obstacle === null)
    return view.members.length === 1 ? null : `${city} is already the primary.`;
  if (obstacle === "lacking") return `${city} cannot be promoted. ${whyLossy(pod)}`;
  if (obstacle !== null) return describeObstacle(to, obstacle);
  if (view.primary !== null && memberOf(pod, view.primary).status === "alive") {
    const reason = `Switching over to ${city}. Writes are paused until it catches up.`;
    switchOver(turn, to, { reason, promotionReason: byOperator(to) });
    return null;
  }
  pod.requestedPrimary = { site: to, orderly: false, promotionReason: byOperator(to) };
  if (view.primary !== null)
    vacate(turn, `${cityOf(view.primary)} is not responding, so the operator is promoting ${city}.`);
  return null;
}

/** Like `promote`, but only by switchover. Returns the reason for refusal, or null. */
export function failback(turn: Turn, to: SiteId): string | null {
  const { primary, cluster } = turn.pod.view;
  const isLed = primary !== null && memberOf(turn.pod, primary).status === "alive";
  if (isLed) return promote(turn, to);
  return (
    whyAlwaysRefused("failback", cluster) ??
    `Failback needs a running primary. You can promote ${cityOf(to)} instead, but writes may be lost.`
  );
}

/** Asks a site to rejoin as a replica. Returns the reason for refusal, or null. */
export function rejoin({ pod, outputs }: Turn, site: SiteId): string | null {
  const { view } = pod;
  const city = cityOf(site);
  const refusal = whyAlwaysRefused("rejoin", view.cluster);
  if (refusal !== null) return refusal;
  if (view.primary === site) return `${city} is the primary, so it cannot rejoin as a replica.`;
  if (!view.members.includes(site)) return `${city} is a spare and holds no data.`;
  if (!memberOf(pod, site).connected) return `${city} is unreachable.`;
  outputs.push({ type: "send", to: site, message: { type: "rejoin", viewNumber: view.number } });
  return null;
}

/** Begins an orderly handover: drain, let `to` catch up, let the primary step down. */
export function switchOver(
  turn: Turn,
  to: SiteId,
  { reason, promotionReason }: { readonly reason: string; readonly promotionReason: string },
): void {
  beginDrain(turn, { kind: "switchover", to, promotionReason }, reason);
}

function byOperator(to: SiteId): string {
  return `The operator made ${cityOf(to)} the primary.`;
}

/** Advances the pending change. Returns true while it blocks all other decisions. */
export function advanceChange(turn: Turn): boolean {
  const { pod, now } = turn;
  const { change } = pod;
  if (change === null) return false;
  const { plan } = change;
  const interrupted = plan.kind === "switchover" ? whyTenureEnded(pod, now) : whyInterrupted(turn, plan);
  if (interrupted !== null) {
    pod.change = null;
    if (plan.kind === "configure") note(turn, `The change was cancelled. ${interrupted}`);
    return false;
  }
  const settled = isSettled(pod, change);
  const isDue = settled || now - change.sinceMono >= drainTimeoutMs(pod, change);
  if (!isDue) return true;
  const mayStillWrite = !isQuiet(pod, change, now);
  if (mayStillWrite && waitsForLease(pod, plan)) return true;
  // A reset keeps no data, so it need not wait: a late primary erases its own when the view arrives.
  // Nor need a recovery, which has given up the absent sites.
  if (mayStillWrite && plan.kind !== "reset" && plan.kind !== "recover") {
    pod.change = null;
    const who = pod.view.primary === null ? "The primary" : cityOf(pod.view.primary);
    issueView(
      turn,
      { phase: "serving" },
      `The change was cancelled. ${who} did not pause its writes in time.`,
    );
    return false;
  }
  if (mayHoldOldLease(pod, plan, now)) return true;
  const unpaused = unpausedPrimaryOf(pod, change);
  // The silent primary acknowledged writes until its lease ended. The positions that the others report, now that they
  // no longer follow it, show which of those writes they hold.
  if (unpaused !== null) {
    const why = `${cityOf(unpaused)} did not pause its writes, and its lease has expired.`;
    vacate(turn, `${why} The replicas' logs are being compared.`, { phase: "draining" });
  }
  if (!isPositionPollOver(pod, now)) return true;
  finish(turn, plan, settled);
  pod.change = null;
  return false;
}

/**
 * True while a lease from an earlier configuration may still be valid, although the current one grants none. Its
 * holder may still serve reads, so no primary is appointed until it expires.
 */
function mayHoldOldLease(pod: PodState, plan: Change["plan"], now: number): boolean {
  if (plan.kind !== "configure" || isAppointed(pod.view.cluster)) return false;
  return isAppointed(plan.cluster) && !isLeaseOver(pod, now);
}

/** The appointed primary, if it has not reported that it paused its writes; else null. */
function unpausedPrimaryOf({ view, sites }: PodState, { plan, viewNumber }: Change): SiteId | null {
  if (plan.kind !== "configure" || view.primary === null || isDecidedBySites(view.cluster)) return null;
  const member = sites.get(view.primary);
  return member === undefined || hasAppliedView(member, viewNumber) ? null : view.primary;
}

function finish(turn: Turn, plan: Change["plan"], settled: boolean): void {
  switch (plan.kind) {
    case "configure":
      finishConfigure(turn, plan, settled);
      return;
    case "reset":
      beginEmptyGeneration(turn, plan.cluster);
      return;
    case "recover":
      finishRecovery(turn, settled);
      return;
    case "switchover":
      handOver(turn, plan, settled);
      return;
    default:
      unreachable(plan);
  }
}

/**
 * True where an expired lease proves that writes have paused. A primary that the sites elected holds no lease, and
 * one that stays primary through the change has to report the pause itself.
 */
function waitsForLease(pod: PodState, plan: Change["plan"]): boolean {
  return !isDecidedBySites(pod.view.cluster) && !keepsAuthority(pod, plan);
}

function handOver(
  turn: Turn,
  { to, promotionReason }: Extract<Change["plan"], { kind: "switchover" }>,
  settled: boolean,
): void {
  const { pod } = turn;
  const former = pod.view.primary === null ? "the primary" : cityOf(pod.view.primary);
  if (!settled) {
    issueView(
      turn,
      { phase: "serving" },
      `${cityOf(to)} did not catch up in time, so ${former} stays primary.`,
    );
    return;
  }
  pod.requestedPrimary = { site: to, orderly: true, promotionReason };
  vacate(turn, `${cityOf(to)} has caught up, so ${former} stepped down.`);
}
