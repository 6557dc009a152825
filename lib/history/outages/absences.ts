/**
 * Physical faults. The lab server records that it lost a site (`crash` if the connection closed, `isolate` if it went
 * silent) and that the site is back (`restart` as a new process, `reconnect` as the same one). These events carry a
 * `reason`, except for `restart`. Which kind of fault it really was shows only once the site's own record arrives.
 */

import { isDisruptive } from "../../faults/all";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { type EventOf, siteOf } from "../outcomes";

type FaultEvent = EventOf<"fault">;

/** A period in which the lab server could not reach a site. `toMs` is null while it lasts. */
export type Absence = { readonly site: SiteId; readonly fromMs: number; toMs: number | null };

export type Absences = {
  readonly add: (event: TraceEvent) => void;
  /** Oldest first. */
  readonly all: () => readonly Absence[];
  /** The sites that fencing has powered off and nobody has restarted. */
  readonly poweredOff: ReadonlySet<string | null>;
};

const maxAbsences = 500;

export function createAbsences(): Absences {
  const all: Absence[] = [];
  const poweredOff = new Set<string | null>();

  function end(site: string | null, atMs: number): void {
    for (const absence of all) if (absence.site === site) absence.toMs ??= atMs;
  }

  return {
    add(event) {
      if (event.kind === "note" && event.site === "coordinator" && event.stranded !== undefined)
        end(event.stranded.site, event.atMs);
      if (event.kind === "fault" && event.verb === "crash" && event.cause === "reaction")
        poweredOff.add(siteOf(event.fields));
      else if (event.kind === "fault" && event.verb === "restart") poweredOff.delete(siteOf(event.fields));
      else if (event.kind === "fault" && event.verb === "reset") poweredOff.clear();
      if (!isObserved(event)) return;
      const site = siteOf(event.fields) as SiteId;
      if (!isDisruptive(event.verb)) end(site, event.atMs);
      else if (all.push({ site, fromMs: faultStartMs(event), toMs: null }) > maxAbsences) all.shift();
    },
    all: () => all,
    poweredOff,
  };
}

/** True for a physical fault detected by the server (`cause: "accident"`), as opposed to an injected one. */
function isObserved(event: TraceEvent): event is FaultEvent & { readonly cause: "accident" } {
  return event.kind === "fault" && event.site === "coordinator" && event.cause === "accident";
}

/** A silent site is dated from its last heartbeat, which can be this much earlier than its failure. */
export const heartbeatGapMs = 1_500;

/** When a fault began. A silent site is detected seconds late, so its event carries the real start. */
export function faultStartMs({ fields, atMs }: FaultEvent): number {
  const { sinceMs } = (fields ?? {}) as { readonly sinceMs?: unknown };
  return typeof sinceMs === "number" ? sinceMs : atMs;
}

/** A site that recorded events for this long after it was last heard was still running. */
const stillRunningMs = 1_000;

/**
 * Rewrites each absence in a causally ordered trace as the ordinary faults that it turned out to be: a partition for as
 * long as the site kept running, and a crash if it then stopped or never returned.
 */
export function withAbsencesResolved(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const observed = events.filter(isObserved);
  if (!observed.some(({ verb }) => verb === "isolate" || verb === "reconnect")) return events;
  const resolved = observed
    .flatMap((left, i) => {
      const back = observed.slice(i + 1).find(({ fields }) => siteOf(fields) === siteOf(left.fields));
      return isDisruptive(left.verb) ? resolve(left, back, events) : [];
    })
    .sort((a, b) => a.atMs - b.atMs);
  const merged: TraceEvent[] = [];
  for (const event of events) {
    while (resolved[0] !== undefined && resolved[0].atMs <= event.atMs) merged.push(...resolved.splice(0, 1));
    if (!isObserved(event)) merged.push(event);
  }
  return withOverlapsKept([...merged, ...resolved]);
}

function resolve(
  left: FaultEvent,
  back: FaultEvent | undefined,
  events: readonly TraceEvent[],
): FaultEvent[] {
  const site = siteOf(left.fields);
  const fault = (verb: string, atMs: number): FaultEvent => ({ ...left, verb, fields: { site }, atMs });
  const fromMs = faultStartMs(left);
  if (back?.verb === "reconnect") return [fault("isolate", fromMs), fault("reconnect", back.atMs)];
  const toMs = back?.atMs ?? Number.POSITIVE_INFINITY;
  const lastMs =
    events.findLast((event) => event.site === site && event.atMs + event.errMs < toMs)?.atMs ?? 0;
  const restart = back === undefined ? [] : [back];
  if (lastMs - fromMs < stillRunningMs) return [fault("crash", fromMs), ...restart];
  return [fault("isolate", fromMs), fault("crash", lastMs), fault("reconnect", lastMs), ...restart];
}

/** Healing the injected faults does not bring a phone online, and a phone coming online heals no injected fault. */
function withOverlapsKept(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const offline = new Map<string | null, FaultEvent>();
  let injected: FaultEvent[] = [];
  return events.flatMap((event): readonly TraceEvent[] => {
    if (event.kind !== "fault" || !linkVerbs.has(event.verb)) return [event];
    const { verb, atMs, fields, cause } = event;
    if (cause !== "accident") injected = verb === "heal" || verb === "reset" ? [] : [...injected, event];
    else if (verb === "isolate") offline.set(siteOf(fields), event);
    else offline.delete(siteOf(fields));
    if (isDisruptive(verb)) return [event];
    const lasting = cause === "accident" ? injected : [...offline.values()];
    return [event, ...lasting.map((fault) => ({ ...fault, atMs }))];
  });
}

const linkVerbs = new Set(["partition", "isolate", "cut", "mend", "reconnect", "heal", "reset"]);

/** The fault that a teacher or a lesson intended, whether the lab injected it or a student caused it on request. */
export function intendedFault(event: TraceEvent): Pick<FaultEvent, "verb" | "fields" | "atMs"> | null {
  if (event.kind === "fault") return event.cause === "accident" ? null : event;
  if (event.kind !== "note" || event.site !== "coordinator" || event.byHand === undefined) return null;
  return { verb: event.byHand.verb, fields: { site: event.byHand.site }, atMs: event.atMs };
}
