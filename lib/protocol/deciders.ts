import type { Cluster } from "./cluster";
import type { SiteId } from "./ids";
import type { SideSnapshot } from "./lab/lesson";
import { limits } from "./limits";
import type { View } from "./view";

/**
 * True if the sites choose the primary themselves: by monitor votes (Redis Sentinel), peer advertisements (VRRP) or
 * Raft. The primary in the coordinator's view is then only an observation, used for routing and display.
 */
export function isDecidedBySites(cluster: Pick<Cluster, "mode" | "merge" | "failover">): boolean {
  const { mode, failover } = cluster;
  if (usesConsensus(cluster)) return true;
  return mode === "active-passive" && (failover === "votes" || failover === "peer");
}

/** By default only where a restarted primary just carries on: under Redis's monitors, and under VRRP. */
export function trustsEmptyDisk({ trustEmptyDisk, mode, failover, fencing }: Cluster): boolean {
  const carriesOn = failover === "peer" || (failover === "votes" && !fencing.includes("epoch"));
  return trustEmptyDisk ?? (mode === "active-passive" && carriesOn);
}

/** True if every site accepts writes and a majority orders them in one log (Galera). */
export function isCertified({ mode, merge }: Pick<Cluster, "mode" | "merge">): boolean {
  return mode === "active-active" && merge === "certify";
}

/** True if a majority of the voters must commit each write. */
export function usesConsensus(cluster: Pick<Cluster, "mode" | "merge">): boolean {
  return cluster.mode === "consensus" || isCertified(cluster);
}

/** True for the merge rules that keep their data in a Yjs document. */
export function usesYjs(rule: string | null | undefined): boolean {
  return rule === "crdt" || rule === "bounded";
}

/** A new member would change what counts as a majority or a quorum, which needs a protocol that the engine lacks. */
export function admitsMembers({ cluster, phase }: Pick<View, "cluster" | "phase">): boolean {
  return (
    phase === "serving" && cluster.mode !== "single" && cluster.mode !== "quorum" && !usesConsensus(cluster)
  );
}

/** The members that count towards a majority. Any others are learners. */
export function votersOf({ members, cluster }: Pick<View, "members" | "cluster">): readonly SiteId[] {
  const { voters } = cluster.raft;
  return usesConsensus(cluster) && voters !== undefined ? members.slice(0, voters) : members;
}

/** The members that run a monitor under `failover: votes`. */
export function monitorsIn({ members, cluster }: Pick<View, "members" | "cluster">): readonly SiteId[] {
  return members.slice(0, cluster.monitors.count);
}

/** True for a non-voting member. */
export function isLearner(site: SiteId, view: Pick<View, "members" | "cluster">): boolean {
  return view.members.includes(site) && !votersOf(view).includes(site);
}

/** True for a read replica, which is never promoted. */
export function isReadOnly(
  site: SiteId,
  { members, cluster: { mode, mayLead } }: Pick<View, "members" | "cluster">,
): boolean {
  return mode === "active-passive" && mayLead !== undefined && members.indexOf(site) >= mayLead;
}

/**
 * True where acknowledged writes wait for the recorded sync set, so that only its members (and the
 * last primary) may succeed. `semi` waits for any one replica and records nobody.
 */
export function hasSyncSet({ mode, ack }: Cluster): boolean {
  return mode === "active-passive" && (ack === "sync" || ack === "remote-write" || ack === "remote-apply");
}

/** True if every site accepts writes, however they are ordered. */
export function everySiteWrites(mode: string): boolean {
  return mode === "active-active" || mode === "quorum";
}

/** True if every site accepts writes and no shared log orders them. */
export function hasNoLog({ mode, merge }: { readonly mode: string; readonly merge: string }): boolean {
  return everySiteWrites(mode) && merge !== "certify";
}

/** True if a primary needs a lease from the coordinator. */
export function usesLeases({ fencing }: Pick<Cluster, "fencing">): boolean {
  return fencing.includes("lease-request") || fencing.includes("lease-tick");
}

/** True if a write can be acknowledged while only one site has it. */
export function mayAcknowledgeAlone(cluster: Cluster): boolean {
  if (cluster.mode === "quorum") return cluster.quorum.w === 1 || cluster.quorum.sloppy;
  return !usesConsensus(cluster) && !(hasSyncSet(cluster) && cluster.sync.strict);
}

/** True if every site acknowledges writes without contacting another. */
export function writesOffline(cluster: { readonly mode: string; readonly merge: string }): boolean {
  return cluster.mode === "active-active" && hasNoLog(cluster);
}

/** True if a partition side's own sites cannot write, but its clients can reach a primary on another side. */
export function isServedAcross({ canWrite, why }: Pick<SideSnapshot, "canWrite" | "why">): boolean {
  return canWrite && why !== null;
}

/**
 * How long a primary collects writes before shipping them; 0 if it ships each at once. In a large pod, a message for
 * each write and replica would overwhelm a phone and its Wi-Fi. A synchronous write cannot wait for a batch.
 */
export function shippingBatchMs({ members, cluster }: Pick<View, "members" | "cluster">): number {
  return members.length > limits.maxSitesWithAllLinks && !hasSyncSet(cluster) ? 100 : 0;
}
