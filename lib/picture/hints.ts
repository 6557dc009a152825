import { partsOf } from "../faults/sides";
import { type FaultState, isSevered } from "../protocol/faults";
import type { SiteId } from "../protocol/ids";
import type { SitePicture } from "../protocol/lab/picture";
import { isHere, type View } from "../protocol/view";
import { listOf } from "../protocol/words";

/** Sentences shown at most; the first cuts are as good as all. */
const hintsMax = 6;

/**
 * What the console says about the links that are down. Where every site passes on what it has
 * received, a cut link with a path around it stops nothing: that path is named. With one writer,
 * what counts is who no longer hears the primary.
 */
export function hintsFor(
  view: View,
  faults: FaultState,
  live: readonly SiteId[],
  cityOf: (site: SiteId) => string,
): string[] {
  if (view.cluster.mode !== "active-active") return oneWriterHints(view, faults, live, cityOf);
  function hintsOn(from: SiteId, to: SiteId): string[] {
    // A cut in both directions is told once.
    return from > to && isSevered(faults, to, from) ? [] : aroundHint(faults, live, from, to, cityOf);
  }
  const hints: string[] = [];
  // It stops when it has enough: a class cut in two has hundreds of cuts, and each hint searches for a way around.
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

/** After a change of system every site copies the seed (C62). Where all that are here wait for that copy, it never comes by itself. */
function awaitedSeed({ view, sites }: Copying) {
  const here = sites.filter(isHere);
  const isStuck = here.length > 0 && here.every(({ role }) => role === "rebuilding");
  return isStuck ? sites.find(({ id }) => id === view.seed) : undefined;
}

const waitsFor = (city: string) => `Every site is waiting to copy the data from ${city}`;

/** For whoever looks on: whom a pod waits for in vain; null where it does not. */
export function whomAllWaitFor(pod: Copying): string | null {
  const seed = awaitedSeed(pod);
  return seed === undefined ? null : `${waitsFor(seed.city)}.`;
}

/** The same for whoever can help. */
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

/** More cities than these are counted. */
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

/** Fewest hops over links that are not severed; null when there is no way at all. */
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

/**
 * Sites that injected cuts keep from the rest: where the live sites fall apart, every one outside
 * the part that holds the primary, or outside the largest part where there is none.
 */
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
