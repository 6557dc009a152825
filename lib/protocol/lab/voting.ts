import * as z from "zod/mini";
import { siteIdSchema } from "../ids";

/** The voting window of an act in which the class votes only while it is partitioned. */
export const votingSchema = z.object({
  /** In the `last-call`, only offline sites vote. Voting is `extended` if only one side had voted by the end. */
  is: z.enum(["waiting", "opening", "open", "last-call", "extended", "closed"]),
  /** When a timed phase ends, on the pod's clock. Absent while the lesson is paused. */
  untilMs: z.optional(z.number()),
  /** The sites that were asked to go offline. Each times a window of its own, which is `forMs` long. */
  offline: z.array(siteIdSchema),
  forMs: z.number(),
  lastCallMs: z.number(),
  /** The votes that the script casts before the partition, if any. */
  before: z.optional(z.number()),
});
export type Voting = z.infer<typeof votingSchema>;

/**
 * From being cut off until voting opens. The lab takes three heartbeats to isolate a phone that has gone offline, and
 * one that came back before then would hand its votes to every side.
 */
export const votingDelayMs = 4_000;

export function isVotingOpen({ is }: Pick<Voting, "is">): boolean {
  return is === "open" || is === "last-call" || is === "extended";
}

/**
 * Under last-write-wins, simultaneous votes at two connected sites overwrite each other, so a side votes through one.
 * A CRDT needs that only for the comparison, and not if offline sites vote last.
 */
export function votesThroughOneSite({ offline }: Voting, merge: string | undefined): boolean {
  return merge !== "crdt" || offline.length === 0;
}
