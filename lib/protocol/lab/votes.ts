/** Keeps the class's counters countable. A key that holds another type of data would reject every later vote. */

import type { Json } from "../../kernel/json";
import { err, ok, type Result } from "../../kernel/result";
import type { Cluster } from "../cluster";
import { everySiteWrites } from "../deciders";
import type { SiteId } from "../ids";
import { type Operation, type Outcome, unserved } from "../operation";
import { siblingValuesOf } from "../siblings";
import type { View } from "../view";

/** Matches the shared counter, and each student's own. */
export const votesKeys = /^votes(-|$)/;

/** True if this site would turn a vote away, so that without a lesson its student votes as a client does. */
export function turnsVotesAway(
  { cluster, primary }: Pick<View, "cluster" | "primary">,
  site: SiteId,
): boolean {
  return !everySiteWrites(cluster.mode) && cluster.writeAt !== "forward" && primary !== site;
}

/** A larger step could take the counter to the end of the safe integers. */
const maxStep = 1_000_000;

type Refusal = ReturnType<typeof unserved>;

const notAVote = (key: string) =>
  unserved("fail", "WRONG_TYPE", `The key "${key}" counts votes. Increment it, or use another key.`);
const badStep = (why: string) => unserved("fail", "BAD_OPERATION", why);

/** Why the teacher's command may not run, or null. Unlike a student, a teacher may lower, set or delete the count. */
export function votesRefusalOf(op: Operation): Refusal | null {
  if (!votesKeys.test(op.key) || op.f === "get" || op.f === "delete" || op.f === "reserve") return null;
  if (op.f === "put" && Number.isSafeInteger(op.value)) return null;
  if (op.f !== "increment") return notAVote(op.key);
  return Math.abs(op.by) > maxStep ? badStep("Votes change by at most 1,000,000 at a time.") : null;
}

/** Lets one student add votes and resolve concurrent counts, and do nothing else to them. */
export function createVotesGuard() {
  const siblingsRead = new Map<string, readonly Json[]>();
  return {
    /** Returns the operation to run. `held` are the conflicting values at the site, for a put that needs no read. */
    admit(
      op: Operation,
      mode: Cluster["mode"] | undefined,
      held?: readonly Json[],
    ): Result<Operation, Refusal> {
      if (!votesKeys.test(op.key) || op.f === "get") return ok(op);
      if (op.f === "put") return resolutionOf(op, held ?? siblingsRead.get(op.key) ?? [], mode);
      if (op.f !== "increment") return err(notAVote(op.key));
      return op.by < 0 || op.by > maxStep
        ? err(badStep("Votes only go up, by at most 1,000,000 at a time."))
        : ok(op);
    },
    learn({ f, key }: Operation, outcome: Outcome): void {
      if (!votesKeys.test(key) || outcome.status !== "ok") return;
      const siblings = f === "get" ? siblingValuesOf(outcome.value) : null;
      if (siblings === null) siblingsRead.delete(key);
      else siblingsRead.set(key, siblings);
    },
  };
}

function resolutionOf(
  op: Extract<Operation, { f: "put" }>,
  versions: readonly Json[],
  mode: Cluster["mode"] | undefined,
): Result<Operation, Refusal> {
  const { key, value } = op;
  const counts = versions.filter((each) => typeof each === "number");
  if (versions.length < 2 || counts.length === 0) return err(notAVote(key));
  const least = Math.min(...counts);
  const sum = counts.reduce((total, count) => total + count);
  if (typeof value !== "number" || !Number.isSafeInteger(value) || value < least || value > sum)
    return err(badStep(`Resolve these votes with a whole number from ${least} to ${sum}.`));
  // A quorum store's put would leave a register. Its increment replaces the siblings, starting from the largest.
  return ok(mode === "quorum" ? { f: "increment", key, by: value - Math.max(...counts) } : op);
}
