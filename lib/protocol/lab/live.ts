import * as z from "zod/mini";
import { json } from "../trace-stamp";
import { mechanismSchema } from "./mechanism";
import { valuesSchema } from "./values";

const siteValue = z.object({ site: z.string(), value: json });
const waits = z.array(z.object({ site: z.string(), ms: z.number() }));

/** The current state of what an act asks about. Only the reading for that act's figures is present. */
export const liveReadingSchema = z.object({
  /** The script's answered writes, oldest first, and the value that each site shows. */
  values: z.optional(
    z.object({
      key: z.string(),
      /** A write `isLost` once its own site has dropped it. */
      writes: z.array(z.extend(siteValue, { isRejected: z.boolean(), isLost: z.optional(z.boolean()) })),
      /** It has been sent to a paused site. */
      waiting: z.optional(siteValue),
      shown: z.array(siteValue),
    }),
  ),
  /** The versions of the cart, the seats or the price, which the board draws. */
  versions: z.optional(valuesSchema),
  /** How long the latest successful request of each city's students took. */
  writeWaits: z.optional(waits),
  readWaits: z.optional(waits),
  /** The routing picture, as of now. */
  routing: z.optional(mechanismSchema),
  /** After a failover, the outage that lasts until the last client is back. */
  clientOutage: z.optional(z.object({ lastOkMs: z.number(), firstOkMs: z.nullable(z.number()) })),
  /** The class's stale reads, or only those that missed the reader's own write, and its failed requests. */
  stale: z.optional(
    z.object({
      count: z.int(),
      isOwn: z.boolean(),
      /** The stale reads that `count` leaves out. */
      others: z.optional(z.int()),
      failedReads: z.int(),
      failedWrites: z.int(),
    }),
  ),
  /** The same reads, by the site that served them. */
  reads: z.optional(
    z.object({
      isOwn: z.boolean(),
      bySite: z.array(z.object({ site: z.string(), all: z.int(), stale: z.int() })),
    }),
  ),
  /** The writes that a running site has refused since the first fault. */
  refused: z.optional(z.int()),
  /** The site that the latest fault crashed with the loss of its disk. */
  destroyed: z.optional(z.string()),
  /** The lag chart of the replica that is furthest behind. */
  lag: z.optional(mechanismSchema),
  /** In an act about failure detection: whose heartbeats are reaching the coordinator. */
  heartbeats: z.optional(z.array(z.object({ site: z.string(), isOverdue: z.boolean() }))),
  /** In an act about fencing: the sites that have been granted a lease, and have not yet become replicas. */
  leases: z.optional(z.array(z.object({ site: z.string(), isExpired: z.boolean() }))),
  /** For scripts: the class's saved writes that the new primary lacks. */
  lost: z.optional(z.int()),
  falseFailovers: z.optional(z.int()),
});
export type LiveReading = z.infer<typeof liveReadingSchema>;
