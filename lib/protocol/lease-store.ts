import { type FaultState, isSeveredEitherWay } from "./faults";
import type { NodeId, SiteId } from "./ids";
import type { View } from "./view";

/**
 * True if the lease store's majority is on the other side of a partition. The coordinator stands for that majority, so
 * nothing that this site sends reaches it (the coordinator's SPEC.md, C83).
 */
export function isCutOffFromStore(site: SiteId, { cluster, members }: View, faults: FaultState): boolean {
  if (cluster.failover !== "lease" || cluster.store.members.length === 0) return false;
  const voters = cluster.store.members.filter((member) => members.includes(member));
  const reaches = (from: NodeId, to: SiteId) => from === to || !isSeveredEitherWay(faults, from, to);
  const hasMajority = (from: NodeId) => 2 * voters.filter((to) => reaches(from, to)).length > voters.length;
  return hasMajority("coordinator") && !hasMajority(site);
}
