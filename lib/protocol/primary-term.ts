import type { ClusterMode } from "./cluster";

/** The standard name of the site that accepts writes: consensus protocols call it the leader. */
export function primaryTerm(mode: ClusterMode): "leader" | "primary" {
  return mode === "consensus" ? "leader" : "primary";
}
