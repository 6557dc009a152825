import type { Cluster } from "./cluster";
import { hasNoLog, isDecidedBySites } from "./deciders";
import type { Verb } from "./verb";

/** Why a cluster with these settings refuses a verb whatever state its sites are in, or null. */
export function whyAlwaysRefused(verb: Verb["do"], cluster: Cluster): string | null {
  if (verb === "rejoin" && hasNoLog(cluster))
    return "Every site accepts writes, so there is no primary to rejoin.";
  if (verb !== "promote" && verb !== "failback") return null;
  if (hasNoLog(cluster)) return "Every site accepts writes, so there is no primary to choose.";
  if (isDecidedBySites(cluster))
    return "In this model only the sites choose their primary, so you cannot promote one.";
  const isOff = cluster.failover === "none" && cluster.mode !== "single";
  return isOff ? "Failover is turned off. Set it to manual or lease first." : null;
}
