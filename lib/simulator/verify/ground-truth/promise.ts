import type { Cluster } from "../../../protocol/cluster";
import { hasSyncSet } from "../../../protocol/deciders";

/**
 * Which acknowledged writes a cluster promises to keep, for as long as any disk that held them survives:
 * - `acknowledged`: all of them.
 * - `replicated`: those that have reached every disk, since a failover may choose any replica.
 * - `replicated-if-intact`: the same, but only while no site has a new disk, which the cluster would trust.
 */
export type Durability = "acknowledged" | "replicated" | "replicated-if-intact";

export function durabilityOf(cluster: Cluster): Durability {
  const { mode, ack, failover, sync } = cluster;
  if (mode === "single") return ack === "off" ? "replicated" : "acknowledged";
  if (mode !== "active-passive") return "acknowledged";
  if (trustsEmptyDisk(cluster)) return "replicated-if-intact";
  // Sites that choose their own primary record no sync set.
  const isPromotedFromSet = failover !== "votes" && failover !== "peer" && sync.unclean !== true;
  return hasSyncSet(cluster) && isPromotedFromSet ? "acknowledged" : "replicated";
}

/** Stated again here, so that the engine cannot excuse itself by changing the default. */
function trustsEmptyDisk({ trustEmptyDisk, failover, fencing }: Cluster): boolean {
  return trustEmptyDisk ?? (failover === "peer" || (failover === "votes" && !fencing.includes("epoch")));
}
