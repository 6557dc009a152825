import { cities } from "../../../cluster/presets/cities";
import { type EventOf, isRead, isServed } from "../../../cluster/trace/outcomes";
import { type ErrorCode, isTransientError } from "../../../protocol/error-code";
import { injectedLatencyMs } from "../../../protocol/faults";
import { isOutsider, type NodeId, type SiteId } from "../../../protocol/ids";
import { authorOf, cityOfSeat } from "../../../protocol/seat-name";
import {
  type Condition,
  conditionsDuring,
  isInMinority,
  periodsOf,
  sidesIn,
  stallThresholdMs,
} from "../cluster/conditions";
import type { ClusterHistory } from "../cluster/history";
import { type Interval, intersectionOf, unionOf } from "../interval";
import type { CompletedOp } from "../operations";
import { availabilityIn } from "./availability";
import { noticeableMs, patienceMs } from "./gaps";

/** A period in which one city's clients tried to write and got neither a success nor an application error. */
export type Wait = Interval & { readonly site: SiteId; readonly isOngoing?: boolean };

/** Routed clients without a home count as one more city, null, which no figure names. */
type Home = SiteId | null;
/** `hasFailed`: a write failed or timed out, so the wait was not just a slow answer. */
type HomeWait = Omit<Wait, "site"> & { readonly site: Home; readonly hasFailed?: boolean };

/** The waits that latency does not explain. An ongoing one ends at infinity. */
export type Stalls = {
  readonly byCity: readonly Interval[];
  /** When every city's clients were waiting at once. */
  readonly ofEverybody: readonly Interval[];
  /** When a routed client was waiting although it could have reached a site that accepts writes. */
  readonly ofRoute: readonly Interval[];
};

/** Tracks write unavailability per city. */
type Waits = {
  /** Records a completed write. */
  readonly ended: (write: CompletedOp) => void;
  /** Includes ongoing waits. Time after `nowMs` does not count. */
  readonly longest: (nowMs: number, counts?: (wait: Wait) => boolean) => Wait | null;
  readonly stalls: (nowMs: number) => Stalls;
  /** Write availability in each of `steps` equal intervals up to now. */
  readonly served: (steps: number, nowMs: number, outages: readonly Interval[]) => readonly number[];
  /** Restores a wait whose events are no longer in the trace. */
  readonly restore: (wait: Wait) => void;
};

type CityState = {
  /** When its clients first tried to write. */
  readonly firstMs: number;
  /** Some of its clients use the edge, so they keep trying while its site is down. */
  isRouted: boolean;
  /** When a write was last served. */
  servedMs: number;
  /** Start of the current run of failed writes, or null. */
  sinceMs: number | null;
  /** When a write last failed or timed out. */
  triedMs: number;
  /** That write was not the first of its run, so another is likely to follow. */
  isRetrying: boolean;
};

