import { isServedAcross } from "@/lib/protocol/deciders";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";

type Side = SeatPod["sides"][number];

/** The sides with each routed client on the one that serves it, since no partition lies between the two. */
export function sidesAsServed<Each extends Side>(
  sides: readonly Each[],
  sites: readonly { readonly id: string }[],
): readonly Each[] {
  const serving = sides.find((side) => side.canWrite && !isServedAcross(side));
  if (serving === undefined) return sides;
  const isClient = (city: string) => !sites.some(({ id }) => id === city);
  const routed = sides.filter(isServedAcross).flatMap(({ cities }) => cities.filter(isClient));
  return sides.map((side) => ({
    ...side,
    cities:
      side === serving ? [...side.cities, ...routed] : side.cities.filter((city) => !routed.includes(city)),
  }));
}
