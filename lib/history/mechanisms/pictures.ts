/** Every picture that an act can name. */

import type { Mechanism } from "../../protocol/lab/mechanism";
import type { PictureName } from "../../protocol/lab/pictures";
import { isBackground } from "../../protocol/seat-name";
import type { ActEvidence } from "../act/act-metrics";
import type { ClassResult } from "../act/class-result";
import type { Picture } from "./picture";

/** One of the diagrams that a lab without a lesson shows too. */
function diagram(isWanted: (each: Mechanism) => boolean): Picture["draw"] {
  return ({ mechanisms, endMs, result, attribution, isShown }) =>
    mechanisms.all(endMs, result.merges, attribution, isShown).find(isWanted) ?? null;
}

export const pictures: Readonly<Record<PictureName, Picture>> = {
  heartbeats: { label: "Heartbeats before a failover", draw: diagram(({ kind }) => kind === "heartbeats") },
  logs: {
    label: "Logs at a failover",
    draw: diagram((each) => each.kind === "logs" && each.about === "failover"),
  },
  "stale-log": {
    label: "Logs at a stale read",
    draw: diagram((each) => each.kind === "logs" && each.about === "stale-read"),
  },
  lww: { label: "Last-write-wins merge", draw: diagram((each) => each.kind === "lww" && each.didRun) },
  crdt: { label: "CRDT merge", draw: diagram((each) => each.kind === "crdt" && each.didRun) },
  raft: { label: "Raft logs and election", draw: diagram(({ kind }) => kind === "raft") },
  quorum: { label: "Read and write quorums", draw: diagram(({ kind }) => kind === "quorum") },
};

export function drawPicture(name: PictureName, evidence: ActEvidence, result: ClassResult): Mechanism | null {
  const isShown = (op: string) => !evidence.isLate(op) && (result.isWatched || !isBackground(op));
  return pictures[name].draw({ ...evidence, result, isShown });
}
