import { unreachable } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import { shippingBatchMs } from "../../protocol/deciders";
import { cityOf, describeLogPosition, seconds } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { origin } from "../../protocol/position";
import { founderTerm } from "../../protocol/primary-term";
import type { Handover } from "../../protocol/trace";
import type { View } from "../../protocol/view";
import { isPresent } from "./disks";
import {
  compareLogs,
  describeObstacle,
  eligible,
  furthestAhead,
  whyIneligible,
  whyNoCandidate,
} from "./eligible";
import { causeOfRemoval, handoverTo, oldBeatsTraced } from "./handover";
import { isLastResort } from "./impasse";
import { fence, isLeaseOver, whyFailsafe, whyStoreDown, whyTooEarly, whyUnproven } from "./lease";
import { hasAppliedView, isGone, type Member, memberOf, type PodState, type Turn, viewMembers } from "./pod";
import { noteSkipped, treeUnder, whyFlapping, whyNotApplied } from "./topology";
import type { Incumbent } from "./types";
import { issueView, note, noteOnce, waitingForFirst } from "./view";

/**
 * How long to collect log positions after a primary is removed. Sites answer a new view with a heartbeat, so this
 * normally takes one round trip; the limit covers silent sites.
 */
const positionPollMs = 100;

type Choice =
  | { readonly winner: Member; readonly reason: string }
  | { readonly winner: null; readonly reason: string };

/** Decides failover: removes a failed primary and promotes a successor once that is safe. Primary-replica only. */
export function decideFailover(turn: Turn): void {
  const { pod, now } = turn;
  if (pod.view.primary !== null) {
    const why = whyTenureEnded(pod, now);
    const isLeft = why === null && isGone(memberOf(pod, pod.view.primary));
    noteOnce(turn, "flapping", isLeft ? whyFlapping(pod, now) : null);
    if (why === null) return;
    vacate(turn, why, {}, causeOfRemoval(pod, memberOf(pod, pod.view.primary)));
  }
  if (whyUnnoticed(pod, now) === null) fence(turn);
  if (whyPromotionBlocked(pod, now) !== null || !isPositionPollOver(pod, now)) return;
  const choice = choose(turn);
  if (choice.winner !== null) {
    if (pod.view.cluster.failover === "topology" && pod.incumbent !== null) noteSkipped(turn, choice.winner);
    appoint(turn, choice.winner, choice.reason);
  } else if (!awaitsFirstHeartbeat(pod) && choice.reason !== pod.view.reason)
    issueView(turn, {}, choice.reason);
}

/** Why the current primary must be removed, or null. */
export function whyTenureEnded(pod: PodState, now: number): string | null {
  const { view, incumbent } = pod;
  if (view.primary === null || incumbent === null) return null;
  const member = memberOf(pod, view.primary);
  if (incumbent.diskLost) return `${cityOf(view.primary)} lost its disk and is no longer the primary.`;
  if (member.left && member.incarnation === incumbent.incarnation) {
    // A vacant view that overtook the primary's last batch would make the replicas ignore it.
    if (now - member.leftMono < shippingBatchMs(view)) return null;
    return `${cityOf(view.primary)} shut down and released its lease.`;
  }
  if (member.incarnation > incumbent.incarnation)
    return `${cityOf(view.primary)} restarted and is no longer the primary.`;
  return isGone(member) && isAutomatic(view.cluster) && (whyFlapping(pod, now) ?? whyFailsafe(pod)) === null
    ? `${cityOf(view.primary)} is ${member.status} and is no longer the primary.`
    : null;
}

/** True if failover needs no operator. */
export function isAutomatic({ failover }: Cluster): boolean {
  return failover === "lease" || failover === "topology" || failover === "managed";
}

/** The first safeguard's objection to promoting any site yet, or null. */
export function whyPromotionBlocked(pod: PodState, now: number): string | null {
  return (
    whyStoreDown(pod) ??
    whyTooEarly(pod, now) ??
    whyUnnoticed(pod, now) ??
    whyUnproven(pod) ??
    whyNotApplied(pod)
  );
}

