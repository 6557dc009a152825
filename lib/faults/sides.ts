import { isServedAcross } from "../protocol/deciders";
import { type FaultState, isSevered } from "../protocol/faults";
import { capitalise, listSides } from "../protocol/format";
import type { SiteId } from "../protocol/ids";
import type { SideSnapshot } from "../protocol/lab/lesson";
import type { PodSnapshot } from "../protocol/lab/snapshot";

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

/**
 * The sides of a partition, named by compass direction with North and West first. A single city is named after
 * itself. Empty if there is no partition.
 */
export function sidesOf(faults: FaultState, cities: readonly City[]): readonly Side[] {
  const cityOf = new Map(cities.map((city) => [city.id, city]));
  const parts = connectedComponents(faults, [...cityOf.keys()]).map((part) =>
    part.flatMap((id) => cityOf.get(id) ?? []),
  );
  if (parts.length < 2) return [];
  const names = sideNames(parts);
  const isLater = ({ name }: Side) => Number(name === south.name || name === east.name);
  return parts
    .map((part, i) => ({ name: names[i] ?? "", sites: part.map(({ id }) => id) }))
    .sort((a, b) => isLater(a) - isLater(b));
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
  const areLinked = (a: SiteId, b: SiteId) => !isSevered(faults, a, b) && !isSevered(faults, b, a);
  let parts: (readonly SiteId[])[] = [];
  for (const site of sites) {
    const near = parts.filter((part) => part.some((other) => areLinked(site, other)));
    parts = [...parts.filter((part) => !near.includes(part)), [...near.flat(), site]];
  }
  return parts.sort((a, b) => b.length - a.length);
}

/** Picks the assignment of compass names that best fits the geography. Two sides always get opposite names. */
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
  return groups.map((group, i) => best[i]?.name ?? `Around ${group[0]?.city}`);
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

export function describePartitionEffect(pod: PodSnapshot): string {
  return describeSides(pod) ?? "No effect: all cities can still reach each other.";
}

/** Describes the effect of cutting one link. */
export function describeCutEffect(pod: PodSnapshot): string {
  return describeSides(pod) ?? pod.hints[0] ?? "No effect: this link carries no traffic.";
}

/**
 * Describes the effect of restoring links. If some remain cut without causing a partition, uses the pod's first hint.
 */
export function describeMendEffect(pod: PodSnapshot): string {
  const allLinksUp = !pod.faults.links.some(({ condition }) => condition.cut || condition.pulled);
  return (
    describeSides(pod) ??
    (allLinksUp ? "All cities can reach each other again." : (pod.hints[0] ?? "Other links are still cut."))
  );
}

/** "North can write. South and Lima cannot write. No primary is reachable." Null where there are no sides. */
function describeSides({ sides }: PodSnapshot): string | null {
  if (sides.length < 2) return null;
  const nameAll = (some: readonly SideSnapshot[]) => capitalise(listSides(some));
  const served = sides.filter(isServedAcross);
  const writing = sides.filter((side) => side.canWrite && !served.includes(side));
  const unavailable = sides.filter(({ canWrite }) => !canWrite);
  const reasons = [...new Set(unavailable.map(({ why }) => why))];
  if (writing.length === sides.length)
    return `${nameAll(writing)} keep accepting writes, but cannot replicate them to each other.`;
  return [
    ...(writing.length > 0 ? [`${nameAll(writing)} can write.`] : []),
    ...(served.length > 0
      ? [`${nameAll(served)} cannot replicate; only clients in cities without a site are still served.`]
      : []),
    ...reasons.map((reason) => {
      const alike = unavailable.filter(({ why }) => why === reason);
      return `${nameAll(alike)} cannot write.${reason === null ? "" : ` ${reason}`}`;
    }),
  ].join(" ");
}
