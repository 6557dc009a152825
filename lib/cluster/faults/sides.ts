import { type FaultState, isSevered } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import { type RoomSide, roomSideNames } from "../../protocol/lab/room";

type City = { readonly id: SiteId; readonly city: string; readonly lat: number; readonly lon: number };

/** One side of a network partition. Its sites can reach each other, directly or indirectly. */
export type Side = { readonly name: string; readonly sites: readonly SiteId[] };

/** Compass names for sides. `towards` ranks cities along the direction; only the order matters. */
const directions = [
  { name: "North", towards: ({ lat }: City) => lat },
  { name: "South", towards: ({ lat }: City) => -lat },
  { name: "West", towards: ({ lon }: City) => -lon },
  { name: "East", towards: ({ lon }: City) => lon },
] as const;
type Direction = (typeof directions)[number];
const [north, south, west, east] = directions;

/** How a map must arrange sides for their compass names to be true. Null if that is free, or if no one way fits. */
export function axisOfSides(sides: readonly { readonly name: string }[]): "rows" | "columns" | null {
  const has = (direction: Direction) => sides.some(({ name }) => name === direction.name);
  const isByLatitude = has(north) || has(south);
  if (isByLatitude === (has(west) || has(east))) return null;
  return isByLatitude ? "rows" : "columns";
}

/**
 * The sides of a partition, named after the room or else by compass direction, with Left, North and West first. A
 * single city is named after itself. Empty if there is no partition.
 */
export function sidesOf(faults: FaultState, cities: readonly City[]): readonly Side[] {
  const sites = cities.map(({ id }) => id);
  return nameSides(connectedComponents(faults, sites), cities, faults.left);
}

/** The sites on the left of the room, for as long as a partition keeps them from all the others. Otherwise null. */
export function aisleOf(faults: FaultState, sites: readonly SiteId[]): readonly SiteId[] | null {
  const { left } = faults;
  return left && followAisle(connectedComponents(faults, sites), left) ? left : null;
}

function followAisle(groups: readonly (readonly SiteId[])[], left: readonly SiteId[]): boolean {
  const countSides = (sites: readonly SiteId[]) => new Set(sites.map((site) => left.includes(site))).size;
  return countSides(groups.flat()) === 2 && groups.every((group) => countSides(group) === 1);
}

export function nameSides(
  groups: readonly (readonly SiteId[])[],
  cities: readonly City[],
  left?: readonly SiteId[],
): readonly Side[] {
  const parts = groups.map((group) => group.flatMap((site) => cities.find(({ id }) => id === site) ?? []));
  if (parts.length < 2) return [];
  if (left && followAisle(groups, left)) {
    const isLeft = (part: readonly City[]) => part.some(({ id }) => left.includes(id));
    return [
      ...nameHalf(parts.filter(isLeft), roomSideNames.left),
      ...nameHalf(
        parts.filter((part) => !isLeft(part)),
        roomSideNames.right,
      ),
    ];
  }
  const names = sideNames(parts);
  const isLater = ({ name }: Side) => Number(name === south.name || name === east.name);
  return parts
    .map((part, i) => ({ name: names[i] ?? "", sites: part.map(({ id }) => id) }))
    .sort((a, b) => isLater(a) - isLater(b));
}

/** A side of the room keeps its name when single sites are cut off from it, but not when it splits in two. */
function nameHalf(parts: readonly (readonly City[])[], name: string): readonly Side[] {
  const groups = parts.filter((part) => part.length > 1 || parts.length === 1);
  const nameOf = (part: readonly City[]) => (groups.length === 1 ? name : nameAfterCity(part));
  return parts.map((part) => ({
    name: groups.includes(part) ? nameOf(part) : (part[0]?.city ?? ""),
    sites: part.map(({ id }) => id),
  }));
}

const nameAfterCity = (group: readonly City[]) => `The ${group.map(({ city }) => city).sort()[0]} side`;

/**
 * The class in two, left or west first: along the aisle if the seating is known, and otherwise along the meridian
 * that halves the `active` sites. Null unless each half has one of those.
 */
export function halvesOf<Site extends City & { readonly side?: RoomSide | undefined }>(
  sites: readonly Site[],
  active: readonly Site[] = sites,
): readonly [readonly Site[], readonly Site[]] | null {
  const longitudes = active.map(({ lon }) => lon).sort((a, b) => a - b);
  const meridian = longitudes[Math.ceil(longitudes.length / 2)] ?? Infinity;
  const isFirst = ({ side, lon }: Site) => (side ? side === "left" : lon < meridian);
  if (new Set(active.map(isFirst)).size < 2) return null;
  return [sites.filter(isFirst), sites.filter((site) => !isFirst(site))];
}

/** Names the sides of an actual or planned partition. */
export function sideNames(parts: readonly (readonly City[])[]): readonly string[] {
  const groups = parts.filter((part) => part.length > 1);
  const names = groups.length === 1 ? ["The rest"] : namesOf(groups);
  return parts.map((part) => (part.length > 1 ? names[groups.indexOf(part)] : part[0]?.city) ?? "");
}

/** Connected components of the sites over links that work in both directions, largest first. */
export function connectedComponents(
  faults: FaultState,
  sites: readonly SiteId[],
): readonly (readonly SiteId[])[] {
  if (faults.links.length === 0 && sites.length > 0) return [sites];
  return componentsOf(sites, (a, b) => !isSevered(faults, a, b) && !isSevered(faults, b, a));
}

export function componentsOf(sites: readonly SiteId[], areLinked: (a: SiteId, b: SiteId) => boolean) {
  let parts: (readonly SiteId[])[] = [];
  for (const site of sites) {
    const near = parts.filter((part) => part.some((other) => areLinked(site, other)));
    parts = [...parts.filter((part) => !near.includes(part)), [...near.flat(), site]];
  }
  return parts.sort((a, b) => b.length - a.length);
}

/** A side gets a compass name only if all of it lies further that way than the other sides, and otherwise a city's. */
function namesOf(groups: readonly (readonly City[])[]): readonly string[] {
  const opposites: readonly (readonly Direction[])[] = [
    [north, south],
    [south, north],
    [west, east],
    [east, west],
  ];
  const assignments = groups.length === 2 ? opposites : permutations(directions, Math.min(groups.length, 4));
  const score = (assignment: readonly Direction[]) =>
    assignment.reduce((sum, direction, i) => sum + directionFit(groups, i, direction), 0);
  const [best = []] = [...assignments].sort((a, b) => score(b) - score(a));
  return groups.map((group, i) =>
    best[i] && directionFit(groups, i, best[i]) === 1 ? best[i].name : nameAfterCity(group),
  );
}

/** The fraction of (own city, other city) pairs in which side `i` lies further in the given direction. */
function directionFit(groups: readonly (readonly City[])[], i: number, { towards }: Direction): number {
  const own = groups[i] ?? [];
  const others = groups.filter((_, at) => at !== i).flat();
  const pairs = own.flatMap((one) => others.map((other) => towards(one) > towards(other)));
  return pairs.filter(Boolean).length / pairs.length;
}

function permutations<Item>(items: readonly Item[], length: number): readonly (readonly Item[])[] {
  if (length === 0) return [[]];
  return items.flatMap((first) =>
    permutations(
      items.filter((item) => item !== first),
      length - 1,
    ).map((rest) => [first, ...rest]),
  );
}