/** `open` lists pending operations. */
export function createWaits(
  history: ClusterHistory,
  open: () => Iterable<EventOf<"invoke">>,
  typicalLatencyMs: () => number,
): Waits {
  const cities = new Map<Home, CityState>();
  const finished: HomeWait[] = [];

  function cityOf(site: Home, firstMs: number): CityState {
    const city = cities.get(site) ?? {
      firstMs,
      isRouted: false,
      servedMs: 0,
      sinceMs: null,
      triedMs: 0,
      isRetrying: false,
    };
    cities.set(site, city);
    return city;
  }

  /** The start of the city's oldest pending write since `servedMs`. */
  function openSince(site: Home, servedMs: number): number {
    let firstMs = Number.POSITIVE_INFINITY;
    for (const call of open()) {
      const isFirst = !isRead(call.f) && call.atMs >= servedMs && call.atMs < firstMs;
      if (isFirst && findHomeCity(call) === site) firstMs = call.atMs;
    }
    return firstMs;
  }

  function close(site: Home, { sinceMs }: CityState, fromMs: number, toMs: number): void {
    if (toMs - fromMs >= noticeableMs) finished.push({ site, fromMs, toMs, hasFailed: sinceMs !== null });
  }

  /** Ends the city's wait if its clients had given up before this call. */
  function closeIfAbandoned(city: CityState, site: Home, calledMs: number): void {
    if (city.sinceMs === null || calledMs - city.triedMs <= patienceMs) return;
    close(site, city, city.sinceMs, city.triedMs);
    city.sinceMs = null;
  }

  /** Clients count as waiting for `graceMs` after their last failure. */
  function inProgress(nowMs: number, graceMs: number): readonly HomeWait[] {
    return [...cities].flatMap(([site, { servedMs, sinceMs, triedMs, isRetrying }]): HomeWait[] => {
      const openMs = openSince(site, servedMs);
      const fromMs = Math.min(sinceMs ?? openMs, openMs);
      const isWaiting = openMs <= nowMs || nowMs - triedMs <= graceMs;
      const isOngoing = isWaiting || (isRetrying && nowMs - triedMs <= patienceMs);
      return fromMs > nowMs
        ? []
        : [{ site, fromMs, toMs: isWaiting ? nowMs : triedMs, isOngoing, hasFailed: sinceMs !== null }];
    });
  }

  /** Ignores gaps that normal write latency explains. */
  function all(nowMs: number, graceMs: number): readonly Wait[] {
    const usualMs = typicalLatencyMs();
    return [...finished, ...inProgress(nowMs, graceMs)].flatMap(({ site, hasFailed, ...wait }) => {
      const toMs = Math.min(wait.toMs, nowMs);
      const isNoticeable = toMs - wait.fromMs >= noticeableMs + (hasFailed ? 0 : usualMs);
      return site !== null && isNoticeable ? { site, ...wait, toMs } : [];
    });
  }

  function stalls(nowMs: number): Stalls {
    const conditions = history.conditions();
    const usualMs = typicalLatencyMs();
    const waits = [...finished, ...inProgress(nowMs, 0)]
      .filter((wait) => hasStalled(wait, usualMs, conditions))
      .map((wait) => (wait.isOngoing ? { ...wait, toMs: Infinity } : wait));
    let common = unionOf(waits);
    for (const [home, city] of cities) {
      const own = waits.filter(({ site }) => site === home);
      common = intersectionOf(common, unionOf([...own, ...timeWithoutClients(home, city, conditions)]));
    }
    const misrouted = waits
      .filter((wait) => cities.get(wait.site)?.isRouted)
      .flatMap((wait) => {
        const primary = history.views().findLast(({ atMs }) => atMs < wait.toMs)?.primary ?? null;
        return intersectionOf(
          [wait],
          periodsOf(conditions, (now) => hasPathToWriter(wait.site, primary, now)),
        );
      });
    return { byCity: waits, ofEverybody: common, ofRoute: unionOf(misrouted) };
  }

  return {
    stalls,
    ended({ call, end }) {
      const site = findHomeCity(call);
      const city = cityOf(site, call.atMs);
      city.isRouted ||= call.site === "edge";
      closeIfAbandoned(city, site, call.atMs);
      const firstAttemptMs = Math.min(city.sinceMs ?? Number.POSITIVE_INFINITY, call.atMs);
      if (end.kind === "ok" || isServed(end.kind, end.error)) {
        if (end.atMs <= city.servedMs) return;
        close(
          site,
          city,
          Math.max(city.servedMs, Math.min(firstAttemptMs, openSince(site, city.servedMs))),
          end.atMs,
        );
        city.servedMs = end.atMs;
        city.sinceMs = null;
      } else if (leavesWaiting(call, end.error) && call.atMs >= city.servedMs) {
        city.isRetrying = city.sinceMs !== null;
        city.sinceMs = firstAttemptMs;
        city.triedMs = Math.max(city.triedMs, end.atMs);
      }
    },
    // No grace period: if the clients never retry, the result would grow for seconds and then shrink.
    longest: (nowMs, counts = () => true) =>
      all(nowMs, 0)
        .filter(counts)
        .reduce<Wait | null>(
          (longest, wait) => (longest === null || lengthOf(wait) > lengthOf(longest) ? wait : longest),
          null,
        ),
    served(steps, nowMs, outages) {
      if (nowMs === 0) return [];
      const waits = all(nowMs, patienceMs);
      const stepMs = nowMs / steps;
      const count = cities.size - Number(cities.has(null));
      return Array.from({ length: steps }, (_, i) =>
        availabilityIn({ fromMs: i * stepMs, toMs: (i + 1) * stepMs }, count, waits, outages),
      );
    },
    restore(wait) {
      cityOf(wait.site, wait.fromMs);
      finished.push(wait);
    },
  };
}

/** Injected delays count as usual latency, so that a slow answer is no outage. */
function hasStalled(
  { fromMs, toMs, hasFailed }: HomeWait,
  usualMs: number,
  conditions: readonly Condition[],
): boolean {
  const exceeds = (latencyMs: number) => toMs - fromMs >= stallThresholdMs(hasFailed ? 0 : latencyMs);
  return (
    exceeds(usualMs) &&
    conditionsDuring(conditions, fromMs, toMs).every(({ injected }) => exceeds(injectedLatencyMs(injected)))
  );
}

/** Before a city's first client, and while the site that held them all was down. */
function timeWithoutClients(
  home: Home,
  city: CityState,
  conditions: readonly Condition[],
): readonly Interval[] {
  const before = { fromMs: 0, toMs: city.firstMs };
  if (home === null || city.isRouted) return [before];
  return [before, ...periodsOf(conditions, ({ crashed }) => crashed.has(home))];
}

/** True unless a fault lies between a city and the primary or, where there is none, most of the sites. */
function hasPathToWriter(home: Home, primary: SiteId | null, now: Condition): boolean {
  if (primary === null) return home === null || !isInMinority(home, sidesIn(now), now.sites.length);
  const ends: readonly NodeId[] = [home ?? "edge", primary];
  return !now.injected.links.some(({ from, to }) => ends.includes(from) && ends.includes(to));
}

/** True if the client still wants its write. One inside a failed site fails with it. */
function leavesWaiting({ site }: EventOf<"invoke">, error: ErrorCode): boolean {
  if (error === "SITE_DOWN") return site === "edge";
  return isTransientError(error) || error === "OVERLOADED" || error === "TOO_BUSY";
}

const lengthOf = ({ fromMs, toMs }: Wait) => toMs - fromMs;

const studentCities = new Map<string, SiteId>(cities.map(({ id }) => [id, id]));

/** A client's home city, or null if it has none. A local client belongs to its site. */
export function findHomeCity({ site, session, home }: EventOf<"invoke">): SiteId | null {
  // A student stays in their own city, even when a voting window sends their votes through another.
  const student = studentCities.get(cityOfSeat(authorOf(session) ?? ""));
  return student ?? home ?? (isOutsider(site) ? null : site);
}
