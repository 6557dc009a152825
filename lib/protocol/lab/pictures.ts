/** The pictures that an act can name. `lib/analysis/diagrams/mechanisms/pictures.ts` draws them. */
export const pictureNames = [
  "outage",
  "operator",
  "recovery-point",
  "flapping",
  "failback",
  "reads",
  "lease",
  "pause",
  "waiting-read",
  "rerouting",
  "last-client",
  "restore",
  "fork",
  "heartbeats",
  "logs",
  "stale-log",
  "lww",
  "crdt",
  "raft",
  "quorum",
  "quorum-sides",
  "latency",
  "versions",
  "lag",
  "load",
  "text",
] as const;
export type PictureName = (typeof pictureNames)[number];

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
