/** What every page shows of an act's result. */

import type { ActResult, ActSnapshot } from "../../protocol/lab/lesson";
import type { Mechanism } from "../../protocol/lab/mechanism";
import { downMsOf } from "../../protocol/lab/result/result";
import { type ClassResult, classResultOf } from "./class-result";

export type Findings = {
  /** False if the experiment did not take place. */
  readonly hasFigures: boolean;
  /** The picture of how it happened. An inconclusive run has none, since it may show something else. */
  readonly mechanism: Mechanism | null;
  readonly result: ClassResult;
};

/** A shorter gap between two writes does not count as downtime. */
export const minDowntimeMs = 100;

export function findingsOf(
  act: Pick<ActSnapshot, "asks" | "does" | "figures"> & { readonly result: ActResult },
): Findings {
  const { verdict, notes, writes, waits } = act.result;
  const { inconclusive } = verdict;
  // An unexpected, short, small or disturbed run still shows its figures, unless they measure the lab server's outage.
  const isPartial = ["unexpected", "cut-short", "disturbed", "too-few-cities"].includes(inconclusive ?? "");
  const lacksEdits = act.does === "edit" && !act.result.sentence?.crdt.kept;
  const hasFigures =
    !lacksEdits &&
    !notes.skippedFault &&
    (isPartial ? writes.saved + downMsOf(act.result) > 0 && !waits.wasInterrupted : inconclusive === null);
  const result = classResultOf(act);
  return {
    hasFigures,
    mechanism: inconclusive === null ? diagramOf(result, act.figures) : null,
    result,
  };
}

function diagramOf(
  { notes: { mechanism }, writes, failover }: ClassResult,
  figures: ActSnapshot["figures"],
): Mechanism | null {
  if (mechanism?.kind === "heartbeats") {
    // It shows the result's time or none. A late record can revise the failure, but not what the class was told.
    const isTimed = failover && (figures?.includes("failover-time") ?? true);
    return { ...mechanism, failedMs: isTimed ? mechanism.atMs - failover.tookMs : undefined };
  }
  // The logs of one failover cannot explain a loss that had other causes too.
  const isPartial =
    mechanism?.kind === "logs" && mechanism.about === "failover" && mechanism.missed !== writes.lost;
  return isPartial ? null : mechanism;
}
