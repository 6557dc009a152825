import * as z from "zod/mini";
import { siteIdSchema } from "../../ids";
import { count, measured } from "./parts";

/** Every change of primary. The part `failover` has only the one that the result is about. */
export const primaryChangesSchema = z.object({
  /** Includes failbacks and the unplanned ones. */
  count,
  /** Caused by a phone that slept, stalled or left unasked. */
  unplanned: z.array(z.object({ from: siteIdSchema, to: siteIdSchema })),
  /** The planned, automatic replacements of the primary. Failbacks do not count. */
  failovers: measured(count),
  /** Those of them that deposed a healthy primary. */
  falseFailovers: measured(count),
  /** How long two primaries both acknowledged writes. */
  twoPrimariesMs: measured(z.number()),
  /** From the detection of the primary's failure until an operator promoted a site. Null if none did. */
  operatorMs: z.nullable(z.number()),
  /** From the first successful `failback` command until that site was primary again. Null without one. */
  failbackMs: z.nullable(z.number()),
});
export type PrimaryChanges = z.infer<typeof primaryChangesSchema>;
