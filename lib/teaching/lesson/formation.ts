import { resolveCluster } from "../../cluster/presets/cluster";
import { membershipProblem } from "../../cluster/presets/combinations";
import { err, ok, type Result } from "../../kernel/result";
import type { Cluster } from "../../protocol/cluster";
import type { SiteId } from "../../protocol/ids";
import type { RoomSide } from "../../protocol/lab/room";
import { limits } from "../../protocol/limits";
import { followsAisle, takeAcrossAisle } from "./aisle";
import { withOption } from "./choice";
import { type GlobePoint, nearest, spreadOut } from "./distance";
import type { Act, Lesson } from "./schema";
import { maxSitesFor, minSitesFor, resolveSizes } from "./sizes";

/** A city that has joined when an act starts. */
export type PresentCity = GlobePoint & {
  readonly site: SiteId;
  readonly isBot: boolean;
  readonly isAsleep?: true | undefined;
  readonly side?: RoomSide | undefined;
  /** The number of acts in which it held data (`held`) and was primary (`led`). Lower counts are chosen first. */
  readonly held: number;
  readonly led: number;
};

/** The cluster that the class forms for one act. `customers` are client-only cities. */
export type Formation = {
  readonly cluster: Cluster;
  /** Cities that hold data. The first is the initial primary, if there is one. Under consensus, voters come first. */
  readonly sites: readonly SiteId[];
  readonly customers: readonly { readonly site: SiteId; readonly servedBy: SiteId }[];
};

/** The number of participating cities, including client-only ones. */
export function citiesIn({ sites, customers }: Formation): number {
  return sites.length + customers.length;
}

/**
 * Chooses the cities that hold data and makes each of the others a client of the nearest one. The system caps the
 * size: one for a single server, two for a pair, five voters plus learners for consensus. So does `maxSites`,
 * down to what the system needs. Errors are user-facing.
 */
export function formationOf(
  {
    cluster: patch,
    cities,
    cascade,
    choice,
    view,
    task,
  }: Pick<Act, "cluster" | "cities" | "cascade" | "choice" | "view"> & Partial<Pick<Act, "task">>,
  joined: readonly PresentCity[],
  maxSites = joined.length,
): Result<Formation, string> {
  const atLeast = sitesNeededFor({ cluster: patch, cascade });
  if (atLeast === null) return err(invalidClusterText(patch));
  if (joined.length < atLeast) return err(tooFewCitiesText(atLeast, joined.length));
  // Sleeping cities only make up the numbers, so that the act can start and wait for them.
  const awake = joined.filter(({ isAsleep }) => !isAsleep);
  const here = [...awake, ...joined.filter(({ isAsleep }) => isAsleep)].slice(
    0,
    Math.max(atLeast, awake.length),
  );
  const whole = resolveCluster(resolveSizes(patch, here.length));
  if (!whole.ok) return err(whole.error.expected);
  const wanted = cities ?? (task?.do === "cart" ? cartSites : limits.sitesPerPod);
  const count = clusterSize(
    whole.value,
    Math.min(wanted, here.length, maxSites, maxSitesFor(patch, whole.value)),
    cities,
  );
  const chosen = chooseSites(here, Math.max(atLeast, count), whole.value, view);
  // The options of a choice are comparable only if they run on the same sites. On a board, learners look like voters.
  const hasLearners =
    whole.value.mode === "consensus" && view !== "board" && (choice === undefined || cities === undefined);
  const maxLearners = hasLearners ? Math.max(0, maxSites - chosen.length) : 0;
  const learners = here.filter((city) => !chosen.includes(city)).slice(0, maxLearners);
  const sites = [...chosen, ...learners].map(({ site }) => site);
  const voting = learners.length === 0 ? {} : { raft: { ...patch.raft, voters: chosen.length } };
  const cluster = resolveCluster({
    ...resolveSizes(patch, sites.length),
    ...voting,
    ...(cascade && cascadeOf(sites)),
  });
  if (!cluster.ok) return err(cluster.error.expected);
  const unfit = membershipProblem(cluster.value, sites);
  if (unfit !== null) return err(unfit.expected);
  const customers = here.flatMap((city) => {
    const servedBy = sites.includes(city.site) ? null : nearest(chosen, city);
    return servedBy === null ? [] : [{ site: city.site, servedBy: servedBy.site }];
  });
  return ok({ cluster: cluster.value, sites, customers });
}

