/** What an act's clients saw. Every act has these parts. A number is null if there was nothing to measure. */

import * as z from "zod/mini";
import { cityLatencySchema } from "../mechanism";
import { count, measured } from "./parts";

const amount = z.nullable(z.number());

/** Reads are counted from the first fault onwards. */
export const requestsSchema = z.object({
  reads: count,
  staleReads: count,
  /** The stale reads that missed a write of the same client. */
  ownStaleReads: measured(count),
  /** The longest read by a client that had written. */
  readWaitMs: measured(amount),
  /** The reads that were served during the outage. */
  readsWhileDown: measured(count),
  /** Writes issued between the first fault and the next step (`asked`), and acknowledged within a second (`saved`). */
  atOnce: z.object({ asked: count, saved: count }),
  /** Acknowledged writes with an unknown outcome, because their city left before uploading its whole trace. */
  unknownWrites: count,
});
export type Requests = z.infer<typeof requestsSchema>;

/** `writes` and `requests` again, without background traffic. */
export const foregroundSchema = z.object({ saved: count, failed: count, requests: requestsSchema });

export const waitsSchema = z.object({
  /** The longest write outage seen by the clients of any one city. */
  worstMs: z.number().check(z.gte(0)),
  /** These three are the measures of the same names. */
  customersWaitMs: amount,
  lastClientMs: measured(amount),
  writeP50Ms: amount,
  /** Write latency in the fastest city, then in the slowest. Empty if no site's clients wrote. */
  latencies: z.array(cityLatencySchema),
  /** The lab server was down, or the room was empty, during the failover or the outage. */
  wasInterrupted: z.boolean(),
  /** It was interrupted because the lab server could not store its state, as when the disk is full. */
  waitedForStore: z.optional(z.literal(true)),
});
export type Waits = z.infer<typeof waitsSchema>;

/** The measures of the same names. They are judged request by request, so no other part implies them. */
export const readingsSchema = z.object({
  lostBySide: amount,
  fastBySite: amount,
  refusedWrites: amount,
  editsKept: amount,
  servedShare: amount,
  /** The requests that `servedShare` is a share of. Null if it holds for both. */
  leastServed: z.nullable(z.enum(["reads", "writes"])),
  /** Whether writes still succeeded shortly before the repair. Null if there was no fault. */
  isServing: z.nullable(z.boolean()),
});
export type Readings = z.infer<typeof readingsSchema>;
