/** A phone that loses the lab server may keep its direct links. Who received whose writes shows which ones it kept. */

import { reduceFaults } from "../../faults/reducer";
import type { FaultState } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { isArrival } from "../outcomes";
import { createRecent } from "../recent";
import { maxTrackedWrites } from "../writes/judge";
import { type Absence, heartbeatGapMs } from "./absences";

type Contacts = {
  readonly add: (event: TraceEvent) => void;
  /** The sites with which the absent site kept exchanging writes throughout its absence. */
  readonly during: (absence: Absence) => readonly SiteId[];
};

/** When a write reached each site, including its author. Sites are identified by their index. */
type Spread = { author: number; readonly atMs: number[] };

/** A write that took longer than this to arrive had to wait for its link. */
const promptMs = 2_000;

export function createContacts(sites: readonly SiteId[]): Contacts {
  const spreads = createRecent<string, Spread>(maxTrackedWrites);
  /** Answers for absences that have ended. They outlast the writes that prove them. */
  const known = new Map<Absence, readonly SiteId[]>();
  let earliestNewsMs = Number.POSITIVE_INFINITY;

  function contactsOf({ site, fromMs, toMs }: Absence): readonly SiteId[] {
    const own = sites.indexOf(site);
    const endMs = toMs ?? Number.POSITIVE_INFINITY;
    const reached = new Set<number>();
    const missed = new Set<number>([own]);
    for (const { author, atMs } of spreads.entries.values()) {
      const sentMs = atMs[author];
      if (sentMs === undefined || sentMs <= fromMs || sentMs >= endMs) continue;
      for (const peer of author === own ? sites.keys() : [author]) {
        const arrivedMs = atMs[author === own ? peer : own];
        if (arrivedMs === undefined || arrivedMs - sentMs > promptMs) missed.add(peer);
        // An absence is dated by heartbeats, so a delivery near either end proves nothing.
        else if (sentMs > fromMs + heartbeatGapMs && arrivedMs < endMs - heartbeatGapMs) reached.add(peer);
      }
    }
    return sites.filter((_, peer) => reached.has(peer) && !missed.has(peer));
  }

  return {
    add(event) {
      if (!isArrival(event)) return;
      const site = sites.indexOf(event.site as SiteId);
      if (site === -1) return;
      const spread = spreads.get(event.op) ?? { author: -1, atMs: [] };
      if (spread.atMs.length === 0) spreads.set(event.op, spread);
      spread.atMs[site] ??= event.atMs;
      if (event.kind === "append") spread.author = site;
      earliestNewsMs = Math.min(earliestNewsMs, event.atMs);
    },
    during(absence) {
      for (const each of known.keys()) if (earliestNewsMs <= (each.toMs ?? 0) + promptMs) known.delete(each);
      earliestNewsMs = Number.POSITIVE_INFINITY;
      const contacts = known.get(absence) ?? contactsOf(absence);
      if (absence.toMs !== null) known.set(absence, contacts);
      return contacts;
    },
  };
}

/** `writing` holds the absences during which their site acknowledged writes. */
type Attendance = {
  readonly sites: readonly SiteId[];
  readonly absences: readonly Absence[];
  readonly writing: readonly Absence[];
};

/** False if the site lost only the server: it still reached a connected site, or every site that showed signs of life. */
export function wasApart(
  { site, fromMs, toMs }: Absence,
  contacts: readonly SiteId[],
  { sites, absences, writing }: Attendance,
): boolean {
  if (contacts.length === 0) return true;
  const isIn = (list: readonly Absence[], peer: SiteId) =>
    list.some(
      (each) => each.site === peer && each.fromMs < (toMs ?? Infinity) && (each.toMs ?? Infinity) > fromMs,
    );
  if (contacts.some((peer) => !isIn(absences, peer))) return false;
  return sites.some(
    (peer) => peer !== site && !contacts.includes(peer) && (!isIn(absences, peer) || isIn(writing, peer)),
  );
}

/** Cuts each group off from the other sites. Groups that share a site are joined, unless that site was ever alone. */
export function severedBy(
  groups: readonly (readonly SiteId[])[],
  faults: FaultState,
  sites: readonly SiteId[],
): FaultState {
  let joined: SiteId[][] = [];
  for (const group of groups.filter(({ length }) => length > 1)) {
    const near = joined.filter((other) => other.some((site) => group.includes(site)));
    joined = [...joined.filter((other) => !near.includes(other)), [...new Set([...group, ...near.flat()])]];
  }
  return [...joined, ...groups.filter(({ length }) => length === 1)].reduce(
    (state, group) => reduceFaults(state, { do: "partition", groups: [[...group]] }, sites),
    faults,
  );
}
