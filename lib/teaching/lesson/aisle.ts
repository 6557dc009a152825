/** Which side of the room each site is on, from what the students have said. */

import type { Cluster } from "../../protocol/cluster";
import { isCertified } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import type { RoomSide } from "../../protocol/lab/room";
import type { Act } from "./schema";

/** A student, or a site with its student's answer. */
type Seated = { readonly side?: RoomSide | undefined };

export type RoomSides = ReadonlyMap<SiteId, RoomSide>;

export function haveMostAnswered(students: readonly Seated[]): boolean {
  return 2 * students.filter(({ side }) => side !== undefined).length > students.length;
}

/**
 * Null until most students have answered, and if every site is on one side. Sites without an answer even out the
 * sides from west to east, so that another answer moves at most one of them.
 */
export function roomSidesOf(
  sites: readonly (Seated & { readonly id: SiteId; readonly lon: number })[],
  students: readonly Seated[],
): RoomSides | null {
  if (!haveMostAnswered(students)) return null;
  const open = sites.filter(({ side }) => side === undefined).sort((a, b) => a.lon - b.lon);
  const lacking = Math.ceil(sites.length / 2) - sites.filter(({ side }) => side === "left").length;
  const sides = new Map(
    sites.map((site) => [site.id, site.side ?? (open.indexOf(site) < lacking ? "left" : "right")] as const),
  );
  return new Set(sides.values()).size === 2 ? sides : null;
}

/** The first `count`, but from each side in turn, so that a small cluster spans the aisle. They keep their order. */
export function takeAcrossAisle<Item extends Seated>(items: readonly Item[], count: number): readonly Item[] {
  const turnOf = (item: Item) => items.filter(({ side }) => side === item.side).indexOf(item);
  const taken = items.toSorted((a, b) => turnOf(a) - turnOf(b)).slice(0, count);
  return items.filter((item) => taken.includes(item));
}

export function needsMajority(cluster: Cluster): boolean {
  return cluster.mode === "consensus" || cluster.mode === "quorum" || isCertified(cluster);
}

/** An act on the map is split by a line across it, and one that counts voters or monitors needs sides of its own size. */
export function followsAisle({ view }: Pick<Act, "view">, cluster: Cluster): boolean {
  const hasMonitors = cluster.mode === "active-passive" && cluster.failover === "votes";
  return view === "board" && !needsMajority(cluster) && !hasMonitors;
}
