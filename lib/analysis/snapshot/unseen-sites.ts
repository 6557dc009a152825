/**
 * A site that loses the lab server keeps its direct links, so its silence alone proves no outage. This module infers
 * what it can still do from what its peers report.
 */

import { leaseMarginMs } from "../../protocol/cluster";
import {
  everySiteWrites,
  hasSyncSet,
  isDecidedBySites,
  monitorsIn,
  usesConsensus,
  usesLeases,
  votersOf,
  writesOffline,
} from "../../protocol/deciders";
import { isSevered, siteCondition } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { PodObservation } from "./observation";

/** The unseen sites that are known to be running, because the sites in contact with the server still hear them. */
export function linkedSitesOf(pod: PodObservation): readonly SiteId[] {
  return unseenIn(pod).filter((site) => {
    const witnesses = peersOf(site, pod).filter((peer) => isInContact(peer, pod));
    const hearing = witnesses.filter((witness) => hears(witness, site, pod));
    // One witness is not enough in a large pod, which takes seconds to notice that an idle link has failed.
    return hearing.length > 0 && 2 * hearing.length >= witnesses.length;
  });
}

/** True if one of the `linked` sites can still acknowledge writes as the primary, as far as the server can tell. */
export function leadsUnseen(site: SiteId, linked: readonly SiteId[], pod: PodObservation): boolean {
  const { view, syncSet, sites } = pod.coordinator;
  const { cluster } = view;
  const follows = (peer: SiteId) => isWorking(peer, pod) && pod.reports.get(peer)?.primary === site;
  const peers = peersOf(site, pod);
  if (lacksMajority(site, linked, pod)) return false;
  // A paused peer keeps its link, but cannot say whom it follows.
  if (isDecidedBySites(cluster))
    return peers.some((peer) => isWorking(peer, pod))
      ? peers.some(follows)
      : pod.roles.get(site) === "primary";
  // Routed clients reach the primary only through the server.
  if (pod.isRouted || pod.roles.get(site) !== "primary") return false;
  const { silentMs, epoch } = sites.find((belief) => belief.site === site) ?? {};
  const hasLease =
    site === view.primary && (silentMs ?? Infinity) < cluster.detector.timeoutMs - leaseMarginMs;
  if (usesLeases(cluster) && !hasLease) return false;
  if (!hasSyncSet(cluster)) return true;
  const confirms = (peer: SiteId) => linked.includes(peer) || follows(peer);
  if (syncSet.length > 0) return peers.some((peer) => syncSet.includes(peer) && confirms(peer));
  // The empty set may belong to a later epoch. The replaced primary still waits for its own standbys.
  return site === view.primary || epoch === view.epoch || peers.some(confirms);
}

/** True if a primary must hear from a majority of the monitors, and this site would not. */
function lacksMajority(site: SiteId, linked: readonly SiteId[], pod: PodObservation): boolean {
  const { view } = pod.coordinator;
  if (view.cluster.failover !== "votes" || !view.cluster.fencing.includes("majority")) return false;
  const monitors = monitorsIn(view);
  const answering = peersOf(site, pod).filter((peer) => isWorking(peer, pod) || linked.includes(peer));
  return 2 * [site, ...answering].filter((each) => monitors.includes(each)).length <= monitors.length;
}

/** True if sites that have lost the server are enough to accept writes among themselves, unknown to the rest. */
export function mayWriteUnwitnessed(pod: PodObservation): boolean {
  const { view } = pod.coordinator;
  const { cluster } = view;
  const unseen = unseenIn(pod);
  const partnersOf = (site: SiteId) =>
    peersOf(site, pod).filter((peer) => unseen.includes(peer) && hears(peer, site, pod));
  const groupOf = (site: SiteId) => [site, ...partnersOf(site)];
  const unwitnessed = unseen.filter(
    (site) => !peersOf(site, pod).some((peer) => isInContact(peer, pod)) && partnersOf(site).length > 0,
  );
  if (usesConsensus(cluster)) {
    const voters = votersOf(view);
    const running = [...unwitnessed, ...linkedSitesOf(pod)];
    const canVote = (site: SiteId) => voters.includes(site) && running.includes(site);
    return running.some((site) => 2 * groupOf(site).filter(canVote).length > voters.length);
  }
  if (everySiteWrites(cluster.mode) || isDecidedBySites(cluster)) return unwitnessed.length > 0;
  return unwitnessed.some((site) => leadsUnseen(site, groupOf(site), pod));
}

/** True if one of the `linked` sites may have become primary, with no running peer to report that. */
export function mayTakeOverUnseen(linked: readonly SiteId[], pod: PodObservation): boolean {
  const { cluster } = pod.coordinator.view;
  if (cluster.mode !== "active-passive" || !isDecidedBySites(cluster)) return false;
  return linked.some(
    (site) => !peersOf(site, pod).some((peer) => isWorking(peer, pod)) && !lacksMajority(site, linked, pod),
  );
}

/** True if an unseen site would need no other site to acknowledge a write. */
export function mayWriteOffline({ coordinator, unseen = [] }: PodObservation): boolean {
  return unseen.length > 0 && writesOffline(coordinator.view.cluster);
}

/** True if two of the `linked` sites may still reach each other across an injected cut. */
export function mayBridgeCut(linked: readonly SiteId[], pod: PodObservation): boolean {
  return linked.some((site) =>
    peersOf(site, pod).some((peer) => linked.includes(peer) && isSevered(pod.faults, peer, site)),
  );
}

function unseenIn(pod: PodObservation): readonly SiteId[] {
  return (pod.unseen ?? []).filter((site) => !isInContact(site, pod));
}

function isInContact(site: SiteId, { running, reports }: PodObservation): boolean {
  return running.has(site) && reports.has(site);
}

export function isWorking(site: SiteId, pod: PodObservation): boolean {
  return isInContact(site, pod) && !siteCondition(pod.faults, site).paused;
}

function peersOf(site: SiteId, pod: PodObservation): readonly SiteId[] {
  return (pod.directLinks?.get(site) ?? []).filter((peer) => hears(site, peer, pod));
}

/**
 * True if a site last reported a direct link to this peer, and no injected cut blocks it. Tabs apply cuts themselves,
 * so two unseen sites may never have received one.
 */
function hears(site: SiteId, peer: SiteId, { directLinks, faults, unseen = [] }: PodObservation): boolean {
  if (!directLinks?.get(site)?.includes(peer)) return false;
  const mayMissCuts = (each: SiteId) => unseen.includes(each) && !faults.isolated.includes(each);
  return !isSevered(faults, peer, site) || (mayMissCuts(site) && mayMissCuts(peer));
}
