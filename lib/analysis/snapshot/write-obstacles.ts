/**
 * What would hold up the next write at a site. An engine learns of a fault only from a timeout, but the lab knows
 * every fault that it has injected, so it can compare the copies that a write needs with those that it could get.
 */

import { hasSyncSet, isCertified, usesConsensus, votersOf } from "../../protocol/deciders";
import { linkCondition, siteCondition } from "../../protocol/faults";
import { cityOf, listOf, seconds } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { clientTimeoutMs } from "../../protocol/limits";
import { confirmationsNeeded, missingWriteQuorum, stageOf } from "../../protocol/quorum";
import type { PodObservation } from "./observation";

/** Both functions give a sentence about a site that accepts writes, or null. Only the `working` sites can answer it. */
export function writeObstaclesIn(pod: PodObservation, working: readonly SiteId[]) {
  const { coordinator, faults, reports, loads, timeoutMs = clientTimeoutMs } = pod;
  const { view, syncSet } = coordinator;
  const { cluster, members } = view;
  // A flush keeps the delay with which it began, even after a repair.
  const diskMs = (site: SiteId) =>
    Math.max(siteCondition(faults, site).diskDelayMs, reports.get(site)?.flushDelayMs ?? 0);

  function transitMs(from: SiteId, to: SiteId): number {
    const { cut, pulled, lossPct, delayMs } = linkCondition(faults, from, to);
    return cut || pulled || lossPct === 100 || !working.includes(from) ? Infinity : delayMs;
  }

  const roundTripMs = (site: SiteId, peer: SiteId) => transitMs(site, peer) + transitMs(peer, site);

  function confirms(peer: SiteId, site: SiteId): boolean {
    return roundTripMs(site, peer) + (stageOf(cluster) === "received" ? 0 : diskMs(peer)) < timeoutMs;
  }

  /** Those of `sites` that would confirm a write from `site` in time, and a phrase for what sets them apart. */
  function confirming(sites: readonly SiteId[], site: SiteId) {
    const ready = sites.filter((peer) => confirms(peer, site));
    const isAnySlow = sites.some((peer) => !ready.includes(peer) && roundTripMs(site, peer) < Infinity);
    return { ready, can: isAnySlow ? "can confirm a write in time" : "can be reached" };
  }

  function whyNoQuorum(site: SiteId): string | null {
    if (usesConsensus(cluster)) {
      const voters = votersOf(view);
      const { ready, can } = confirming(voters, site);
      if (2 * ready.length > voters.length) return null;
      return `A majority is needed, but ${only(ready)} of the ${voters.length} ${voters.length === view.members.length ? "sites" : "voters"} ${can}.`;
    }
    if (cluster.mode !== "quorum") return null;
    const { ready, can } = confirming(members, site);
    const needed = missingWriteQuorum(view, site, ready);
    const count = cluster.quorum.scope === "any" ? only(ready) : "too few";
    return needed && `A write needs ${needed}, but ${count} ${can}.`;
  }

  /** A certifying site hands its writes to the site that orders them, if it can reach it. */
  function committerOf(site: SiteId): SiteId {
    const orderer = reports.get(site)?.primary ?? site;
    return isCertified(cluster) && roundTripMs(site, orderer) < timeoutMs ? orderer : site;
  }

  /** An obstacle that lasts until a fault is repaired, or another site takes over. */
  function whyBlocked(writer: SiteId): string | null {
    const site = committerOf(writer);
    // Other replicas can make up a quorum without the site that coordinates it.
    if (cluster.mode !== "quorum" && cluster.ack !== "off" && diskMs(site) >= timeoutMs)
      return diskMs(site) > siteCondition(faults, site).diskDelayMs
        ? `${cityOf(site)}'s disk is still finishing a slow commit.`
        : `${cityOf(site)}'s disk takes ${seconds(diskMs(site))} per commit, so writes time out.`;
    if (!hasSyncSet(cluster) || !cluster.sync.strict) return whyNoQuorum(site);
    const replicas = members.filter((peer) => peer !== site);
    const { ready, can } = confirming(replicas, site);
    return ready.length === 0 ? `A write needs a replica, but none ${can}.` : null;
  }

  /** An obstacle that the cluster removes by itself, for example by dropping a silent standby after a timeout. */
  function whyStalled(site: SiteId): string | null {
    const turnMs = (loads.get(site)?.waitMs ?? 0) + 1000 / (cluster.capacity?.opsPerSec ?? Infinity);
    if (turnMs >= timeoutMs) return `${cityOf(site)} is overloaded, so writes time out.`;
    const { primary, sloppyQuorum } = reports.get(site) ?? {};
    if (isCertified(cluster) && primary && committerOf(site) !== primary)
      return `${cityOf(primary)} orders the writes, and cannot be reached.`;
    if (sloppyQuorum !== undefined && confirming(members, site).ready.length < sloppyQuorum)
      return "Writes wait for replicas that do not respond in time.";
    if (!hasSyncSet(cluster) || site !== view.primary) return null;
    // A standby that is still heard is dropped only once a write has waited for it, which the primary reports.
    const silent = syncSet.filter((peer) => transitMs(peer, site) === Infinity);
    if (syncSet.length - silent.length >= confirmationsNeeded(cluster.sync, syncSet.length)) return null;
    const whom = silent.length > 2 ? `${silent.length} standbys` : listOf(silent.map(cityOf));
    return `Writes wait for ${whom}, which cannot be reached.`;
  }

  return { whyBlocked, whyStalled };
}

const only = ({ length }: readonly SiteId[]) => (length === 0 ? "none" : `only ${length}`);
