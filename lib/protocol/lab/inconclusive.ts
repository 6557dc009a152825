import * as z from "zod/mini";

/** Why a run cannot answer its act's question. */
export const inconclusiveSchema = z.enum([
  /** The teacher moved on before the experiment was complete. */
  "cut-short",
  /** The planned fault led to no failover that could be timed. */
  "no-failover",
  /** The primary went silent instead of shutting down cleanly, or the reverse. */
  "wrong-fault",
  /** No two sides of the partition both wrote and then met again, so there was nothing to merge. */
  "nothing-to-merge",
  /** The writes that were meant to conflict had the same value. */
  "same-value",
  /** Nobody made the requests that the question is about. */
  "no-requests",
  /** Sites stalled, left or returned outside the plan, which may have changed the outcome. */
  "disturbed",
  /** The act ran with fewer cities than its question is about. */
  "too-few-cities",
  /** The coordinator refused a step, so the experiment did not take place. */
  "refused",
  /** The measurement contradicts the act, or fits none of its answers. */
  "unexpected",
]);
export type Inconclusive = z.infer<typeof inconclusiveSchema>;
