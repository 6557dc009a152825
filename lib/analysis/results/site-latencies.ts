/** How long each site's own clients waited for a write to be acknowledged. */

import type { CityLatency } from "../../protocol/lab/mechanism";
import { quantilesOf } from "../history/outages/latencies";
import type { OpFilter } from "../history/uncounted-requests";
import type { AckedWrite } from "./by-side";
import { fastWriteMs } from "./service";

/** Medians of the writes sent from `sinceMs` on, in the order of `sites`. A site without any is left out. */
export function siteLatenciesOf(
  saved: ReadonlyMap<string, AckedWrite>,
  sites: readonly string[],
  sinceMs: number,
  isCounted: OpFilter,
): CityLatency[] {
  const samples = new Map<string, number[]>(sites.map((site) => [site, []]));
  for (const [op, { by, atMs, tookMs }] of saved)
    if (by !== null && isCounted(op) && atMs - tookMs >= sinceMs) samples.get(by)?.push(tookMs);
  return [...samples].flatMap(([site, sample]) => {
    const { p50 } = quantilesOf(sample);
    return p50 === null ? [] : { site, ms: Math.round(p50) };
  });
}

/** See `measureTable`. One site alone shows nothing about the others. */
export function fastBySite(latencies: readonly CityLatency[]): number | null {
  if (latencies.length === 0) return null;
  const fast = latencies.filter(({ ms }) => ms <= fastWriteMs).length;
  if (latencies.length === 1) return 3;
  if (fast === 1) return 1;
  return fast === latencies.length ? 2 : 3;
}
