/**
 * The metrics that can decide a prediction. Shares range from 0 to 1. A metric is null if the act has no data for it.
 */
export const measureNames = [
  /** The share of acknowledged writes that were lost. */
  "lostShare",
  /** Who lost writes in a partition: 0 nobody, 1 the side that wrote last, 2 the side whose last write was older. */
  "lostBySide",
  /** The longest time with no acknowledged write anywhere while a client was waiting. */
  "downMs",
  /** Median time from the last fault to a client's next acknowledged write. */
  "customersWaitMs",
  /** Sides that acknowledged writes in the 5 s before the repair. A connected network counts as one side. */
  "sidesThatSaved",
  /** The share of reads that missed a write acknowledged before they started. */
  "staleShare",
  /** The share of completed writes that were not acknowledged. */
  "refusedShare",
  /** Automatic replacements of the primary. Failbacks do not count. */
  "failovers",
  /** Of the writes issued between the first fault and the next step or crash, the share acknowledged within a second. */
  "answeredWithin1sShare",
  /** From the crash or isolation of the primary until a replica had been promoted. */
  "failoverMs",
  /** From a `failback` command until that site was primary again. */
  "failbackMs",
  /** Reads that were served during the longest time without an acknowledged write. */
  "readsWhileDown",
  /** The share of reads and writes that an overloaded site rejected. */
  "rejectedShare",
  /** The work arriving at the busiest site, as a multiple of its capacity. */
  "peakLoad",
  /** The longest time from one site accepting a write until another applied it. Needs a capacity. */
  "replicaLagMs",
  /** The insertions into a text that students made and the merge kept. */
  "editsKept",
  /** Automatic replacements of a primary that was still running. */
  "falseFailovers",
  /** During the last fault, the share of reads or the share of writes that was served, whichever is lower. */
  "servedShare",
  /** Writes that a running site could not acknowledge or, without any, those sent while no primary could. */
  "refusedWrites",
  /** From a failed primary's last acknowledged write until the last client that kept trying was served again. */
  "lastClientMs",
  /** The median time to acknowledge a write, since the first fault. */
  "writeP50Ms",
  /** Whose median write took at most a second: 1 one site's and no other's, 2 every site's, 3 neither was shown. */
  "fastBySite",
] as const;
export type MeasureName = (typeof measureNames)[number];
export type Measures = Readonly<Record<MeasureName, number | null>>;
