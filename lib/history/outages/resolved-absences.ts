/** The server records only that it lost a site. A whole trace also shows what had happened to that site. */

import { isDisruptive } from "../../faults/all";
import type { Json } from "../../kernel/json";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { type EventOf, siteOf } from "../outcomes";
import { faultStartMs, isObserved } from "./absences";
import type { Interval } from "./availability";
import { directLinkGapsIn } from "./direct-links";
import { sitesIn } from "./fault-log";

type FaultEvent = EventOf<"fault">;

/** The event that began an absence, and the one that ended it. */
type Absence = Interval & { readonly left: FaultEvent; readonly back: FaultEvent | undefined };

/** The periods of an absence in which the site's direct link to a peer was down. */
type LinkGaps = { readonly peer: SiteId; readonly gaps: readonly Interval[] };

/** A site that recorded events for this long after it was last heard was still running. */
const stillRunningMs = 1_000;
/** How far a link's traced failure or recovery may lie from the start or end of the absence that it belongs to. */
const linkLagMs = 7_000;

/**
 * Rewrites each absence in a causally ordered trace as the ordinary faults that it turned out to be: cut links for as
 * long as the site kept running, and a crash if it then stopped.
 */
export function withAbsencesResolved(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const absences = absencesIn(events);
  if (absences.length === 0) return events;
  const sites = sitesIn(events);
  const gapsBetween = directLinkGapsIn(events);
  const resolved = absences
    .flatMap((absence) => {
      const site = siteOf(absence.left.fields) as SiteId;
      const peers = sites.filter((peer) => peer !== site);
      const links = peers.map((peer) => ({ peer, gaps: gapsBetween(site, peer, absence) }));
      // A site that fell silent may be asleep or offline. Only a closed connection or a restart shows a crash.
      const { verb } = absence.back ?? absence.left;
      if (verb === "reconnect" || verb === "isolate") return cutsOf(absence, links);
      return stopOf(absence, links, lastHeardMs(absence, links, absences), events);
    })
    .filter(({ atMs }) => Number.isFinite(atMs))
    .sort((a, b) => a.atMs - b.atMs);
  const merged: TraceEvent[] = [];
  for (const event of events) {
    while (resolved[0] !== undefined && resolved[0].atMs <= event.atMs) merged.push(...resolved.splice(0, 1));
    if (!isObserved(event)) merged.push(event);
  }
  return withOverlapsKept([...merged, ...resolved]);
}

function absencesIn(events: readonly TraceEvent[]): readonly Absence[] {
  const observed = events.filter(isObserved);
  return observed.flatMap((left, i) => {
    if (!isDisruptive(left.verb)) return [];
    const back = observed.slice(i + 1).find(({ fields }) => siteOf(fields) === siteOf(left.fields));
    return { left, back, fromMs: faultStartMs(left), toMs: back?.atMs ?? Number.POSITIVE_INFINITY };
  });
}

/** Isolation if the site lost every peer for the whole absence. Otherwise, a cut for each link that it lost. */
function cutsOf({ left, fromMs, toMs }: Absence, links: readonly LinkGaps[]): FaultEvent[] {
  const site = siteOf(left.fields);
  const during = (period: Interval, verb: string, repair: string, fields: Json): FaultEvent[] => [
    { ...left, verb, fields, atMs: period.fromMs },
    { ...left, verb: repair, fields, atMs: period.toMs },
  ];
  const whole = { fromMs, toMs };
  const isWhole = (gap: Interval) => gap.fromMs - fromMs < linkLagMs && gap.toMs >= toMs - linkLagMs;
  if (links.every(({ gaps }) => gaps.some(isWhole))) return during(whole, "isolate", "reconnect", { site });
  return [{ peer: "coordinator", gaps: [whole] }, ...links].flatMap(({ peer, gaps }) =>
    (gaps.some(isWhole) ? [whole] : gaps).flatMap((gap) =>
      during(gap, "cut", "mend", { from: site, to: peer }),
    ),
  );
}

/** The last time that any peer heard the absent site. A peer counts only until it leaves for good. */
function lastHeardMs({ toMs, fromMs }: Absence, links: readonly LinkGaps[], all: readonly Absence[]): number {
  const heardMs = links.map(({ peer, gaps }) => {
    const gone = all.find(({ left, back }) => back === undefined && siteOf(left.fields) === peer);
    const lost = gaps.find((gap) => gap.toMs >= toMs - linkLagMs);
    return Math.min(lost?.fromMs ?? toMs, gone?.fromMs ?? toMs);
  });
  return Math.max(fromMs, ...heardMs);
}

/** The faults of a site that restarted, or whose connection closed for good. It may have kept running for a while without the server. */
function stopOf(
  absence: Absence,
  links: readonly LinkGaps[],
  heardMs: number,
  events: readonly TraceEvent[],
): FaultEvent[] {
  const { left, back, fromMs, toMs } = absence;
  const site = siteOf(left.fields);
  const crashAt = (atMs: number) => [{ ...left, verb: "crash", fields: { site }, atMs }, back ?? []].flat();
  const ownMs = events.findLast((event) => event.site === site && event.atMs + event.errMs < toMs)?.atMs ?? 0;
  const wasHeard = Math.min(heardMs, events.at(-1)?.atMs ?? 0) - fromMs >= linkLagMs;
  if (!wasHeard && ownMs - fromMs < stillRunningMs) return crashAt(fromMs);
  const stopMs = Math.max(ownMs, wasHeard ? heardMs : 0);
  const whileRunning = links.map(({ peer, gaps }) => ({
    peer,
    // The peers lose a site when it stops, which is the crash and not a cut.
    gaps: gaps.flatMap((gap) =>
      gap.fromMs < stopMs - stillRunningMs ? { ...gap, toMs: Math.min(gap.toMs, stopMs) } : [],
    ),
  }));
  return [...crashAt(stopMs), ...cutsOf({ ...absence, toMs: stopMs }, whileRunning)];
}

/**
 * Repeats the faults that a repair would undo although they last. Healing the injected faults does not bring a phone
 * online, and a phone that comes online neither heals an injected fault nor reaches a phone that is still away.
 */
function withOverlapsKept(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const physical = new Map<string, FaultEvent>();
  let injected: FaultEvent[] = [];
  return events.flatMap((event): readonly TraceEvent[] => {
    if (event.kind !== "fault" || !linkVerbs.has(event.verb)) return [event];
    const { verb, atMs, fields, cause } = event;
    if (cause !== "accident") injected = verb === "heal" || verb === "reset" ? [] : [...injected, event];
    else if (isDisruptive(verb)) physical.set(JSON.stringify(fields), event);
    else physical.delete(JSON.stringify(fields));
    if (isDisruptive(verb)) return [event];
    const away = [...physical.values()];
    const lasting =
      cause === "accident" ? [...injected, ...away.filter((each) => undoes(event, each))] : away;
    return [event, ...lasting.map((fault) => ({ ...fault, atMs }))];
  });
}

/** True if a repair restores a link that another site's physical fault still cuts. */
function undoes(repair: FaultEvent, fault: FaultEvent): boolean {
  type Ends = { readonly site?: string; readonly from?: string; readonly to?: string };
  const [mended, cut] = [repair.fields, fault.fields] as [Ends, Ends];
  if (mended.site !== undefined) return cut.to === mended.site;
  return cut.site === mended.to || (cut.from === mended.to && cut.to === mended.from);
}

const linkVerbs = new Set(["partition", "isolate", "cut", "mend", "reconnect", "heal", "reset"]);
