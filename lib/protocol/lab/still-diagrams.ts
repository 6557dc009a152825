/** The still diagrams that a slide of definitions can carry. */
export const diagramNames = [
  "replicas",
  "coordinator",
  "fencing-token",
  "active-active",
  "quorums",
  "cap",
  "raft-roles",
  "two-majorities",
  "last-seat",
  "write-conflict",
] as const;
export type DiagramName = (typeof diagramNames)[number];
