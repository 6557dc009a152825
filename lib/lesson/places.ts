import { hash32 } from "../kernel/random";
import type { Cluster } from "../protocol/cluster";
import { isCertified, votersOf } from "../protocol/deciders";
import type { NodeId, SiteId } from "../protocol/ids";
import type { Verb } from "../protocol/verb";
import { apart, type GlobePoint } from "./distance";
import { type BreakVerb, type PlacedVerb, type PlaceName, placeNames } from "./schema";

/** Which cities each place stands for, from the act's first verb to its end, whoever leads by then. */
export type Places = Readonly<Record<PlaceName, readonly SiteId[]>>;

export type PlacedSite = GlobePoint & { readonly site: SiteId; readonly isBot?: boolean };

/**
 * Looks the places up over the cities that hold data. A class is split where a line could be drawn
 * across the map: `$few` is its smaller part, and of an even number just one half. Where some only learn,
 * it is those who vote that are split so, and `$random` is one of them. `chance` names the act under way,
 * so that `$random` is another copy each time and the same one in every replay.
 */
export function placesOf(
  sites: readonly PlacedSite[],
  options: {
    readonly leader: SiteId | null;
    readonly leaderIn?: "few" | "many" | undefined;
    readonly cluster: Cluster;
    readonly chance: string;
  },
): Places {
  const all = sites.map(({ site }) => site);
  const leader = options.leader ?? all[0];
  const few = leader === undefined ? [] : smallerSide(sites, leader, options);
  const others = all.filter((site) => site !== leader);
  const deciding = votersOf({ members: all, cluster: options.cluster }).filter((site) => site !== leader);
  const random = deciding[hash32(options.chance) % Math.max(1, deciding.length)] ?? leader;
  return {
    $leader: leader === undefined ? [] : [leader],
    $replicas: others,
    $random: random === undefined ? [] : [random],
    $few: few,
    $many: all.filter((site) => !few.includes(site)),
  };
}

/** The way in which a line is pushed over the map until half of the class lies behind it. */
type Way = readonly [north: number, east: number];

/** Across a map a line runs from west to east, or from north to south. */
const level: readonly Way[] = [
  [1, 0],
  [-1, 0],
];
const upright: readonly Way[] = [
  [0, 1],
  [0, -1],
];
/** Tilted only to run between students. A map is some three times as wide as its cities lie high. */
const tilted: readonly Way[] = [3, -3, 1, -1, 9, -9].flatMap((north): Way[] => [
  [north, 1],
  [north, -1],
]);

function smallerSide(
  sites: readonly PlacedSite[],
  leader: SiteId,
  { leaderIn, cluster }: Parameters<typeof placesOf>[1],
): readonly SiteId[] {
  const deciding = votersOf({ members: sites.map(({ site }) => site), cluster });
  const watched = monitorsOf(sites, cluster);
  const isFit = (few: readonly SiteId[]) =>
    (leaderIn === undefined || few.includes(leader) === (leaderIn === "few")) &&
    // The side without the leader must be able to choose another.
    2 * watched.filter((site) => few.includes(site) === few.includes(leader)).length <=
      Math.max(1, watched.length);
  const endsOf = (ways: readonly Way[]) => ways.map((way) => half(inRow(sites, way), deciding)).filter(isFit);
  const ends = endsOf([...level, ...upright]);
  // A level rift is read at a glance. Where no majority counts, it may pass a few cities to run between students.
  const isCounted = cluster.mode === "consensus" || cluster.mode === "quorum" || isCertified(cluster);
  const shifts = Array.from({ length: isCounted ? 0 : 1 + Math.floor(sites.length / 6) }, (_, n) => n);
  const shifted = shifts.flatMap((n) => endsOf(level).map((few) => few.slice(0, few.length - n)));
  const most = sites.length >> 1;
  const fit = [
    ...[...shifted.filter(isFit), ...ends, ...endsOf(tilted)].filter((few) => partsStudents(few, sites)),
    ...ends,
    half(around(sites, leader, watched, leaderIn === "many" ? "far" : "near"), deciding),
  ];
  const [first = []] = fit;
  return fit.find((few) => few.length <= most) ?? trimmed(first, deciding, most);
}

