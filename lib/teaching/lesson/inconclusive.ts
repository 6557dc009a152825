import type { Inconclusive } from "../../protocol/lab/inconclusive";
import type { Waits } from "../../protocol/lab/result/clients";

const explanations: Readonly<Record<Inconclusive, string>> = {
  "cut-short": "That was too short to be sure of the usual outcome.",
  "no-failover": "No replica took over from the failed primary, so there was no failover to time.",
  "wrong-fault": "The primary did not fail in the way that the question describes.",
  "nothing-to-merge": "There was nothing to merge: that needs two sides that both write and then reconnect.",
  "same-value": "The same value was written each time, so we cannot see which write won.",
  "no-requests": "Nobody used the database during the fault, so there was nothing to measure.",
  disturbed: "Sites stalled, left or returned outside the plan, so this may not be the usual outcome.",
  "too-few-cities": "Too few sites took part to show the usual outcome.",
  refused: "The cluster refused one of the act’s steps.",
  unexpected: "This is not the usual outcome of this experiment.",
};

export function describeInterruption({ waitedForStore }: Waits): string {
  const what = waitedForStore ? "could not write to its disk" : "lost contact with the students’ sites";
  return `The lab server ${what} during this act.`;
}

/** Tells the class why no answer is marked. */
export function describeInconclusive(reason: Inconclusive, waits?: Waits): string {
  return reason === "disturbed" && waits?.wasInterrupted ? describeInterruption(waits) : explanations[reason];
}