/** A managed service learns of a lost disk only by its health checks, so it waits as long as for a silent primary. */
function whyUnnoticed({ view, incumbent, vacatedMono }: PodState, now: number): string | null {
  const { failover, detector } = view.cluster;
  const leftMs = vacatedMono + detector.timeoutMs - now;
  if (failover !== "managed" || incumbent?.diskLost !== true || leftMs <= 0) return null;
  return `The provider needs another ${seconds(leftMs)} to confirm that ${cityOf(incumbent.primary)} has failed.`;
}

/** Issues a view without a primary, which prompts every site to report its position. `change` is merged into it. */
export function vacate(
  turn: Turn,
  reason: string,
  change: Partial<View> = {},
  cause?: Handover["cause"],
): void {
  const { pod, now } = turn;
  const { view } = pod;
  const { primary: from } = view;
  pod.vacancy = from && {
    from,
    cause,
    beatsMono: memberOf(pod, from).beatsMono.slice(-oldBeatsTraced),
    end: memberOf(pod, from).report?.position ?? origin,
    witnesses: view.members.filter((site) => isPresent(pod, memberOf(pod, site))),
  };
  pod.vacatedNumber = pod.view.number + 1;
  pod.vacatedMono = now;
  pod.fenceRequestedMono = null;
  issueView(turn, { phase: "serving", ...change, primary: null }, reason);
}

/** Promotes this incarnation in a new epoch, with an empty sync set. */
function appoint(turn: Turn, member: Member, reason: string): void {
  const { pod, now } = turn;
  const { view } = pod;
  const isRecovery =
    pod.incumbent !== null && pod.incumbent.primary !== member.site && pod.requestedPrimary === null;
  if (isRecovery) pod.recoveredMono = now;
  const handover = handoverTo(member, turn);
  pod.vacancy = null;
  const cluster = treeUnder(pod, member.site);
  pod.incumbent = { primary: member.site, incarnation: member.incarnation, diskLost: false };
  pod.syncSet = [];
  const recovery = pod.requestedPrimary?.recovery;
  pod.requestedPrimary = null;
  const seed = view.seed === null ? null : member.site;
  const epoch = view.epoch + 1;
  issueView(turn, { cluster, epoch, primary: member.site, seed, phase: "serving" }, reason, {
    handover,
    recovery,
  });
}

/** True once every live site has left the last primary and reported its position, or `positionPollMs` has passed. */
export function isPositionPollOver(pod: PodState, now: number): boolean {
  const alive = viewMembers(pod).filter(({ status }) => status === "alive");
  return (
    pod.incumbent === null ||
    now - pod.vacatedMono >= positionPollMs ||
    alive.every((member) => hasAppliedView(member, pod.vacatedNumber))
  );
}

/**
 * True while a newly connected site has not sent its first heartbeat. What the pod waits for may change with it, so
 * no view is issued before.
 */
function awaitsFirstHeartbeat(pod: PodState): boolean {
  return viewMembers(pod).some(({ status, report }) => status === "alive" && report === null);
}

function choose(turn: Turn): Choice {
  const { pod, now } = turn;
  if (pod.requestedPrimary !== null) {
    const granted = chooseRequested(turn);
    if (granted !== null) return granted;
  }
  if (pod.incumbent === null) return chooseFirst(pod, now);
  switch (pod.view.cluster.failover) {
    case "lease":
    case "managed":
      return chooseFurthest(pod, pod.incumbent.primary);
    case "topology": {
      const why = whyFlapping(pod, now);
      return why === null
        ? chooseFurthest(pod, pod.incumbent.primary)
        : chooseFormer(pod, pod.incumbent, why);
    }
    case "votes":
    case "peer":
    case "raft":
    case "manual":
    case "none":
      return chooseFormer(pod, pod.incumbent);
    default:
      return unreachable(pod.view.cluster.failover);
  }
}

function chooseFurthest(pod: PodState, former: SiteId): Choice {
  const winner = furthestAhead(pod, eligible(pod));
  if (winner === null) return { winner, reason: whyNoCandidate(pod) };
  if (winner.site === former) {
    return { winner, reason: `${cityOf(former)} is the primary again. No eligible replica has a newer log.` };
  }
  const place = describeLogPosition(winner.report?.position ?? origin);
  if (whyIneligible(pod, winner) !== null) {
    const why = `No in-sync replica was left, and it had the newest log (${place}).`;
    return {
      winner,
      reason: `${cityOf(winner.site)} replaced ${cityOf(former)} in an unclean election. ${why}`,
    };
  }
  const why = `It had the newest eligible log (${place}).`;
  return { winner, reason: `${cityOf(winner.site)} replaced ${cityOf(former)}. ${why}` };
}

