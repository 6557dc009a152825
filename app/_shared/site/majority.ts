import { usesConsensus, votersOf } from "@/lib/protocol/deciders";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";
import { isSiteRunning } from "@/lib/protocol/view";

type VoterCount = { readonly reachable: number; readonly total: number };

/** Live voters among `cities` (`reachable`) and voters in total (`total`). Null unless the cluster needs a majority. */
export function votersAmong(cities: readonly string[], { view, sites }: SeatPod): VoterCount | null {
  if (!usesConsensus(view.cluster)) return null;
  const voters = votersOf(view);
  const reachable = sites.filter(
    (site) => (isSiteRunning(site) || site.isLinked) && cities.includes(site.id) && voters.includes(site.id),
  );
  return { reachable: reachable.length, total: voters.length };
}

/** Explains that no side has a majority of the voters; null if one does, or none is needed. */
export function describeNoMajority(pod: SeatPod): string | null {
  const { sides, sites } = pod;
  const parts = sides.length > 0 ? sides.map(({ cities }) => cities) : [sites.map(({ id }) => id)];
  const largest = parts
    .flatMap((cities) => votersAmong(cities, pod) ?? [])
    .reduce<VoterCount | null>((a, b) => (a !== null && a.reachable >= b.reachable ? a : b), null);
  if (largest === null || 2 * largest.reachable > largest.total) return null;
  const { reachable, total } = largest;
  return sides.length > 0
    ? `No quorum: no side has more than ${reachable} of the ${total} voters.`
    : `No quorum: ${reachable} of the ${total} voters ${reachable === 1 ? "is" : "are"} responding.`;
}
