import { unreachable } from "../kernel/assert";
import { hasSyncSet, isReadOnly } from "../protocol/deciders";
import { cityOf, listOf } from "../protocol/format";
import type { SiteId } from "../protocol/ids";
import { comparePositions, origin } from "../protocol/position";
import { promotionQuorumSize } from "../protocol/quorum";
import { hasAppliedView, listCities, type Member, memberOf, type PodState, viewMembers } from "./pod";

/** The result of `whyIneligible` for a site outside the sync set. */
export const lacking = "may lack acknowledged writes";

/** Why this site may not become primary, as the end of a sentence; null when it may. */
export function whyIneligible(pod: PodState, member: Member): string | null {
  const { site, report } = member;
  if (!pod.view.members.includes(site)) return "is a spare that nothing is replicated to";
  if (isReadOnly(site, pod.view)) return "only serves reads";
  const absence = whyAbsent(member);
  if (absence !== null) return absence;
  if (report === null) return "has not told its position yet";
  if (report.role === "rebuilding") return "is still copying its data";
  if (report.generation !== pod.view.generation) return "holds the data of an older configuration";
  return holdsEverything(pod, site) ? null : lacking;
}

function whyAbsent({ status, left }: Member): string | null {
  switch (status) {
    case "empty":
      return "is not here";
    case "suspect":
      return left ? "has said goodbye" : "is suspect";
    case "dead":
    case "asleep":
      return `is ${status}`;
    case "alive":
      return null;
    default:
      return unreachable(status);
  }
}

/**
 * True if the site is known to hold every acknowledged write. Under synchronous replication these are on the last
 * primary and on the whole sync set (`first`, `all`), or on some `count` of its sites (`any`). Other modes give no
 * such guarantee, so every site passes.
 */
function holdsEverything(pod: PodState, site: SiteId): boolean {
  const { view, incumbent, syncSet } = pod;
  if (!hasSyncSet(view.cluster) || incumbent === null) return true;
  if (incumbent.primary === site && !incumbent.diskLost) return true;
  if (!syncSet.includes(site)) return false;
  return view.cluster.sync.rule !== "any" || countVotersNotAhead(pod, site) >= votersNeeded(pod);
}

/** How many voters must report so that one of them holds every given acknowledged write (Patroni's quorum commit). */
function votersNeeded({ view, syncSet }: PodState): number {
  return promotionQuorumSize(view.cluster.sync, syncSet.length);
}

/** Counts the voters, including `site`, that have left the last primary and are not ahead of `site`. */
function countVotersNotAhead(pod: PodState, site: SiteId): number {
  const candidate = memberOf(pod, site);
  return pod.syncSet
    .map((voter) => memberOf(pod, voter))
    .filter((voter) => hasAppliedView(voter, pod.vacatedNumber) && holdsThisData(pod, voter))
    .filter((voter) => compareLogs(voter, candidate) <= 0).length;
}

function holdsThisData({ view }: PodState, { report }: Member): boolean {
  return report !== null && report.role !== "rebuilding" && report.generation === view.generation;
}

/** The sites that may be promoted, in member order. */
export function eligible(pod: PodState): readonly Member[] {
  const inSync = viewMembers(pod).filter((member) => whyIneligible(pod, member) === null);
  if (inSync.length > 0 || !mayBeUnclean(pod)) return inSync;
  return viewMembers(pod).filter((member) => whyIneligible(pod, member) === lacking);
}

/** True if unclean leader election (Kafka) is enabled and every in-sync site is gone. Suspects are still awaited. */
function mayBeUnclean(pod: PodState): boolean {
  const { view, incumbent, syncSet } = pod;
  if (view.cluster.sync.unclean !== true || !hasSyncSet(view.cluster) || incumbent === null) return false;
  return [incumbent.primary, ...syncSet].every((site) => {
    const member = memberOf(pod, site);
    return member.status === "dead" || member.status === "asleep" || whyIneligible(pod, member) === lacking;
  });
}

/** Orders two sites by how far their logs reach. */
export function compareLogs(a: Member, b: Member): number {
  return comparePositions(a.report?.position ?? origin, b.report?.position ?? origin);
}

/**
 * The site with the most advanced log. Ties go to the last primary, to avoid a needless move, then by member order.
 */
export function furthestAhead(pod: PodState, members: readonly Member[]): Member | null {
  const former = members.filter(({ site }) => site === pod.incumbent?.primary);
  const [first, ...rest] = [...former, ...members];
  if (first === undefined) return null;
  return rest.reduce((best, member) => (compareLogs(member, best) > 0 ? member : best), first);
}

/** Explains why no site is eligible, and what promoting one would risk. */
export function whyNoCandidate(pod: PodState): string {
  const { view, incumbent, syncSet } = pod;
  if (!hasSyncSet(view.cluster) || incumbent === null) return `Nobody may be promoted: ${everyReason(pod)}.`;
  const former = cityOf(incumbent.primary);
  const outOfSync = viewMembers(pod).filter((member) => whyIneligible(pod, member) === lacking);
  const cost =
    outOfSync.length === 0 ? "nobody else is here" : `promoting ${listCities(outOfSync)} could lose them`;
  // The former primary is known to be gone, so the message names only its replicas.
  if (syncSet.length > 0 && view.cluster.sync.rule === "any") {
    const { count } = view.cluster.sync;
    return `Every acknowledged write is on ${count} of ${listOf(syncSet.map(cityOf))}, and who is furthest ahead of ${votersNeeded(pod)} of them is not known: ${everyReason(pod)}.`;
  }
  if (syncSet.length > 0) {
    const verb = syncSet.length === 1 ? "holds" : "hold";
    const reasons = listOf([...new Set(syncSet.map((site) => reasonOf(pod, site)))]);
    return `${listOf(syncSet.map(cityOf))} ${verb} every acknowledged write but ${reasons}; ${cost}.`;
  }
  return incumbent.diskLost
    ? `${former} alone held every acknowledged write, and its disk is lost; only ack: async or a reset goes on.`
    : `Only ${former} holds every acknowledged write, and it ${reasonOf(pod, incumbent.primary)}; ${cost}.`;
}

function everyReason(pod: PodState): string {
  return listOf(viewMembers(pod).map(({ site }) => `${cityOf(site)} ${reasonOf(pod, site)}`));
}

function reasonOf(pod: PodState, site: SiteId): string {
  return whyIneligible(pod, memberOf(pod, site)) ?? "may be promoted";
}