function inRow(sites: readonly PlacedSite[], [north, east]: Way): readonly SiteId[] {
  const along = ({ lat, lon }: GlobePoint) => north * lat + east * lon;
  return [...sites].sort((a, b) => along(a) - along(b)).map(({ site }) => site);
}

/** A few students among bots can compare their phones only where the line runs between them. */
function partsStudents(few: readonly SiteId[], sites: readonly PlacedSite[]): boolean {
  const students = sites.filter(({ isBot }) => isBot !== true);
  return new Set(students.map(({ site }) => few.includes(site))).size > 1;
}

/** Where those who decide lie so that every line leaves most of the class with the few, the last learners change sides. */
function trimmed(few: readonly SiteId[], deciding: readonly SiteId[], most: number): readonly SiteId[] {
  const leaving = few.filter((site) => !deciding.includes(site)).slice(most - few.length);
  return few.filter((site) => !leaving.includes(site));
}

/** The first half of a row of cities: of those who decide exactly, and of all as nearly as that allows. */
function half(row: readonly SiteId[], deciding: readonly SiteId[]): readonly SiteId[] {
  const at = row.flatMap((site, place) => (deciding.includes(site) ? [place] : []));
  const middle = at.length >> 1;
  const [last = -1, next = row.length] = [at[middle - 1], at[middle]];
  return row.slice(0, Math.min(next, Math.max(last + 1, row.length >> 1)));
}

/** Where no line leaves the leader on the side that it should be on: its neighbours, or whoever is farthest. */
function around(
  sites: readonly PlacedSite[],
  leader: SiteId,
  watched: readonly SiteId[],
  which: "near" | "far",
): readonly SiteId[] {
  const centre = sites.find(({ site }) => site === leader);
  if (centre === undefined) return [];
  const rank = ({ site }: PlacedSite) => Number(site !== leader && watched.includes(site));
  const byDistance = [...sites].sort((a, b) => rank(a) - rank(b) || apart(a, centre) - apart(b, centre));
  const names = byDistance.map(({ site }) => site);
  return which === "near" ? names : names.reverse();
}

/** Whoever votes on a failover: the first sites, where each runs a monitor. */
function monitorsOf(sites: readonly PlacedSite[], { mode, failover, monitors }: Cluster): readonly SiteId[] {
  if (mode !== "active-passive" || failover !== "votes") return [];
  return sites.slice(0, monitors.count).map(({ site }) => site);
}

/** The verbs that a line of an act comes to, one for each city that it is about. */
export function performed(line: BreakVerb, places: Places): readonly Verb[] {
  const { afterMs: _, when: __, byHand: ___, ...verb } = line;
  return spread(verb as PlacedVerb, places) as readonly Verb[];
}

function spread(verb: PlacedVerb, places: Places): readonly object[] {
  const cities = (node: string): readonly string[] => (isPlace(node) ? places[node] : [node]);
  if (verb.do === "partition") {
    const groups = verb.groups.map((group) => group.flatMap(cities)).filter((group) => group.length > 0);
    return groups.length === 0 ? [] : [{ ...verb, groups }];
  }
  if ("from" in verb) {
    const pairs = cities(verb.from).flatMap((from) => cities(verb.to).map((to) => ({ from, to })));
    const isDone = (from: string, to: string, before: number) =>
      pairs.slice(0, before).some((pair) => pair.from === to && pair.to === from);
    return pairs
      .filter(({ from, to }, i) => from !== to && !isDone(from, to, i))
      .map((ends) => ({ ...verb, ...ends }));
  }
  if (!("site" in verb)) return [verb];
  const sites = cities(verb.site);
  // One client asks one city.
  return (verb.do === "op" ? sites.slice(0, 1) : sites).map((site) => ({ ...verb, site }));
}

function isPlace(node: NodeId | PlaceName | string): node is PlaceName {
  return placeNames.some((place) => place === node);
}
