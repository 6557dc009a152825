/**
 * The lab server records that it lost a site (`crash` if the connection closed, `isolate` if it went silent) and that
 * the site is back (`restart` as a new process, `reconnect` as the same one).
 */

import { isDisruptive } from "../../../cluster/faults/all";
import type { SiteId } from "../../../protocol/ids";
import { noteIn } from "../../../protocol/note";
import type { TraceEvent } from "../../../protocol/trace";
import type { Interval } from "../interval";
import { createDirectLinks, minGapMs } from "./direct-links";
import type { Fault } from "./faults";
import { faultIn } from "./faults";
import type { Absence } from "./physical-faults";
import { linkLagMs, physicalFaultsOf } from "./physical-faults";
import type { ResolvedAbsence } from "./separations";

/** A silent site is dated from its last heartbeat, which can be this much earlier than its failure. */
export const heartbeatGapMs = 1_500;

const maxAbsences = 500;

export function createAbsences(sites: readonly SiteId[], serverOutages: readonly Interval[]) {
  const all: Absence[] = [];
  const links = createDirectLinks();
  const lastEventMs = new Map<string, number>();
  const lastAnswerMs = new Map<string, number>();
  const resolved = new WeakMap<Absence, readonly Fault[]>();
  /** The earliest time about which something was learnt since the absences were last resolved. */
  let newsMs = Infinity;
  let nowMs = 0;

  /** A site may have answered a client after its last heartbeat. */
  function startMsOf(site: SiteId, heardMs: number): number {
    const answeredMs = lastAnswerMs.get(site) ?? 0;
    return answeredMs > heardMs && answeredMs - heardMs <= heartbeatGapMs ? answeredMs : heardMs;
  }

  function begin(site: SiteId, { do: verb, atMs }: Fault): void {
    const fromMs = startMsOf(site, atMs);
    all.push({
      site,
      fromMs,
      toMs: null,
      hasStopped: verb === "crash",
      lastEventMs: lastEventMs.get(site) ?? 0,
    });
    if (all.length > maxAbsences) all.shift();
    newsMs = Math.min(newsMs, fromMs);
  }

  function end(site: SiteId, atMs: number, hasRestarted?: boolean): void {
    for (const absence of all.filter((each) => each.site === site && each.toMs === null)) {
      absence.toMs = atMs;
      absence.hasStopped = hasRestarted ?? absence.hasStopped;
      newsMs = Math.min(newsMs, absence.fromMs);
    }
  }

  /** Tabs give up their connections while the lab server sleeps, and take a moment to make new ones. */
  const isDueToServer = ({ fromMs, toMs }: Absence) =>
    serverOutages.some(
      (outage) =>
        fromMs >= outage.fromMs - heartbeatGapMs &&
        fromMs <= outage.toMs + heartbeatGapMs &&
        (toMs ?? Infinity) <= outage.toMs + linkLagMs,
    );

  /** Returns the same faults for as long as they hold, so that what was derived from them is kept too. */
  function resolve(absence: Absence): readonly Fault[] {
    const known = resolved.get(absence);
    if (known !== undefined && (absence.toMs ?? nowMs) + minGapMs < newsMs) return known;
    const peers = sites.filter((peer) => peer !== absence.site);
    const gaps = peers.map((peer) => ({ peer, gaps: links.gapsDuring(absence, peer) }));
    const faults = physicalFaultsOf(absence, gaps, all, nowMs).filter(
      (fault) => fault.do === "crash" || !isDueToServer(absence),
    );
    if (known !== undefined && JSON.stringify(faults) === JSON.stringify(known)) return known;
    resolved.set(absence, faults);
    return faults;
  }

  return {
    add(event: TraceEvent): void {
      const { site, atMs, errMs } = event;
      for (const each of all) {
        const isOwn = each.site === site && atMs + errMs < (each.toMs ?? Infinity);
        if (isOwn) each.lastEventMs = atMs;
        // When a site stopped depends on its last event, and on whether its peers have had time to miss it.
        if (each.hasStopped && (isOwn || nowMs < each.fromMs + linkLagMs))
          newsMs = Math.min(newsMs, each.fromMs);
      }
      const note = noteIn(event);
      if (note?.is === "direct-links") newsMs = Math.min(newsMs, atMs);
      nowMs = Math.max(nowMs, atMs);
      lastEventMs.set(site, atMs);
      links.add(event);
      if (event.kind === "ok" && site === "edge") lastAnswerMs.set(event.servedBy, atMs);
      if (site !== "coordinator") return;
      if (note?.is === "stranded") end(note.site, atMs);
      const fault = faultIn(event);
      if (fault?.cause !== "accident" || fault.site === null) return;
      if (isDisruptive(fault.do)) begin(fault.site, fault);
      else end(fault.site, atMs, fault.do === "restart");
    },
    /** Oldest first. */
    all: (): readonly Absence[] => all,
    startMsOf,
    directLinks: links.current,
    /** With what each has turned out to be, so far. */
    resolved(): readonly ResolvedAbsence[] {
      const absences = all.map((absence) => ({ ...absence, faults: resolve(absence) }));
      newsMs = Infinity;
      return absences;
    },
  };
}
