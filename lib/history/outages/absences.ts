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
export function isObserved(event: TraceEvent): event is FaultEvent & { readonly cause: "accident" } {
  return event.kind === "fault" && event.site === "coordinator" && event.cause === "accident";
}

/** A silent site is dated from its last heartbeat, which can be this much earlier than its failure. */
export const heartbeatGapMs = 1_500;

/** When a fault began. A silent site is detected seconds late, so its event carries the real start. */
export function faultStartMs({ fields, atMs }: FaultEvent): number {
  const { sinceMs } = (fields ?? {}) as { readonly sinceMs?: unknown };
  return typeof sinceMs === "number" ? sinceMs : atMs;
}

/** The fault that a teacher or a lesson intended, whether the lab injected it or a student caused it on request. */
export function intendedFault(event: TraceEvent): Pick<FaultEvent, "verb" | "fields" | "atMs"> | null {
  if (event.kind === "fault") return event.cause === "accident" ? null : event;
  if (event.kind !== "note" || event.site !== "coordinator" || event.byHand === undefined) return null;
  return { verb: event.byHand.verb, fields: { site: event.byHand.site }, atMs: event.atMs };
}
