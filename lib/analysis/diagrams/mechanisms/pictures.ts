/** Every picture that an act can name. */

import type { Cluster } from "../../../protocol/cluster";

import { explainsRule, type Mechanism, type PictureName } from "../../../protocol/lab/mechanism";
import { isBackground } from "../../../protocol/seat-name";
import type { ClassResult } from "../../results/class-result";
import { clientPictures } from "../timelines/clients";
import { primaryPictures } from "../timelines/primaries";
import { recoveryPictures } from "../timelines/recovery";
import { lagOf } from "./lag";
import { extremesOf, latenciesOf, latencyOf } from "./latency";
import type { Picture, PictureEvidence } from "./picture";
import { quorumPictures } from "./quorum-pictures";
import { routingPicture } from "./routing";
import { hybridClockOf, valuesOf, versionsOf } from "./versions";

/** One of the diagrams that a lab without a lesson shows too. */
function diagram(isWanted: (each: Mechanism) => boolean): Picture["draw"] {
  return ({ mechanisms, endMs, result, attribution, isShown }) =>
    mechanisms.all(endMs, result.merge?.votes ?? null, attribution, isShown).find(isWanted) ?? null;
}

const lastWriteWins = diagram((each) => explainsRule(each, "lww") && each.didRun);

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
  lww: {
    label: "Last-write-wins merge",
    draw: (run) => (run.rule === "lww-hlc" ? hybridClockOf(run) : lastWriteWins(run)),
  },
  crdt: { label: "CRDT merge", draw: diagram((each) => explainsRule(each, "crdt") && each.didRun) },
  raft: { label: "Raft logs and election", draw: diagram(({ kind }) => kind === "raft") },
  latency: { label: "Write latency by site", draw: latencyOf },
  versions: { label: "Conflicting values", draw: versionsOf },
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
    values: valuesOf(run),
  };
}