/** Without automatic failover, only the former primary is promoted, if it returns with its disk. */
function chooseFormer(pod: PodState, { primary, diskLost }: Incumbent, why = whyWaiting(pod)): Choice {
  const winner = memberOf(pod, primary);
  if (diskLost || whyIneligible(pod, winner) !== null) return { winner: null, reason: why };
  return { winner, reason: `${cityOf(primary)} is back with its data and is the primary again.` };
}

/** For an empty pod: the first member or, after a timeout, the first eligible one. */
function chooseFirst(pod: PodState, now: number): Choice {
  const [first] = viewMembers(pod);
  const { generation } = pod.view;
  if (first?.status === "alive") {
    return { winner: first, reason: `${cityOf(first.site)} is ${founderTerm(generation)}.` };
  }
  const next = furthestAhead(pod, eligible(pod));
  const hasWaited =
    pod.waitingSince !== null && now - pod.waitingSince >= pod.view.cluster.detector.timeoutMs;
  if (next === null || !hasWaited || first === undefined) {
    return { winner: null, reason: waitingForFirst(first?.site, generation) };
  }
  return {
    winner: next,
    reason: `${cityOf(next.site)} is ${founderTerm(generation)}, because ${cityOf(first.site)} did not start.`,
  };
}

/** The requested primary, if it is still eligible. Otherwise drops the request and records a note. */
function chooseRequested(turn: Turn): Choice | null {
  const { pod } = turn;
  const { requestedPrimary } = pod;
  if (requestedPrimary === null) return null;
  const member = memberOf(pod, requestedPrimary.site);
  const city = cityOf(requestedPrimary.site);
  const obstacle = isLastResort(pod, member) ? null : whyIneligible(pod, member);
  const rival = furthestAhead(pod, eligible(pod));
  const isBehind = rival !== null && compareLogs(rival, member) > 0;
  if (obstacle === null && !(requestedPrimary.orderly && isBehind)) {
    if (isBehind) {
      note(
        turn,
        `${city} was promoted while behind ${cityOf(rival.site)}. The writes that it missed are lost.`,
      );
    }
    return { winner: member, reason: requestedPrimary.promotionReason };
  }
  pod.requestedPrimary = null;
  note(turn, describeObstacle(member.site, obstacle ?? "behind"));
  return null;
}

function whyWaiting({ view, incumbent }: PodState): string {
  const former = incumbent === null ? "The primary" : cityOf(incumbent.primary);
  const loss = incumbent?.diskLost ? `${former} has lost its disk.` : `${former} is not responding.`;
  if (view.cluster.mode === "single") return `${loss} There is no replica.`;
  return view.cluster.failover === "manual"
    ? `${loss} An operator must promote a replica by hand.`
    : `${loss} Failover is turned off, so no replica will be promoted.`;
}

/** What the cluster waits for, in one sentence; null while all is well. */
export function waitingFor(pod: PodState, now: number): string | null {
  const { view, lastNotes } = pod;
  if (view.primary !== null) {
    const down = whyStoreDown(pod) === null ? null : (lastNotes.get("store") ?? null);
    return down ?? whyStalled(pod, memberOf(pod, view.primary), now);
  }
  const early = whyPromotionBlocked(pod, now);
  if (early !== null) return early;
  return isPositionPollOver(pod, now)
    ? view.reason
    : "The coordinator is collecting the replicas' log positions.";
}

function whyStalled(pod: PodState, primary: Member, now: number): string | null {
  const { status, site, countedFrom } = primary;
  if (status === "alive") return null;
  if (status !== "suspect") return whyFlapping(pod, now) ?? whyFailsafe(pod) ?? whyWaiting(pod);
  const spared = pod.lastNotes.get(`witnesses of ${site}`);
  if (spared !== undefined) return spared;
  const { timeoutMs } = pod.view.cluster.detector;
  const silentMs = now - countedFrom;
  const early = isLeaseOver(pod, now) ? "" : " Its lease may still be valid.";
  return `${cityOf(site)} has been silent for ${seconds(silentMs)}. The failure timeout is ${seconds(timeoutMs)}.${early}`;
}
