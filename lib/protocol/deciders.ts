import type { Cluster } from "./cluster";
import type { SiteId } from "./ids";
import type { SidePicture } from "./lab/lesson";
import type { View } from "./view";

/**
 * True where the sites settle among themselves who is primary: by monitors that vote (Redis
 * Sentinel), by advertisements between peers (VRRP), or by Raft. The coordinator's view then only
 * repeats what it has observed, for routes and for people, and no site obeys it in this.
 */
export function isDecidedBySites(cluster: Pick<Cluster, "mode" | "merge" | "failover">): boolean {
  const { mode, failover } = cluster;
  if (mode === "consensus" || isCertified(cluster)) return true;
  return mode === "active-passive" && (failover === "votes" || failover === "peer");
}

/** True where every site takes writes and a majority of them orders all of them in one log (Galera). */
export function isCertified({ mode, merge }: Pick<Cluster, "mode" | "merge">): boolean {
  return mode === "active-active" && merge === "certify";
}

/** Who counts for a majority, where one decides; the other members learn what these have agreed on. */
export function votersOf({ members, cluster }: Pick<View, "members" | "cluster">): readonly SiteId[] {
  const { voters } = cluster.raft;
  const isAgreed = cluster.mode === "consensus" || isCertified(cluster);
  return isAgreed && voters !== undefined ? members.slice(0, voters) : members;
}

/** True for a site that has a copy and no vote. */
export function isLearner(site: SiteId, view: Pick<View, "members" | "cluster">): boolean {
  return view.members.includes(site) && !votersOf(view).includes(site);
}

/** True for a site with one writer that copies and serves reads, and never leads. */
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

/** True where every site takes writes, whoever orders them. */
export function everySiteWrites(mode: string): boolean {
  return mode === "active-active" || mode === "quorum";
}

/** True where every site takes writes and none of them has a place in a common log. */
export function hasNoLog({ mode, merge }: { readonly mode: string; readonly merge: string }): boolean {
  return everySiteWrites(mode) && merge !== "certify";
}

/**
 * True for a side of a cut whose sites cannot write, and whose cities without a site can all the same, since they reach
 * a leader on another side.
 */
export function isServedAcross({ canWrite, why }: Pick<SidePicture, "canWrite" | "why">): boolean {
  return canWrite && why !== null;
}
