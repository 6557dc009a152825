import { isCertified, votersOf } from "@/lib/protocol/deciders";
import type { SeatPod, SeatSide } from "@/lib/protocol/lab/seat-picture";
import { isHere } from "@/lib/protocol/view";

type Deciders = { readonly near: number; readonly all: number };

/** Where a majority decides, how many of it are among these cities. */
function decidersAmong(cities: readonly string[], { view, sites }: SeatPod): Deciders | null {
  if (view.cluster.mode !== "consensus" && !isCertified(view.cluster)) return null;
  const voters = votersOf(view);
  const near = sites.filter((site) => isHere(site) && cities.includes(site.id) && voters.includes(site.id));
  return { near: near.length, all: voters.length };
}

/** That one number says which side goes on. */
export function decidersWords({ cities }: SeatSide, pod: SeatPod): string | null {
  const deciders = decidersAmong(cities, pod);
  return deciders && `${deciders.near} of the ${deciders.all} voters`;
}

/** Why nobody can be chosen to lead: those who decide are nowhere more than half. Null where somebody can. */
export function noMajorityWords(pod: SeatPod): string | null {
  const { sides, sites } = pod;
  const parts = sides.length > 0 ? sides.map(({ cities }) => cities) : [sites.map(({ id }) => id)];
  const largest = parts
    .flatMap((cities) => decidersAmong(cities, pod) ?? [])
    .reduce<Deciders | null>((a, b) => (a !== null && a.near >= b.near ? a : b), null);
  if (largest === null || 2 * largest.near > largest.all) return null;
  const { near, all } = largest;
  return sides.length > 0
    ? `No quorum: no side has more than ${near} of the ${all} voters.`
    : `No quorum: ${near} of the ${all} voters ${near === 1 ? "is" : "are"} left.`;
}
