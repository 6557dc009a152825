import * as z from "zod/mini";

const amount = z.number().check(z.gte(0));
const count = z.int().check(z.gte(0));

/** A site with a capacity traces one sample at this interval. */
export const loadSampleMs = 1000;
/** Live load covers this many samples, so that a gauge does not jump with every request. */
export const liveLoadSamples = 3;

/** A site's work during the last `forMs`. */
export const loadSampleSchema = z.object({
  forMs: amount,
  busyMs: amount,
  /** The cost of all work that arrived: accepted, rejected and replicated. */
  offeredMs: amount,
  /** The part of `offeredMs` for replicated writes, if any. */
  replicationMs: z.optional(amount),
  /** Client operations. */
  accepted: count,
  rejected: count,
  /** How long an operation arriving at the end of the period would queue. */
  waitMs: amount,
});
export type LoadSample = z.infer<typeof loadSampleSchema>;

/** A site's load over a period. */
export const siteLoadSchema = z.object({
  /** The share of the time that it was busy, from 0 to 1. */
  utilization: amount,
  /** Arriving work as a share of its capacity: 1.4 is 140%. */
  offered: amount,
  /** The part of `offered` for replicated writes, if any. */
  replication: z.optional(amount),
  accepted: count,
  rejected: count,
  waitMs: amount,
});
export type SiteLoad = z.infer<typeof siteLoadSchema>;

/** Combines one site's samples, oldest first. */
export function loadOf(samples: readonly LoadSample[]): SiteLoad {
  const sum = (field: keyof LoadSample) => samples.reduce((total, sample) => total + (sample[field] ?? 0), 0);
  const share = (ms: number) => Math.round((1000 * ms) / Math.max(1, sum("forMs"))) / 1000;
  return {
    utilization: Math.min(1, share(sum("busyMs"))),
    offered: share(sum("offeredMs")),
    ...(sum("replicationMs") > 0 && { replication: share(sum("replicationMs")) }),
    accepted: sum("accepted"),
    rejected: sum("rejected"),
    waitMs: Math.round(samples.at(-1)?.waitMs ?? 0),
  };
}
