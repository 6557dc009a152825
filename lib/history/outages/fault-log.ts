/** Follows the faults in force during a run, to find the one behind a failover or a failed write. */

import { isDisruptive } from "../../faults/all";
import { faultsAfter } from "../../faults/intervals";
import { type FaultState, isSevered, noFaults, siteCondition } from "../../protocol/faults";
import type { NodeId, SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { type EventOf, siteOf } from "../outcomes";
import { stallThresholdMs } from "./outages";

export type Fault = EventOf<"fault">;

/** `stopped` maps each crashed or paused site to the verb that stopped it. */
export type Conditions = { readonly faults: FaultState; readonly stopped: ReadonlyMap<string, string> };

export type FaultLog = {
  /** The faults that broke something new. Fencing is a reaction to a fault, and is not one of them. */
  readonly faults: readonly Fault[];
  /** The fault that last made `holds` true by `toMs`, unless it was repaired before `fromMs`. */
  readonly onsetOf: (holds: (now: Conditions) => boolean, fromMs: number, toMs: number) => Fault | undefined;
};

export function faultLogOf(events: readonly TraceEvent[]): FaultLog {
  const sites = sitesIn(events);
  const steps: { readonly event: Fault; readonly after: Conditions }[] = [];
  const faults: Fault[] = [];
  for (const event of events) {
    if (event.kind !== "fault" || event.cause === "reaction") continue;
    const before = steps.at(-1)?.after ?? { faults: noFaults, stopped: new Map() };
    const after = { faults: faultsAfter(before.faults, event, sites), stopped: stoppedAfter(before, event) };
    steps.push({ event, after });
    if (hasSlowDisk(after, siteOf(event.fields)) && event.verb === "disk") faults.push(event);
    // A trace that names no members does not show which links a fault cuts.
    if (isDisruptive(event.verb) && (sites.length === 0 || !isRedundant(event, before, after)))
      faults.push(event);
  }
  return {
    faults,
    onsetOf(holds, fromMs, toMs) {
      let onset: Fault | undefined;
      let held = false;
      for (const { event, after } of steps) {
        if (event.atMs > toMs) continue;
        const doesHold = holds(after);
        if (doesHold && !held && faults.includes(event)) onset = event;
        if (!doesHold && event.atMs < fromMs) onset = undefined;
        held = doesHold;
      }
      return onset;
    },
  };
}

/** Includes the spares, which no view names. */
export function sitesIn(events: readonly TraceEvent[]): readonly SiteId[] {
  const sites = new Set<SiteId>();
  for (const event of events) {
    if (event.kind === "view") for (const site of event.members) sites.add(site);
    else if (event.kind === "role") sites.add(event.site as SiteId);
  }
  return [...sites];
}

function stoppedAfter({ stopped }: Conditions, { verb, fields }: Fault): Conditions["stopped"] {
  const site = siteOf(fields) ?? "";
  const next = new Map(stopped);
  if (verb === "crash" || (verb === "pause" && !next.has(site))) next.set(site, verb);
  else if (verb === "restart" && next.get(site) === "crash") next.delete(site);
  else if (verb === "resume" && next.get(site) === "pause") next.delete(site);
  return next;
}

function isRedundant({ verb, fields }: Fault, before: Conditions, after: Conditions): boolean {
  const site = siteOf(fields) ?? "";
  if (verb === "crash" || verb === "pause") return before.stopped.get(site) === after.stopped.get(site);
  if (verb !== "cut" && verb !== "isolate" && verb !== "partition") return false;
  return after.faults.links.every(
    ({ from, to, condition }) => !condition.cut || isSevered(before.faults, from, to),
  );
}

/** True if the site's disk is slow enough to stall a write. */
export function hasSlowDisk({ faults }: Pick<Conditions, "faults">, site: string | null): boolean {
  return siteCondition(faults, site as SiteId).diskDelayMs >= stallThresholdMs(0);
}

/** True if the link between two nodes is cut in either direction. */
export function areSevered({ faults }: Conditions, a: string, b: string): boolean {
  return isSevered(faults, a as NodeId, b as NodeId) || isSevered(faults, b as NodeId, a as NodeId);
}
