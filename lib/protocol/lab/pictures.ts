/** The pictures that an act can name. `lib/history/mechanisms/pictures.ts` draws them. */
export const pictureNames = [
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
] as const;
export type PictureName = (typeof pictureNames)[number];
