import { partsOf } from "../faults/sides";
import { type FaultState, isSevered } from "../protocol/faults";
import type { SiteId } from "../protocol/ids";
import type { SitePicture } from "../protocol/lab/picture";
import { isHere, type View } from "../protocol/view";
import { listOf } from "../protocol/words";

const hintsMax = 6;

/**
 * Console hints about cut links. Active-active sites forward updates, so the hint names any path around the cut. With
 * a primary, it names the sites that have lost contact with it.
 */
export function hintsFor(
  view: View,
  faults: FaultState,
  live: readonly SiteId[],
  cityOf: (site: SiteId) => string,
): string[] {
  if (view.cluster.mode !== "active-active") return oneWriterHints(view, faults, live, cityOf);
  function hintsOn(from: SiteId, to: SiteId): string[] {
    // Report a bidirectional cut once.
    return from > to && isSevered(faults, to, from) ? [] : aroundHint(faults, live, from, to, cityOf);
  }
  const hints: string[] = [];
  // Stop early: a partitioned class has hundreds of cut links, and each hint runs a path search.
  for (const from of live)
    for (const to of live) {
      if (isSevered(faults, from, to)) hints.push(...hintsOn(from, to));
      if (hints.length >= hintsMax) return hints;
    }
  return hints;
}

type Copying = {
  readonly view: Pick<View, "seed">;
  readonly sites: readonly Pick<SitePicture, "id" | "city" | "status" | "role">[];
};

/** After a reconfiguration every site syncs from the seed (C62). Returns it if all present sites are stuck waiting. */
function awaitedSeed({ view, sites }: Copying) {
  const here = sites.filter(isHere);
  const isStuck = here.length > 0 && here.every(({ role }) => role === "rebuilding");
  return isStuck ? sites.find(({ id }) => id === view.seed) : undefined;
}

const waitsFor = (city: string) => `Every site is waiting to copy the data from ${city}`;

/** For spectators: names the seed on which the pod is stuck, or null. */
export function whomAllWaitFor(pod: Copying): string | null {
  const seed = awaitedSeed(pod);
  return seed === undefined ? null : `${waitsFor(seed.city)}.`;
}

/** For the operator: also says how to recover. */
export function whyAllWait(pod: Copying): string | null {
  const seed = awaitedSeed(pod);
  if (seed === undefined) return null;
  const help = isHere(seed) ? "has lost its data. Restart the missing sites" : "is down. Restart it";
  return `${waitsFor(seed.city)}, which ${help}, or reset the lab.`;
}

function aroundHint(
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
const namedMost = 3;

function oneWriterHints(
  { primary }: View,
  faults: FaultState,
  live: readonly SiteId[],
  cityOf: (site: SiteId) => string,
): string[] {
  if (primary === null || !live.includes(primary)) return [];
  const named = (sites: readonly SiteId[]) =>
    sites.length > namedMost ? `${sites.length} cities` : listOf(sites.map(cityOf));
  const leader = cityOf(primary);
  const deaf = live.filter((site) => isSevered(faults, primary, site));
  const unheard = live.filter((site) => isSevered(faults, site, primary));
  return [
    deaf.length === 1 &&
      `${named(deaf)} no longer receives updates from ${leader}, so its data is going stale.`,
    deaf.length > 1 &&
      `${named(deaf)} no longer receive updates from ${leader}, so their data is going stale.`,
    unheard.length > 0 && `${leader} no longer receives writes or acknowledgements from ${named(unheard)}.`,
  ].filter((hint) => hint !== false);
}

/** Breadth-first search over intact links. Null if there is no path. */
function shortestPath(
  faults: FaultState,
  live: readonly SiteId[],
  from: SiteId,
  to: SiteId,
): readonly SiteId[] | null {
  const reached = new Set([from]);
  let paths: (readonly SiteId[])[] = [[from]];
  while (paths.length > 0) {
    const longer: (readonly SiteId[])[] = [];
    for (const path of paths) {
      const end = path.at(-1) ?? from;
      if (end === to) return path;
      for (const next of live) {
        if (reached.has(next) || isSevered(faults, end, next)) continue;
        reached.add(next);
        longer.push([...path, next]);
      }
    }
    paths = longer;
  }
  return null;
}

/** Live sites outside the main side of a partition: the primary's side or, without a primary, the largest. */
export function partitionedSites(
  primary: SiteId | null,
  faults: FaultState,
  live: readonly SiteId[],
): ReadonlySet<SiteId> {
  const parts = partsOf(faults, live);
  if (parts.length < 2) return new Set();
  const [largest, second] = parts;
  const isTie = largest?.length === second?.length;
  const main = parts.find((part) => primary !== null && part.includes(primary)) ?? (isTie ? [] : largest);
  return new Set(live.filter((site) => !main?.includes(site)));
}
