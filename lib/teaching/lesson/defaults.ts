/** What an act shows if it does not say. */

import { measureTable } from "../../analysis/results/measures";
import type { Cluster } from "../../protocol/cluster";
import type { FigureName } from "../../protocol/lab/figures";

import type { PictureName } from "../../protocol/lab/mechanism";
import type { Act } from "./schema";

/** `cluster` is the system that ran. */
export function pictureOf(act: Act, { mode, merge }: Cluster): PictureName | null {
  if (act.picture !== undefined) return act.picture;
  const asks = act.predict?.truth.metric;
  if (act.task.do === "edit") return "text";
  if (act.result === "load") return "load";
  if (asks === "lastClientMs") return "routing";
  if (asks === "customersWaitMs" || asks === "failbackMs") return null;
  if (mode === "consensus") return "raft";
  if (mode === "quorum") return "quorum";
  if (mode === "active-active" && ["siblings", "revision-tree", "certify"].includes(merge)) return "versions";
  if (mode === "active-active") return merge === "crdt" ? "crdt" : "lww";
  if (asks === "staleShare") return "stale-log";
  return asks === "failoverMs" || asks === "failovers" || asks === "downMs" ? "heartbeats" : "logs";
}

/** `withholdsCrdt`: a later act asks what a CRDT keeps. */
export function figuresOf(act: Act, withholdsCrdt = false): FigureName[] {
  if (act.figures !== undefined) return act.figures;
  if (act.task.do === "edit") return [act.task.typo === undefined ? "edits-kept" : "merged-word"];
  if (act.runs !== undefined) return ["merged-own", "merged-lww", "merged-crdt"];
  if (act.cluster.merge === "siblings" && act.task.do === "none") return ["values", "lost-writes"];
  if (act.result === "merge" && act.task.do === "vote")
    return withholdsCrdt
      ? ["votes-cast", "votes-kept"]
      : ["votes-cast", "votes-kept", "votes-kept-otherwise"];
  if (act.predict?.truth.metric === "lostShare" && act.break.some((step) => step.do === "clock"))
    return ["clock-skew", "lost-writes"];
  const metric = act.predict?.truth.metric ?? (act.result === "load" ? "peakLoad" : "downMs");
  return [...measureTable[metric].figures];
}
