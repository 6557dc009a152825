import type { ClusterMode } from "./cluster";
import type { Role } from "./view";

/** The standard name of the site that accepts writes: consensus protocols call it the leader. */
export function primaryTerm(mode: ClusterMode): "leader" | "primary" {
  return mode === "consensus" ? "leader" : "primary";
}

/** Where every site accepts writes, each has the role `primary` but is one among equals. */
export function roleTerm(
  role: Role,
  mode: ClusterMode | undefined,
): Role | "leader" | "follower" | "active site" {
  if (role === "primary" && mode === "active-active") return "active site";
  if (role === "primary" && mode === "quorum") return "replica";
  if (role === "primary" && mode !== undefined) return primaryTerm(mode);
  return role === "replica" && mode === "consensus" ? "follower" : role;
}

export function epochTerm(mode: ClusterMode | undefined): "term" | "epoch" {
  return mode === "consensus" ? "term" : "epoch";
}

/** What to call a generation's initial primary. After a reset or a change of system, it is not the cluster's first. */
export function founderTerm(generation: number): string {
  return generation === 0 ? "the first primary" : "the primary";
}
