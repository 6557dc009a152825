/**
 * Tracks the sites that have yet to copy a cluster's data (C123). An empty log does not identify them: a replica that
 * was cut off before the first write has one too, and Patroni would promote it.
 */

import type { Heartbeat } from "../../protocol/coordination/message";
import { hasSyncSet } from "../../protocol/deciders";
import { type Member, memberOf, type PodState, type Turn } from "./pod";
import { persistMemory } from "./view";

/** Follows `bootstrap` in Patroni 4.1.4's `patroni/ha.py`. A sync set already excludes such sites. */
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

export function trackEmptyDisks(turn: Turn, { site }: Member, beat: Heartbeat): void {
  const { pod } = turn;
  if (beat.generation !== pod.view.generation) return;
  // A heartbeat that was sent before the disk was lost may arrive after it.
  const isFilled = beat.incarnation > (pod.emptyDisks.get(site) ?? Infinity) && hasCopied(pod, beat);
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
function hasCopied(pod: PodState, { position, role, upstream }: Heartbeat): boolean {
  if (position.lsn > 0 || role === "primary" || pod.view.seed !== null) return true;
  return upstream?.ok === true && pod.sites.get(upstream.site)?.report?.position.lsn === 0;
}
