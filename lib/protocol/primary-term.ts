import type { ClusterMode } from "./cluster";
import type { Role } from "./view";

/** The standard name of the site that accepts writes: consensus protocols call it the leader. */
export function primaryTerm(mode: ClusterMode): "leader" | "primary" {
  return mode === "consensus" ? "leader" : "primary";
}

export function roleTerm(role: Role, mode: ClusterMode): string {
  if (role === "primary") return primaryTerm(mode);
  return role === "replica" && mode === "consensus" ? "follower" : role;
}

export function epochTerm(mode: ClusterMode | undefined): "term" | "epoch" {
  return mode === "consensus" ? "term" : "epoch";
}