/** Each change to a cart goes to every site, and forty would need three times the Wi-Fi of other acts. */
const cartSites = 8;

/** A primary, the upstream replica and one replica below it. */
const minCascadeSites = 3;

/** Null if the act's cluster is invalid at every size. */
export function sitesNeededFor({ cluster, cascade }: Pick<Act, "cluster" | "cascade">): number | null {
  const minSites = minSitesFor(cluster);
  return minSites !== null && cascade ? Math.max(minSites, minCascadeSites) : minSites;
}

/** In an `edit` task, `cities` only limits the authors to those whose words fit on a slide. */
export function citiesMeantFor({ cities = 0, task }: Act): number {
  return task.do === "edit" ? 0 : cities;
}

/** The smallest class in which every act runs at the size that it was written for. */
export function citiesWantedBy({ acts }: Lesson): number {
  return Math.max(...acts.map(citiesWantedFor));
}

/** The same for one act, whichever option the class chooses. */
export function citiesWantedFor(act: Act): number {
  const variants = [act, ...(act.choice?.options ?? []).map((_, option) => withOption(act, option))];
  return Math.max(citiesMeantFor(act), ...variants.map((each) => sitesNeededFor(each) ?? 0));
}

function cascadeOf([, upstream, ...downstream]: readonly SiteId[]): Pick<Cluster, "upstream"> {
  return { upstream: Object.fromEntries(downstream.map((site) => [site, upstream ?? null])) };
}

/** An even number of voters adds no fault tolerance, so round down to odd unless the act sets the size. */
function clusterSize({ mode }: Cluster, count: number, wanted: number | undefined): number {
  return mode === "consensus" && wanted === undefined && count % 2 === 0 ? count - 1 : count;
}

/** Picks sites, preferring students to bots, and both to sleepers. The primary comes first, and geography decides the other roles. */
function chooseSites(
  here: readonly PresentCity[],
  count: number,
  cluster: Cluster,
  view: Act["view"],
): readonly PresentCity[] {
  const rank = ({ isAsleep, isBot }: PresentCity) => (isAsleep ? 2 : Number(isBot));
  const ranked = here.toSorted((a, b) => rank(a) - rank(b) || a.held - b.held || a.led - b.led);
  const students = ranked.filter((city) => rank(city) === 0);
  const chosen = (
    followsAisle({ view }, cluster) && students.length > count
      ? takeAcrossAisle(students, count)
      : ranked.slice(0, count)
  ).toSorted((a, b) => rank(a) - rank(b) || a.led - b.led);
  return orderForRoles(chosen, cluster);
}

function tooFewCitiesText(needed: number, here: number): string {
  const present = here === 1 ? "1 is here" : `${here} are here`;
  return `This act needs ${needed} sites, and ${present}. Add bots, or wait for somebody to join.`;
}

function invalidClusterText(patch: Act["cluster"]): string {
  const cluster = resolveCluster(resolveSizes(patch, 12));
  return cluster.ok ? "This configuration cannot run with any number of sites." : cluster.error.expected;
}

/** Roles follow member order, so this orders the sites to make the roles legible on the map. A primary stays first. */
export function orderForRoles<Place extends GlobePoint>(
  sites: readonly Place[],
  { mode, quorum, failover, monitors }: Cluster,
): readonly Place[] {
  // The first half of the members form one data centre, so they must be adjacent on the map.
  if (mode === "quorum" && quorum.scope !== "any") return [...sites].sort((a, b) => b.lat - a.lat);
  if (mode !== "active-passive" || failover !== "votes") return sites;
  // The first sites run the monitors. Spread them out so that a straight partition does not cut them all off.
  const monitorSites = spreadOut(sites, monitors.count);
  return [...monitorSites, ...sites.filter((site) => !monitorSites.includes(site))];
}
