import * as z from "zod/mini";
import { siteIdSchema } from "../ids";

/** The voting window of an act in which the class votes only while it is partitioned. */
export const votingSchema = z.object({
  /** For those who are connected. Voting is `extended` if it has opened again because only one side has voted. */
  is: z.enum(["waiting", "opening", "open", "extended", "closed"]),
  /** When `opening` or `open` ends, on the pod's clock. Absent while the lesson is paused. */
  untilMs: z.optional(z.number()),
  /** The sites that were asked to go offline. Each times a window of its own, which is `forMs` long. */
  offline: z.array(siteIdSchema),
  forMs: z.number(),
});
export type Voting = z.infer<typeof votingSchema>;

/**
 * From being cut off until voting opens. The lab takes three heartbeats to isolate a phone that has gone offline, and
 * one that came back before then would hand its votes to every side.
 */
export const votingDelayMs = 4_000;

export function isVotingOpen({ is }: Pick<Voting, "is">): boolean {
  return is === "open" || is === "extended";
}
