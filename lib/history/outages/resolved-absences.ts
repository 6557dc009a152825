/** The server records only that it lost a site. A whole trace also shows what had happened to that site. */

import { isDisruptive } from "../../faults/all";
import type { Json } from "../../kernel/json";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { type EventOf, siteOf } from "../outcomes";
import { type Absence, createAbsences, faultStartMs, isObserved } from "./absences";
import { createContacts, separationIn } from "./contacts";
import { sitesIn } from "./fault-log";

type FaultEvent = EventOf<"fault">;

/** A site that recorded events for this long after it was last heard was still running. */
const stillRunningMs = 1_000;

/**
 * Rewrites each absence in a causally ordered trace as the ordinary faults that it turned out to be: cut links for as
 * long as the site kept running, and a crash if it then stopped or never returned.
 */
export function withAbsencesResolved(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const observed = events.filter(isObserved);
  if (!observed.some(({ verb }) => verb === "isolate" || verb === "reconnect")) return events;
  const lostNodesOf = findLostNodes(events);
  const resolved = observed
    .flatMap((left, i) => {
      const back = observed.slice(i + 1).find(({ fields }) => siteOf(fields) === siteOf(left.fields));
      if (!isDisruptive(left.verb)) return [];
      if (back?.verb !== "reconnect") return stopOf(left, back, events);
      return cutsOf(left, back.atMs, lostNodesOf(left));
    })
    .sort((a, b) => a.atMs - b.atMs);
  const merged: TraceEvent[] = [];
  for (const event of events) {
    while (resolved[0] !== undefined && resolved[0].atMs <= event.atMs) merged.push(...resolved.splice(0, 1));
    if (!isObserved(event)) merged.push(event);
  }
  return withOverlapsKept([...merged, ...resolved]);
}

/** Returns a lookup of the nodes that an absent site lost. Null if it is not known to have reached any. */
function findLostNodes(events: readonly TraceEvent[]): (left: FaultEvent) => readonly string[] | null {
  const sites = sitesIn(events);
  const contacts = createContacts(sites);
  const tracker = createAbsences();
  for (const event of events) for (const part of [contacts, tracker]) part.add(event);
  const absences = tracker.all();
  const appends = events.filter((event) => event.kind === "append");
  const writing = absences.filter(({ site, fromMs, toMs }) =>
    appends.some((each) => each.site === site && each.atMs > fromMs && each.atMs < (toMs ?? Infinity)),
  );
  return (left) => {
    const isOwn = ({ site, fromMs }: Absence) =>
      site === siteOf(left.fields) && fromMs === faultStartMs(left);
    const absence = absences.find(isOwn);
    if (absence === undefined) return null;
    const reach = contacts.during(absence);
    if (reach.reached.length === 0) return null;
    const isApart = separationIn(absence, reach, { absences, writing }) !== null;
    return ["coordinator", ...(isApart ? reach.gaps.map(({ site }) => site) : [])];
  };
}

function cutsOf(left: FaultEvent, backMs: number, lostNodes: readonly string[] | null): FaultEvent[] {
  const site = siteOf(left.fields) as SiteId;
  const during = (verb: string, repair: string, fields: Json): FaultEvent[] => [
    { ...left, verb, fields, atMs: faultStartMs(left) },
    { ...left, verb: repair, fields, atMs: backMs },
  ];
  if (lostNodes === null) return during("isolate", "reconnect", { site });
  return lostNodes.flatMap((to) => during("cut", "mend", { from: site, to }));
}

function stopOf(left: FaultEvent, back: FaultEvent | undefined, events: readonly TraceEvent[]): FaultEvent[] {
  const site = siteOf(left.fields);
  const fault = (verb: string, atMs: number): FaultEvent => ({ ...left, verb, fields: { site }, atMs });
  const fromMs = faultStartMs(left);
  const toMs = back?.atMs ?? Number.POSITIVE_INFINITY;
  const lastMs =
    events.findLast((event) => event.site === site && event.atMs + event.errMs < toMs)?.atMs ?? 0;
  const restart = back === undefined ? [] : [back];
  if (lastMs - fromMs < stillRunningMs) return [fault("crash", fromMs), ...restart];
  return [fault("isolate", fromMs), fault("crash", lastMs), fault("reconnect", lastMs), ...restart];
}

/** Healing the injected faults does not bring a phone online, and a phone coming online heals no injected fault. */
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
    const lasting = cause === "accident" ? injected : [...physical.values()];
    return [event, ...lasting.map((fault) => ({ ...fault, atMs }))];
  });
}

const linkVerbs = new Set(["partition", "isolate", "cut", "mend", "reconnect", "heal", "reset"]);
