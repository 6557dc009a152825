import { hash32 } from "../../kernel/random";
import type { Cluster } from "../../protocol/cluster";
import { votersOf } from "../../protocol/deciders";
import type { NodeId, SiteId } from "../../protocol/ids";
import type { Verb } from "../../protocol/verb";
import { needsMajority, type RoomSides } from "./aisle";
import { type GlobePoint, squaredChordDistance } from "./distance";
import { type BreakVerb, type PlacedVerb, type PlaceholderName, placeholderNames } from "./schema";

/** The sites behind each placeholder. Fixed at the act's first verb, regardless of later failovers. */
export type ResolvedPlaceholders = Readonly<Record<PlaceholderName, readonly SiteId[]>>;

export type PlacedSite = GlobePoint & { readonly site: SiteId; readonly isBot?: boolean };

/**
 * Resolves the placeholders over the sites that hold data. A line across the map splits them into `$few` (at most
 * half) and `$many`, unless the `aisle` does. If there are learners, the split is counted in voters and `$random` is a voter. `chance` seeds
 * `$random`, so that it varies between rounds but is stable on replay.
 */
export function resolvePlaceholders(
  sites: readonly PlacedSite[],
  options: {
    readonly leader: SiteId | null;
    readonly leaderIn?: "few" | "many" | undefined;
    readonly cluster: Cluster;
    /** `$spared` is everybody else, if that leaves a student on its side and a site on the other. */
    readonly crashedSide?: readonly SiteId[] | undefined;
    readonly chance: string;
    /** Default: every site. */
    readonly awake?: readonly SiteId[] | undefined;
    readonly aisle?: { readonly sides: RoomSides; readonly isPartitioned: boolean } | undefined;
    /** If set, `$random` is the first of these that qualifies. */
    readonly preferred?: readonly SiteId[] | undefined;
  },
): ResolvedPlaceholders {
  const all = sites.map(({ site }) => site);
  const leader = options.leader ?? all[0];
  const { awake = all } = options;
  // Each side needs somebody who can write. Where majorities matter, sleeping sites count towards them.
  const split =
    needsMajority(options.cluster) || awake.length < 2
      ? sites
      : sites.filter(({ site }) => awake.includes(site));
  const few =
    leader === undefined ? [] : (sideOfAisle(all, leader, options) ?? smallerSide(split, leader, options));
  const others = all.filter((site) => site !== leader);
  const voters = votersOf({ members: all, cluster: options.cluster }).filter((site) => site !== leader);
  const candidates = voters.filter((site) => awake.includes(site));
  const random =
    options.preferred?.find((site) => candidates.includes(site)) ??
    candidates[hash32(options.chance) % Math.max(1, candidates.length)] ??
    voters[0] ??
    leader;
  const spared = sites.filter(
    ({ site }) => awake.includes(site) && options.crashedSide?.includes(site) === false,
  );
  const isSparedSide = spared.some(({ isBot }) => !isBot) && spared.length < awake.length;
  return {
    $leader: leader === undefined ? [] : [leader],
    $replicas: others,
    $all: all,
    $random: random === undefined ? [] : [random],
    $few: few,
    // A scripted operation goes to the first of them.
    $many: all
      .filter((site) => !few.includes(site))
      .sort((a, b) => Number(awake.includes(b)) - Number(awake.includes(a))),
    $spared: isSparedSide ? spared.map(({ site }) => site) : few,
    $upstream: others.filter((site) => Object.values(options.cluster.upstream).includes(site)),
  };
}

/**
 * The primary's side or the other, as the act asks, or else the smaller. Null unless both have a site that is awake.
 * A sleeping site stays on its side of a partition, but is not waited for in a step by hand.
 */
function sideOfAisle(
  all: readonly SiteId[],
  leader: SiteId,
  { aisle, leaderIn, awake = all }: Parameters<typeof resolvePlaceholders>[1],
): readonly SiteId[] | null {
  if (aisle === undefined) return null;
  const isNear = (site: SiteId) => aisle.sides.get(site) === aisle.sides.get(leader);
  const present = all.filter((site) => awake.includes(site));
  const near = present.filter(isNear).length;
  if (near === 0 || near === present.length) return null;
  const isLeaderInFew = leaderIn === undefined ? 2 * near < present.length : leaderIn === "few";
  const asleep = aisle.isPartitioned ? all.filter((site) => !awake.includes(site)) : [];
  return [...present, ...asleep].filter((site) => isNear(site) === isLeaderInFew);
}

/** The direction in which a line sweeps the map until it has passed half of the sites. */
type Direction = readonly [north: number, east: number];

/** Sweeps that give a west-to-east dividing line. */
const horizontal: readonly Direction[] = [
  [1, 0],
  [-1, 0],
];
const vertical: readonly Direction[] = [
  [0, 1],
  [0, -1],
];
/** Used only to get students on both sides. The slopes allow for the cities spanning an area of about 3:1. */
const tilted: readonly Direction[] = [3, -3, 1, -1, 9, -9].flatMap((north): Direction[] => [
  [north, 1],
  [north, -1],
]);

