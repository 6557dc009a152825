/** Keeps the class's counters countable. A key that holds another type of data would reject every later vote. */

import type { Cluster } from "../cluster";
import { type Operation, unserved } from "../operation";

/** Matches the shared counter, and each student's own. */
export const votesKeys = /^votes(-|$)/;

/** A larger step could take the counter to the end of the safe integers. */
const maxStep = 1_000_000;

/** True if concurrent votes can become versions that somebody has to replace with a put. */
export function resolvesByPut(cluster: Pick<Cluster, "merge"> | undefined): boolean {
  return ["siblings", "siblings-vv", "app", "revision-tree"].some((rule) => rule === cluster?.merge);
}

/** The outcome of an operation that could stop the voting, or null. */
export function votesRefusalOf(op: Operation, mayPutNumber: boolean) {
  if (!votesKeys.test(op.key) || op.f === "get" || op.f === "delete" || op.f === "reserve") return null;
  if (op.f === "put" && mayPutNumber && Number.isSafeInteger(op.value)) return null;
  if (op.f !== "increment")
    return unserved(
      "fail",
      "WRONG_TYPE",
      `The key "${op.key}" counts votes. Increment it, or use another key.`,
    );
  return Math.abs(op.by) > maxStep
    ? unserved("fail", "BAD_OPERATION", "Votes change by at most 1,000,000 at a time.")
    : null;
}
