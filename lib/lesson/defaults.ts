/** What an act shows if it does not say, as in older lesson files and the lessons of stored labs. */

import type { Cluster } from "../protocol/cluster";
import type { PictureName } from "../protocol/lab/pictures";
import type { Act } from "./schema";

/** `cluster` is the system that ran. */
export function pictureOf(act: Act, { mode, merge }: Cluster): PictureName | null {
  if (act.picture !== undefined) return act.picture;
  const asks = act.predict?.truth.metric;
  if (act.result === "load" || asks === "customersWaitMs" || asks === "failbackMs") return null;
  if (mode === "consensus") return "raft";
  if (mode === "quorum") return "quorum";
  if (mode === "active-active") return merge === "crdt" ? "crdt" : "lww";
  if (asks === "staleShare") return "stale-log";
  return asks === "failoverMs" || asks === "failovers" || asks === "downMs" ? "heartbeats" : "logs";
}
