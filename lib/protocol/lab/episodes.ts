/** The fields of an act's result that `lib/analysis/results/episodes.ts` measures. */

import * as z from "zod/mini";

const optional = z.optional(z.number());

export const primaryChangeFields = {
  /** From the detection of the primary's failure until an operator promoted a site. */
  operatorMs: optional,
  /** Failovers that deposed a healthy primary. Failbacks do not count. */
  falseFailovers: optional,
  /** How long two primaries both acknowledged writes. */
  twoPrimariesMs: optional,
};

export const readBackFields = {
  /** The stale reads that missed a write of the same client. */
  ownStaleReads: optional,
  /** The longest read by a client that had written. */
  readWaitMs: optional,
};
