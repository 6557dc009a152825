/**
 * Tracks the sites that have yet to copy a cluster's data (C51, C123). An empty log does not identify them: a replica
 * that was cut off before the first write has one too, and Patroni would promote it.
 */

import type { Heartbeat } from "../../protocol/coordination/message";
import { hasSyncSet } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { type Member, memberOf, type PodState, type Turn } from "./pod";
import { issueView, note, persistMemory } from "./view";

/** The site's disk is lost. It stays in the sync set, since a smaller set would need fewer sites to promote (C99). */
export function onForget(turn: Turn, member: Member): void {
  const { pod } = turn;
  const { site } = member;
  const { cluster, primary } = pod.view;
  member.report = null;
  member.refillLsn = null;
  if (!member.connected) member.status = "empty";
  if (pod.incumbent?.primary === site) pod.incumbent = { ...pod.incumbent, diskLost: true };
  if (pod.incumbent !== null) pod.emptyDisks.set(site, member.incarnation);
  persistMemory(turn);
  note(turn, `${cityOf(site)} has lost its data.`);
  // A heartbeat that names this view was sent after the loss, so its position covers what the site had confirmed.
  if (hasSyncSet(cluster) && primary !== null && primary !== site)
    issueView(turn, {}, `${cityOf(site)} cannot be promoted until it has copied the data again.`);
}

/** `beat` is the primary's, under the current view. */
export function setRefillTargets(pod: PodState, beat: Heartbeat): void {
  for (const member of pod.sites.values())
    if (pod.emptyDisks.has(member.site)) member.refillLsn ??= beat.position.lsn;
}

/** The sites of the sync set that still have what they confirmed. */
export function intactStandbys({ syncSet, emptyDisks }: PodState): readonly SiteId[] {
  return syncSet.filter((site) => !emptyDisks.has(site));
}

/** Follows `bootstrap` in Patroni 4.1.4's `patroni/ha.py`. A sync set has its own rule (C51). */
function isRuleActive({ view: { cluster }, incumbent }: PodState): boolean {
  return (
    incumbent !== null &&
    cluster.mode === "active-passive" &&
    cluster.failover === "lease" &&
    !hasSyncSet(cluster)
  );
}

export function hasEmptyDisk(pod: PodState, { site, report }: Member): boolean {
  return isRuleActive(pod) && pod.emptyDisks.has(site) && report?.position.lsn === 0;
}

export function trackEmptyDisks(turn: Turn, member: Member, beat: Heartbeat): void {
  const { pod } = turn;
  const { site } = member;
  if (beat.generation !== pod.view.generation) return;
  // A heartbeat that was sent before the disk was lost may arrive after it.
  const isFilled = beat.incarnation > (pod.emptyDisks.get(site) ?? Infinity) && hasCopied(pod, member, beat);
  if (isFilled) pod.emptyDisks.delete(site);
  // A restarted coordinator does not know who has joined before, and relies on what it stored.
  const hasData = pod.isNew && beat.position.lsn > 0 && isRuleActive(pod);
  const unjoined = pod.members.filter(
    (each) => hasData && memberOf(pod, each).incarnation === 0 && !pod.emptyDisks.has(each),
  );
  for (const each of unjoined) pod.emptyDisks.set(each, 0);
  if (isFilled || unjoined.length > 0) persistMemory(turn);
}

/** A site enters a seeded generation only by a full sync. A primary with an empty log has nothing else to copy. */
function hasCopied(pod: PodState, { refillLsn }: Member, { position, role, upstream }: Heartbeat): boolean {
  if (role === "primary") return true;
  if (hasSyncSet(pod.view.cluster)) return position.lsn >= (refillLsn ?? Infinity);
  if (position.lsn > 0 || pod.view.seed !== null) return true;
  return upstream?.ok === true && pod.sites.get(upstream.site)?.report?.position.lsn === 0;
}
