export type Interval = { readonly fromMs: number; readonly toMs: number };

const overlap = (a: Interval, b: Interval): Interval => ({
  fromMs: Math.max(a.fromMs, b.fromMs),
  toMs: Math.min(a.toMs, b.toMs),
});

/** The total time that these intervals spend inside `window`. */
function timeWithin(window: Interval, intervals: readonly Interval[]): number {
  return intervals.reduce((sum, interval) => {
    const { fromMs, toMs } = overlap(window, interval);
    return sum + Math.max(0, toMs - fromMs);
  }, 0);
}

/**
 * Write availability during `window`, from 0 to 1: the share of cities whose clients were not kept waiting for a write.
 * It is 0 during an outage, including for clients that were idle or have no home city.
 */
export function availabilityIn(
  window: Interval,
  cities: number,
  waits: readonly Interval[],
  outages: readonly Interval[],
): number {
  const alreadyCountedMs = outages
    .map((outage) => overlap(window, outage))
    .filter(({ fromMs, toMs }) => toMs > fromMs)
    .reduce((sum, outage) => sum + timeWithin(outage, waits), 0);
  const waitingMs = (timeWithin(window, waits) - alreadyCountedMs) / Math.max(1, cities);
  return Math.max(0, 1 - (timeWithin(window, outages) + waitingMs) / (window.toMs - window.fromMs));
}