function smallerSide(
  sites: readonly PlacedSite[],
  leader: SiteId,
  { leaderIn, cluster }: Parameters<typeof resolvePlaceholders>[1],
): readonly SiteId[] {
  const voters = votersOf({ members: sites.map(({ site }) => site), cluster });
  const monitorSites = monitorsOf(sites, cluster);
  const isFit = (few: readonly SiteId[]) =>
    (leaderIn === undefined || few.includes(leader) === (leaderIn === "few")) &&
    // The side without the primary needs enough monitors to elect a new one.
    2 * monitorSites.filter((site) => few.includes(site) === few.includes(leader)).length <=
      Math.max(1, monitorSites.length);
  const endsOf = (directions: readonly Direction[]) =>
    directions.map((direction) => half(sortAlong(sites, direction), voters)).filter(isFit);
  const ends = endsOf([...horizontal, ...vertical]);
  // A horizontal line is easiest to read. If majorities do not matter, shift it to get students on both sides.
  const shifts = Array.from(
    { length: needsMajority(cluster) ? 0 : 1 + Math.floor(sites.length / 6) },
    (_, n) => n,
  );
  const shifted = shifts.flatMap((n) => endsOf(horizontal).map((few) => few.slice(0, few.length - n)));
  const maxSize = sites.length >> 1;
  const fit = [
    ...[...shifted.filter(isFit), ...ends, ...endsOf(tilted)].filter((few) => splitsStudents(few, sites)),
    ...ends,
    half(sortByDistance(sites, leader, monitorSites, leaderIn === "many" ? "far" : "near"), voters),
  ];
  const [first = []] = fit;
  return fit.find((few) => few.length <= maxSize) ?? trimLearners(first, voters, maxSize);
}

function sortAlong(sites: readonly PlacedSite[], [north, east]: Direction): readonly SiteId[] {
  const along = ({ lat, lon }: GlobePoint) => north * lat + east * lon;
  return [...sites].sort((a, b) => along(a) - along(b)).map(({ site }) => site);
}

/** Students can compare their phones only if there are some on each side. */
function splitsStudents(few: readonly SiteId[], sites: readonly PlacedSite[]): boolean {
  const students = sites.filter(({ isBot }) => isBot !== true);
  return new Set(students.map(({ site }) => few.includes(site))).size > 1;
}

/** Moves the last learners to the other side, for layouts in which every line leaves `$few` with most of the class. */
function trimLearners(few: readonly SiteId[], voters: readonly SiteId[], maxSize: number): readonly SiteId[] {
  const leaving = few.filter((site) => !voters.includes(site)).slice(maxSize - few.length);
  return few.filter((site) => !leaving.includes(site));
}

/** The prefix of `row` with half of the voters, rounded down, and as close as possible to half of all sites. */
function half(row: readonly SiteId[], voters: readonly SiteId[]): readonly SiteId[] {
  const at = row.flatMap((site, place) => (voters.includes(site) ? [place] : []));
  const middle = at.length >> 1;
  const [last = -1, next = row.length] = [at[middle - 1], at[middle]];
  return row.slice(0, Math.min(next, Math.max(last + 1, row.length >> 1)));
}

/** Orders sites by distance from the primary: the fallback if no line puts it on the required side. */
function sortByDistance(
  sites: readonly PlacedSite[],
  leader: SiteId,
  monitorSites: readonly SiteId[],
  which: "near" | "far",
): readonly SiteId[] {
  const centre = sites.find(({ site }) => site === leader);
  if (centre === undefined) return [];
  const rank = ({ site }: PlacedSite) => Number(site !== leader && monitorSites.includes(site));
  const byDistance = [...sites].sort(
    (a, b) => rank(a) - rank(b) || squaredChordDistance(a, centre) - squaredChordDistance(b, centre),
  );
  const names = byDistance.map(({ site }) => site);
  return which === "near" ? names : names.reverse();
}

/** The sites that run a monitor and vote on failover. */
function monitorsOf(sites: readonly PlacedSite[], { mode, failover, monitors }: Cluster): readonly SiteId[] {
  if (mode !== "active-passive" || failover !== "votes") return [];
  return sites.slice(0, monitors.count).map(({ site }) => site);
}

/** Expands a scripted step into one verb for each site or link that it refers to. */
export function expandStep(line: BreakVerb, places: ResolvedPlaceholders): readonly Verb[] {
  const { afterMs: _, when: __, byHand: ___, ...verb } = line;
  return expandVerb(verb as PlacedVerb, places) as readonly Verb[];
}

function expandVerb(verb: PlacedVerb, places: ResolvedPlaceholders): readonly object[] {
  const cities = (node: string) => sitesAt(node, places);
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
  // A client operation goes to a single site.
  return (verb.do === "op" ? sites.slice(0, 1) : sites).map((site) => ({ ...verb, site }));
}

export function sitesAt(node: string, places: ResolvedPlaceholders): readonly string[] {
  return isPlaceholder(node) ? places[node] : [node];
}

function isPlaceholder(node: NodeId | PlaceholderName | string): node is PlaceholderName {
  return placeholderNames.some((place) => place === node);
}
