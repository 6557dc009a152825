import { isPassing } from "../../protocol/error-code";
import { type SiteId, siteIdSchema } from "../../protocol/ids";
import type { Ended } from "../operations";
import { type EventOf, isRead, isServed } from "../outcomes";
import { availabilityIn, type Interval } from "./availability";
import { noticeableMs } from "./outages";

/** A time in which the people of one city asked for writes and had none saved, nor heard that a seat is taken. */
export type Wait = { readonly site: SiteId; readonly fromMs: number; readonly toMs: number };

/** Follows, city by city, who asks and is not served. */
export type Waits = {
  /** A client's write has ended. */
  readonly ended: (write: Ended) => void;
  /** The longest of all, the one under way included. */
  readonly longest: (nowMs: number) => Wait | null;
  /** Write availability in each of `steps` equal intervals up to now. */
  readonly served: (steps: number, nowMs: number, outages: readonly Interval[]) => readonly number[];
  /** Restores a wait whose events are no longer in the trace. */
  readonly recall: (wait: Wait) => void;
};

/** A client that has not retried for this long has given up, in ms. */
const patienceMs = 5_000;

type City = {
  /** When a write of theirs was last served. */
  servedMs: number;
  /** Since when they ask in vain; null while they do not. */
  sinceMs: number | null;
  /** When they were last refused, or gave up. */
  triedMs: number;
};

/** Starts before the first write. `open` are the operations without an answer, `usualMs` is what a saved write takes. */
export function createWaits(
  sites: readonly SiteId[],
  open: () => Iterable<EventOf<"invoke">>,
  usualMs: () => number,
): Waits {
  const cities = new Map<SiteId, City>();
  const over: Wait[] = [];

  function cityOf(site: SiteId): City {
    const city = cities.get(site) ?? { servedMs: 0, sinceMs: null, triedMs: 0 };
    cities.set(site, city);
    return city;
  }

  /** When they first asked for a write that is still open, since one was served. */
  function openSince(site: SiteId, servedMs: number): number {
    let firstMs = Number.POSITIVE_INFINITY;
    for (const call of open()) {
      const isFirst = !isRead(call.f) && call.atMs >= servedMs && call.atMs < firstMs;
      if (isFirst && homeOf(call, sites) === site) firstMs = call.atMs;
    }
    return firstMs;
  }

  function close(site: SiteId, fromMs: number, toMs: number): void {
    if (toMs - fromMs >= noticeableMs) over.push({ site, fromMs, toMs });
  }

  /** They had given up before they asked for this. */
  function hadLeft(city: City, site: SiteId, calledMs: number): void {
    if (city.sinceMs === null || calledMs - city.triedMs <= patienceMs) return;
    close(site, city.sinceMs, city.triedMs);
    city.sinceMs = null;
  }

  /** `graceMs`: for so long after a refusal people are taken to be waiting still. */
  function underWay(nowMs: number, graceMs: number): readonly Wait[] {
    return [...cities].flatMap(([site, { servedMs, sinceMs, triedMs }]): Wait[] => {
      const openMs = openSince(site, servedMs);
      const fromMs = Math.min(sinceMs ?? openMs, openMs);
      const isWaiting = openMs <= nowMs || nowMs - triedMs <= graceMs;
      return fromMs > nowMs ? [] : [{ site, fromMs, toMs: isWaiting ? nowMs : triedMs }];
    });
  }

  /** A gap no longer than the usual latency of a write is no wait. */
  function all(nowMs: number, graceMs: number): readonly Wait[] {
    const leastMs = noticeableMs + usualMs();
    return [...over, ...underWay(nowMs, graceMs)].filter(({ fromMs, toMs }) => toMs - fromMs >= leastMs);
  }

  return {
    ended({ call, end }) {
      const site = homeOf(call, sites);
      if (site === null) return;
      const city = cityOf(site);
      hadLeft(city, site, call.atMs);
      const askedMs = Math.min(city.sinceMs ?? Number.POSITIVE_INFINITY, call.atMs);
      if (end.kind === "ok" || isServed(end.kind, end.error)) {
        if (end.atMs <= city.servedMs) return;
        close(site, Math.max(city.servedMs, Math.min(askedMs, openSince(site, city.servedMs))), end.atMs);
        city.servedMs = end.atMs;
        city.sinceMs = null;
      } else if (isPassing(end.error) && !isGone(call, end.error) && call.atMs >= city.servedMs) {
        city.sinceMs = askedMs;
        city.triedMs = Math.max(city.triedMs, end.atMs);
      }
    },
    // No grace: where they never ask again, a result would count up for seconds and then take them back.
    longest: (nowMs) =>
      all(nowMs, 0).reduce<Wait | null>(
        (longest, wait) => (longest === null || lengthOf(wait) > lengthOf(longest) ? wait : longest),
        null,
      ),
    served(steps, nowMs, outages) {
      if (nowMs === 0) return [];
      const waits = all(nowMs, patienceMs);
      const stepMs = nowMs / steps;
      return Array.from({ length: steps }, (_, i) =>
        availabilityIn({ fromMs: i * stepMs, toMs: (i + 1) * stepMs }, cities.size, waits, outages),
      );
    },
    recall(wait) {
      cityOf(wait.site);
      over.push(wait);
    },
  };
}

/** Where nobody at all was served, no city was. */
export function worstOf(
  wait: Wait | null,
  downMs: number,
): { readonly worstMs: number; readonly worstCity: SiteId | null } {
  return { worstMs: Math.max(downMs, wait === null ? 0 : lengthOf(wait)), worstCity: wait?.site ?? null };
}

/** A client at a failed site fails with it, and is not waiting. */
function isGone({ site }: EventOf<"invoke">, error: string): boolean {
  return site !== "edge" && error === "SITE_DOWN";
}

const lengthOf = ({ fromMs, toMs }: Wait) => toMs - fromMs;

/**
 * The city of a client; null where nobody says. Who writes at a site belongs there. Older traces name no homes: a
 * customer's session is named after its city, as in `lima.1`, and the world's own clients are numbered like the
 * sites that they live near.
 */
export function homeOf({ site, session, home }: EventOf<"invoke">, sites: readonly SiteId[]): SiteId | null {
  if (home !== undefined) return home;
  const number = /^edge-(\d+)$/.exec(session)?.[1];
  if (site === "edge" && number !== undefined) return sites[Number(number) - 1] ?? null;
  const city = siteIdSchema.safeParse(site === "edge" ? /^(.+?)\.\d/.exec(session)?.[1] : site);
  return city.success ? city.data : null;
}
