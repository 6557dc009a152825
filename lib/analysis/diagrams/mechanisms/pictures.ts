/** Every picture that an act can name. */

import type { Cluster } from "../../../protocol/cluster";

import { explainsRule, type Mechanism, type PictureName } from "../../../protocol/lab/mechanism";
import { isBackground } from "../../../protocol/seat-name";
import type { ClassResult } from "../../results/class-result";
import { itemsInValue } from "../../results/merged";
import { clientPictures } from "../timelines/clients";
import { primaryPictures } from "../timelines/primaries";
import { recoveryPictures } from "../timelines/recovery";
import { writtenValuesOf } from "../values/register";
import { compareMerged } from "../values/set";
import { valuesOf } from "../values/values";
import { lagOf } from "./lag";
import { extremesOf, latenciesOf, latencyOf } from "./latency";
import type { Picture, PictureEvidence, RunRecord } from "./picture";
import { quorumPictures } from "./quorum-pictures";
import { routingPicture } from "./routing";

/** One of the diagrams that a lab without a lesson shows too. */
function diagram(isWanted: (each: Mechanism) => boolean): Picture["draw"] {
  return ({ mechanisms, endMs, result, attribution, isShown }) =>
    mechanisms.all(endMs, result.merge?.votes ?? null, attribution, isShown).find(isWanted) ?? null;
}

/** The board's rows at the end of the act. Null unless they show a conflict. */
function conflictOf(run: RunRecord): Mechanism | null {
  const values = valuesOf(run, run.endMs);
  if (values === null || values.versions.length < 2) return null;
  const { shape, versions, merged } = values;
  const own = run.result.merged?.own;
  if (shape === "set" && own !== undefined)
    return { ...values, merged: compareMerged(versions, itemsInValue(own)) };
  if (merged === null) return null;
  const isContested = versions.some(
    ({ items, stamp }) => stamp?.isAdjusted || items[0]?.state === "rejected",
  );
  return shape !== "register" || merged.length > 1 || isContested ? values : null;
}

/** How a rule merged the act's value or, failing that, its votes or other data. */
function mergeBy(rule: "lww" | "crdt"): Picture["draw"] {
  const ofOtherData = diagram((each) => explainsRule(each, rule) && each.didRun);
  return (run) => (run.rule.startsWith(rule) ? conflictOf(run) : null) ?? ofOtherData(run);
}

export const pictures: Readonly<Record<PictureName, Picture>> = {
  ...recoveryPictures,
  ...primaryPictures,
  ...clientPictures,
  ...quorumPictures,
  routing: routingPicture,
  rerouting: routingPicture,
  "last-client": routingPicture,
  heartbeats: { label: "Heartbeats before a failover", draw: diagram(({ kind }) => kind === "heartbeats") },
  logs: {
    label: "Logs at a failover",
    draw: diagram((each) => each.kind === "logs" && each.about === "failover"),
  },
  "stale-log": {
    label: "Logs at a stale read",
    draw: diagram((each) => each.kind === "logs" && each.about === "stale-read"),
  },
  lww: { label: "Last-write-wins merge", draw: mergeBy("lww") },
  crdt: { label: "CRDT merge", draw: mergeBy("crdt") },
  raft: { label: "Raft logs and election", draw: diagram(({ kind }) => kind === "raft") },
  latency: { label: "Write latency by site", draw: latencyOf },
  versions: { label: "Conflicting values", draw: conflictOf },
  lag: { label: "Replication lag over time", draw: lagOf },
  text: {
    label: "Insertions and their neighbours in Yjs",
    draw: ({ result: { sentence }, endMs }) =>
      sentence?.insertions.length ? { kind: "text", atMs: endMs, insertions: sentence.insertions } : null,
  },
  load: {
    label: "Load on each site",
    draw: ({ load, endMs }) => load && { kind: "load", atMs: endMs, sites: load.sites },
  },
};

/** An act's picture, and the measurements that figures share with pictures. */
export function illustrate(
  name: PictureName | null,
  evidence: PictureEvidence,
  result: ClassResult,
  cluster: Cluster,
) {
  const isShown = (op: string) => !evidence.isUncounted(op) && (result.isWatched || !isBackground(op));
  const run = { ...evidence, result, cluster, isShown };
  return {
    mechanism: name && pictures[name].draw(run),
    latencies: extremesOf(latenciesOf(run)),
    values: writtenValuesOf(run),
  };
}
