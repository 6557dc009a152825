import { connectedComponents } from "../../cluster/faults/sides";
import { isCertified } from "../../protocol/deciders";
import { type FaultState, isSevered } from "../../protocol/faults";
import { listOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { View } from "../../protocol/view";

const maxHints = 6;

/**
 * Console hints about cut links. Active-active sites forward updates, so the hint names any path around the cut. With
 * a primary, it names the sites that have lost contact with it.
 */
export function hintsFor(
  view: View,
  faults: FaultState,
  live: readonly SiteId[],
  cityOf: (site: SiteId) => string,
  linked: readonly SiteId[] = [],
): string[] {
  // Certified writes travel through one ordering site, and are not forwarded.
  if (isCertified(view.cluster)) return [];
  if (view.cluster.mode !== "active-active") return primaryReplicaHints(view, faults, live, cityOf);
  // Sites that have lost only the lab server still forward updates.
  const relays = [...live, ...linked];
  function hintsOn(from: SiteId, to: SiteId): string[] {
    // Report a bidirectional cut once.
    return from > to && isSevered(faults, to, from) ? [] : detourHint(faults, relays, from, to, cityOf);
  }
  const hints: string[] = [];
  // Stop early: a partitioned class has hundreds of cut links, and each hint runs a path search.
  for (const from of live)
    for (const to of live) {
      if (isSevered(faults, from, to)) hints.push(...hintsOn(from, to));
      if (hints.length >= maxHints) return hints;
    }
  return hints;
}

function detourHint(
  faults: FaultState,
  live: readonly SiteId[],
  from: SiteId,
  to: SiteId,
  cityOf: (site: SiteId) => string,
): string[] {
  const path = shortestPath(faults, live, from, to);
  if (path === null) return [`Nothing written at ${cityOf(from)} reaches ${cityOf(to)} any more.`];
  const cities = path.map(cityOf).join(" → ");
  return [`Updates still travel ${cities}, around the cut link ${cityOf(from)} – ${cityOf(to)}.`];
}

/** Longer lists are shown as a count. */
const maxNamedCities = 3;

function primaryReplicaHints(
  { primary }: View,
  faults: FaultState,
  live: readonly SiteId[],
  cityOf: (site: SiteId) => string,
): string[] {
  if (primary === null || !live.includes(primary)) return [];
  const named = (sites: readonly SiteId[]) =>
    sites.length > maxNamedCities ? `${sites.length} sites` : listOf(sites.map(cityOf));
  const primaryName = cityOf(primary);
  const cutFromPrimary = live.filter((site) => isSevered(faults, primary, site));
  const cutToPrimary = live.filter((site) => isSevered(faults, site, primary));
  return [
    cutFromPrimary.length === 1 &&
      `${named(cutFromPrimary)} no longer receives updates from ${primaryName}, so its data is going stale.`,
    cutFromPrimary.length > 1 &&
      `${named(cutFromPrimary)} no longer receive updates from ${primaryName}, so their data is going stale.`,
    cutToPrimary.length > 0 &&
      `${primaryName} no longer receives writes or acknowledgements from ${named(cutToPrimary)}.`,
  ].filter((hint) => hint !== false);
}

/** Breadth-first search over intact links. Null if there is no path. */
function shortestPath(
  faults: FaultState,
  live: readonly SiteId[],
  from: SiteId,
  to: SiteId,
): readonly SiteId[] | null {
  // A map's iterator visits the entries that are added meanwhile, so it serves as the queue.
  const paths = new Map([[from, [from]]]);
  for (const [end, path] of paths) {
    if (end === to) return path;
    for (const next of live)
      if (!paths.has(next) && !isSevered(faults, end, next)) paths.set(next, [...path, next]);
  }
  return null;
}

/** Live sites outside the main side of a partition: the primary's side or, without a primary, the largest. */
export function partitionedSites(
  primary: SiteId | null,
  faults: FaultState,
  live: readonly SiteId[],
): ReadonlySet<SiteId> {
  const parts = connectedComponents(faults, live);
  if (parts.length < 2) return new Set();
  const [largest, second] = parts;
  const isTie = largest?.length === second?.length;
  const main = parts.find((part) => primary !== null && part.includes(primary)) ?? (isTie ? [] : largest);
  return new Set(live.filter((site) => !main?.includes(site)));
}
