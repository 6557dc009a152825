import { err, ok, type Result } from "../kernel/result";
import type { Cluster } from "../protocol/cluster";
import type { SiteId } from "../protocol/ids";
import { resolveCluster } from "../scenario/cluster";
import { unfitFor } from "../scenario/combinations";
import { type GlobePoint, nearest, spreadOut } from "./distance";
import type { Act } from "./schema";
import { sitesAtLeast, sitesAtMost, sized } from "./sizes";

/** A city of the class that is there when an act begins. */
export type CityHere = GlobePoint & {
  readonly site: SiteId;
  readonly isBot: boolean;
  /** In how many acts it has held data, and in how many it has led: whoever had less of it goes first. */
  readonly held: number;
  readonly led: number;
};

/** The system that a class makes of itself for one act. */
export type Formation = {
  readonly cluster: Cluster;
  /** Cities that hold data; the first one leads where somebody does. Where a majority decides, those that vote come first. */
  readonly sites: readonly SiteId[];
  readonly customers: readonly { readonly site: SiteId; readonly servedBy: SiteId }[];
};

/** How many cities take part, with data or as customers. */
export function citiesIn({ sites, customers }: Formation): number {
  return sites.length + customers.length;
}

/**
 * Who replicates and who is a customer of whom. The system limits the number: a single server is one city, a
 * pair is two; with consensus at most five vote, and the others are learners. An error says in words how
 * many cities are missing.
 */
export function formationOf(
  { cluster: patch, cities }: Pick<Act, "cluster" | "cities">,
  here: readonly CityHere[],
): Result<Formation, string> {
  const atLeast = sitesAtLeast(patch);
  if (atLeast === null) return err(whyNever(patch));
  if (here.length < atLeast) return err(tooFew(atLeast, here.length));
  const whole = resolveCluster(sized(patch, here.length));
  if (!whole.ok) return err(whole.error.expected);
  const count = howMany(
    whole.value,
    Math.min(cities ?? here.length, here.length, sitesAtMost(patch, whole.value)),
    cities,
  );
  const chosen = inOrder(here, Math.max(atLeast, count), whole.value);
  const learners = whole.value.mode === "consensus" ? here.filter((city) => !chosen.includes(city)) : [];
  const sites = [...chosen, ...learners].map(({ site }) => site);
  const voting = learners.length === 0 ? {} : { raft: { ...patch.raft, voters: chosen.length } };
  const cluster = resolveCluster({ ...sized(patch, sites.length), ...voting });
  if (!cluster.ok) return err(cluster.error.expected);
  const unfit = unfitFor(cluster.value, sites);
  if (unfit !== null) return err(unfit.expected);
  const customers = here.flatMap((city) => {
    const servedBy = sites.includes(city.site) ? null : nearest(chosen, city);
    return servedBy === null ? [] : [{ site: city.site, servedBy: servedBy.site }];
  });
  return ok({ cluster: cluster.value, sites, customers });
}

/** An even number of voters survives no more than one voter less, so a class has odd ones unless an act wants it. */
function howMany({ mode }: Cluster, count: number, wanted: number | undefined): number {
  return mode === "consensus" && wanted === undefined && count % 2 === 0 ? count - 1 : count;
}

/** Who takes part, students before bots. Whoever leads comes first; the map decides the other duties. */
function inOrder(here: readonly CityHere[], count: number, cluster: Cluster): readonly CityHere[] {
  const chosen = [...here]
    .sort((a, b) => Number(a.isBot) - Number(b.isBot) || a.held - b.held || a.led - b.led)
    .slice(0, count)
    .sort((a, b) => Number(a.isBot) - Number(b.isBot) || a.led - b.led);
  return byDuty(chosen, cluster);
}

function tooFew(needed: number, here: number): string {
  const present = here === 1 ? "1 is here" : `${here} are here`;
  return `This act needs ${needed} cities, and ${present}. Add bots, or wait for somebody to join.`;
}

function whyNever(patch: Act["cluster"]): string {
  const cluster = resolveCluster(sized(patch, 12));
  return cluster.ok ? "This configuration cannot run with any number of cities." : cluster.error.expected;
}

/**
 * Sites in the order that gives them their duties, so that these can be seen on a map. Whoever leads stays first
 * where somebody does.
 */
export function byDuty<Place extends GlobePoint>(
  sites: readonly Place[],
  { mode, quorum, failover, monitors }: Cluster,
): readonly Place[] {
  // The first half of the members is one data centre: on a map it must be a half, too.
  if (mode === "quorum" && quorum.scope !== "any") return [...sites].sort((a, b) => b.lat - a.lat);
  if (mode !== "active-passive" || failover !== "votes") return sites;
  // The first ones run the monitors: far from each other, so that no line across the map cuts all of them off.
  const watching = spreadOut(sites, monitors.count);
  return [...watching, ...sites.filter((site) => !watching.includes(site))];
}
