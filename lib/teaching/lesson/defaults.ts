/** What an act shows if it does not say. */

import type { Cluster } from "../../protocol/cluster";
import type { FigureName } from "../../protocol/lab/figures";
import type { MeasureName } from "../../protocol/lab/measures";
import type { PictureName } from "../../protocol/lab/pictures";
import type { Act } from "./schema";

/** `cluster` is the system that ran. */
export function pictureOf(act: Act, { mode, merge }: Cluster): PictureName | null {
  if (act.picture !== undefined) return act.picture;
  const asks = act.predict?.truth.metric;
  if (act.task.do === "edit") return "text";
  if (act.result === "load") return "load";
  if (asks === "lastClientMs") return "last-client";
  if (asks === "customersWaitMs" || asks === "failbackMs") return null;
  if (mode === "consensus") return "raft";
  if (mode === "quorum") return "quorum";
  if (mode === "active-active" && ["siblings", "revision-tree", "certify"].includes(merge)) return "versions";
  if (mode === "active-active") return merge === "crdt" ? "crdt" : "lww";
  if (asks === "staleShare") return "stale-log";
  return asks === "failoverMs" || asks === "failovers" || asks === "downMs" ? "heartbeats" : "logs";
}

const figuresByMetric: Readonly<Record<MeasureName, readonly FigureName[]>> = {
  lostShare: ["lost-writes", "downtime"],
  lostBySide: ["lost-writes", "downtime"],
  downMs: ["downtime", "lost-writes"],
  customersWaitMs: ["clients-wait", "failover-time"],
  lastClientMs: ["last-client", "failover-time"],
  sidesThatSaved: ["writable-sides", "lost-writes"],
  staleShare: ["stale-reads", "write-latency"],
  refusedShare: ["failed-writes", "lost-writes"],
  failovers: ["failovers", "lost-writes"],
  answeredWithin1sShare: ["fast-writes", "stale-reads"],
  failoverMs: ["failover-time", "lost-writes"],
  failbackMs: ["failback-time", "failover-time"],
  readsWhileDown: ["downtime", "reads-while-down"],
  rejectedShare: ["peak-load", "rejected-requests"],
  peakLoad: ["peak-load", "rejected-requests"],
  falseFailovers: ["false-failovers", "downtime"],
  servedShare: ["failed-writes", "downtime"],
  refusedWrites: ["downtime", "lost-writes"],
  writeP50Ms: ["write-latency", "stale-reads"],
  fastBySite: ["latency-by-city"],
  editsKept: ["edits-kept"],
  replicaLagMs: ["peak-load", "lag"],
};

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
  return [...figuresByMetric[act.predict?.truth.metric ?? (act.result === "load" ? "peakLoad" : "downMs")]];
}
