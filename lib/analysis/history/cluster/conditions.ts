/** The only place where faults become the state of sites and links. */

import { isDisruptive } from "../../../cluster/faults/all";
import { isFaultVerb, reduceFaults } from "../../../cluster/faults/reducer";
import { componentsOf } from "../../../cluster/faults/sides";
import type { FaultState } from "../../../protocol/fault-state";
import { isSevered, noFaults, siteCondition } from "../../../protocol/faults";
import type { NodeId, SiteId } from "../../../protocol/ids";
import { type Interval, intervalsOf } from "../interval";
import type { Fault } from "./faults";
import { verbOf } from "./faults";

/** A `closed` tab has lost its process. A `silent` phone is heard by nobody, and may be asleep or offline. */
export type Stop = "crashed" | "fenced" | "paused" | "closed" | "silent";

/** The state of a cluster from one fault or repair until the next. */
export type Condition = {
  readonly atMs: number;
  /** Null at the start of a run. */
  readonly fault: Fault | null;
  readonly sites: readonly SiteId[];
  readonly injected: FaultState;
  /** The cuts and isolations of phones that are really offline. No injected repair ends them. */
  readonly physical: ReadonlyMap<string, Fault>;
  readonly crashed: ReadonlyMap<string, Stop>;
};

export function healthyCondition(sites: readonly SiteId[]): Condition {
  return { atMs: 0, fault: null, sites, injected: noFaults, physical: new Map(), crashed: new Map() };
}

const crashes = { planned: "crashed", reaction: "fenced", accident: "closed" } as const;

export function conditionAfter(before: Condition, fault: Fault): Condition {
  const next = { ...before, atMs: fault.atMs, fault };
  if (fault.do === "crash" || fault.do === "restart") {
    const crashed = new Map(before.crashed);
    if (fault.do === "restart") crashed.delete(fault.site);
    else if (!crashed.has(fault.site)) crashed.set(fault.site, crashes[fault.cause]);
    return { ...next, crashed };
  }
  if (fault.cause !== "accident") return { ...next, injected: inject(before.injected, fault, before.sites) };
  const physical = new Map(before.physical);
  const name = "to" in fault ? `${fault.from} ${fault.to}` : `${fault.site}`;
  if (isDisruptive(fault.do)) physical.set(name, fault);
  else physical.delete(name);
  return { ...next, physical };
}

function inject(faults: FaultState, fault: Fault, sites: readonly SiteId[]): FaultState {
  if (fault.do === "reset") return noFaults;
  if (fault.do === "heal")
    return sites
      .filter((site) => fault.only?.includes(site) === false)
      .reduce(
        (state, site) => reduceFaults(state, { do: "isolate", site }, sites),
        reduceFaults(faults, fault, sites),
      );
  const verb = verbOf(fault);
  return verb !== null && isFaultVerb(verb) ? reduceFaults(faults, verb, sites) : faults;
}

/** Why a site takes no part in the cluster, or null if it does. */
export function stopOf({ crashed, injected, physical }: Condition, site: string): Stop | null {
  const isPaused = siteCondition(injected, site as SiteId).paused;
  return crashed.get(site) ?? (isPaused ? "paused" : physical.has(site) ? "silent" : null);
}

/** True if the site's phone has lost the lab server, whether or not it still reaches its peers. */
export function isUnheard({ physical }: Condition, site: string): boolean {
  return physical.has(site) || physical.has(`${site} coordinator`);
}

/** True if the link between two nodes is cut in either direction. */
export function areSevered({ injected, physical }: Condition, a: string, b: string): boolean {
  const isCut = (from: string, to: string) =>
    isSevered(injected, from as NodeId, to as NodeId) || physical.has(from) || physical.has(`${from} ${to}`);
  return a !== b && (isCut(a, b) || isCut(b, a));
}

/** Injected and physical faults together. */
export const allFaultsIn = cached(({ injected, physical, sites }) =>
  [...physical.values()].reduce((faults, fault) => inject(faults, fault, sites), injected),
);

/** The groups of sites that reach each other, largest first. There is only one without a partition. */
export const sidesIn = cached((condition) =>
  componentsOf(condition.sites, (a, b) => !areSevered(condition, a, b)),
);

/** True if the site's side has at most half of `total` sites. */
export function isInMinority(site: string, sides: readonly (readonly string[])[], total: number): boolean {
  return sides.some((side) => side.includes(site) && 2 * side.length <= total);
}

export function cached<Value>(compute: (condition: Condition) => Value): (condition: Condition) => Value {
  const values = new WeakMap<Condition, Value>();
  return (condition) => {
    const value = values.get(condition) ?? compute(condition);
    values.set(condition, value);
    return value;
  };
}

/** Here and below, `conditions` are in time order. */
export function conditionAt(conditions: readonly Condition[], atMs: number): Condition {
  return conditions.findLast((each) => each.atMs <= atMs) ?? healthyCondition([]);
}

/** Those in force at some time from `fromMs` to `toMs`. */
export function conditionsDuring(conditions: readonly Condition[], fromMs: number, toMs: number) {
  return conditions.filter(({ atMs }, i) => atMs <= toMs && (conditions[i + 1]?.atMs ?? fromMs) >= fromMs);
}

/** The periods in which `holds` was true. An ongoing one ends at infinity. */
export function periodsOf(
  conditions: readonly Condition[],
  holds: (now: Condition) => boolean,
): readonly Interval[] {
  return intervalsOf(conditions.map((each) => ({ atMs: each.atMs, isTrue: holds(each) }))).filter(
    ({ isTrue }) => isTrue,
  );
}

/** The fault that last made `holds` true by `toMs`, unless it was repaired before `fromMs`. */
export function onsetOf(
  conditions: readonly Condition[],
  holds: (now: Condition) => boolean,
  fromMs: number,
  toMs: number,
): Fault | null {
  const last = conditionsDuring(conditions, fromMs, toMs).findLast(holds);
  if (last === undefined) return null;
  const earlier = conditions.slice(0, conditions.indexOf(last));
  const fault = conditions[earlier.findLastIndex((each) => !holds(each)) + 1]?.fault;
  return fault?.cause === "reaction" ? null : (fault ?? null);
}

/** A write pending this long beyond the usual latency counts as failed, since a paused site sends no errors. */
export const stalledMs = 1_000;

/** How long a write may be pending before it counts as stalled. */
export const stallThresholdMs = (typicalLatencyMs: number) => stalledMs + 2 * typicalLatencyMs;

export function hasStalledDisk({ injected }: Condition, site: string): boolean {
  return siteCondition(injected, site as SiteId).diskDelayMs >= stalledMs;
}

/** The faults that broke something new. Fencing is a reaction to a fault, and is not one of them. */
export function harmfulFaults(conditions: readonly Condition[]): readonly Fault[] {
  return conditions.flatMap((after, i) => {
    const { fault } = after;
    return fault && fault.cause !== "reaction" && isHarmful(fault, conditions[i - 1] ?? after, after)
      ? fault
      : [];
  });
}

function isHarmful(fault: Fault, before: Condition, after: Condition): boolean {
  if (fault.do === "disk") return hasStalledDisk(after, fault.site);
  if (fault.do === "crash" || fault.do === "pause")
    return stopOf(before, fault.site) !== stopOf(after, fault.site);
  if (fault.cause === "accident" || !["cut", "isolate", "partition"].includes(fault.do))
    return isDisruptive(fault.do);
  return after.injected.links.some(
    ({ from, to, condition }) => condition.cut && !isSevered(before.injected, from, to),
  );
}
