/**
 * What an act can be asked for as one number, so that a prediction has a truth. Shares
 * run from 0 to 1. A measure is null where the act has not seen what it is about.
 */
export const measureNames = [
  /** Saved writes that are gone, of all that were saved. */
  "lostShare",
  /** Whose saved writes a cut cost: 0 nobody's, 1 the smaller side's, 2 those of the side whose last write was the older one. */
  "lostBySide",
  /** The longest time for which no write was saved anywhere while somebody waited for one. */
  "downMs",
  /** From the last break until a customer's next write was saved; the median of all customers. */
  "customersWaitMs",
  /** Sides that still saved writes in the last 5 s before the repair; an uncut network is one side. */
  "sidesThatSaved",
  /** Reads that lacked a write which had been saved before they were asked, of all reads. */
  "staleShare",
  /** Writes that ended without being saved, of all that ended. */
  "refusedShare",
  "failovers",
  /** Writes saved within a second, of those asked between the first break and what the act did next. */
  "answeredWithin1sShare",
  /** From the crash or isolation of the primary until a replica had been promoted. */
  "failoverMs",
] as const;
export type MeasureName = (typeof measureNames)[number];
export type Measures = Readonly<Record<MeasureName, number | null>>;
