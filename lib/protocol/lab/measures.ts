/** The metrics that can decide a prediction. Each is one record in `lib/analysis/results/measures.ts`. */
export const measureNames = [
  "lostShare",
  "lostBySide",
  "downMs",
  "customersWaitMs",
  "sidesThatSaved",
  "staleShare",
  "refusedShare",
  "failovers",
  "answeredWithin1sShare",
  "failoverMs",
  "failbackMs",
  "readsWhileDown",
  "rejectedShare",
  "peakLoad",
  "replicaLagMs",
  "editsKept",
  "falseFailovers",
  "servedShare",
  "refusedWrites",
  "lastClientMs",
  "writeP50Ms",
  "fastBySite",
] as const;
export type MeasureName = (typeof measureNames)[number];
export type Measures = Readonly<Record<MeasureName, number | null>>;
