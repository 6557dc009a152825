import { isDisruptive } from "../../../cluster/faults/all";
import { isSevered } from "../../../protocol/faults";
import type { SiteId } from "../../../protocol/ids";
import type { OpenInterval } from "../interval";
import type { Condition } from "./conditions";
import { conditionAfter, healthyCondition, stopOf } from "./conditions";
import type { Fault } from "./faults";
import { parseFault } from "./faults";

/** From a fault until everything that it broke was repaired. `isCut`: it severed a link. */
export type FaultInterval = OpenInterval & { readonly fault: Fault; readonly isCut: boolean };

/**
 * When each injected fault (severed or degraded link, paused or crashed site) was active, whichever verb repaired it.
 * Something broken twice is attributed to the first fault.
 */
export function faultIntervalsOf(conditions: readonly Condition[]): readonly FaultInterval[] {
  return trackFaults(conditions, brokenIn).filter(({ fault }) => isDisruptive(fault.do));
}

/** The same for every verb that adds to the labels of what is faulty. */
export function trackFaults(
  conditions: readonly Condition[],
  faultyIn: (now: Condition) => ReadonlySet<string>,
): readonly FaultInterval[] {
  const found: (FaultInterval & { readonly labels: readonly string[] })[] = [];
  let before: ReadonlySet<string> = new Set();
  for (const condition of conditions) {
    const { fault, atMs } = condition;
    const broken = faultyIn(condition);
    for (const each of found)
      if (each.toMs === null && !each.labels.some((name) => broken.has(name))) each.toMs = atMs;
    const labels = significantFaults([...broken].filter((name) => !before.has(name)));
    const isCut = labels.some((name) => name.startsWith("cut"));
    if (fault !== null && labels.length > 0) found.push({ fault, isCut, fromMs: atMs, toMs: null, labels });
    before = broken;
  }
  return found;
}

/** The conditions that a scenario's timeline will bring about. In a simulation, a timer or a crash ends a pause. */
export function plannedConditions(
  timeline: readonly { readonly do: string; readonly atMs: number }[],
  sites: readonly SiteId[],
): readonly Condition[] {
  const faults = timeline.flatMap((action) => {
    const fault = parseFault(action.do, action, action.atMs, "planned");
    const forMs = fault.do === "crash" ? 0 : fault.do === "pause" ? fault.forMs : undefined;
    return forMs === undefined
      ? fault
      : [fault, parseFault("resume", action, action.atMs + forMs, "reaction")];
  });
  let now = healthyCondition(sites);
  return faults
    .sort((a, b) => a.atMs - b.atMs)
    .map((fault) => {
      now = conditionAfter(now, fault);
      return now;
    });
}

/** A unique label for each faulty link, site and load balancer. */
export function brokenIn(now: Condition): Set<string> {
  const { links, crashedBalancers = 0 } = now.injected;
  return new Set([
    ...links.map(({ from, to }) => `${isSevered(now.injected, from, to) ? "cut" : "poor"} ${from} ${to}`),
    ...now.sites.flatMap((site) => (stopOf(now, site) === null ? [] : `${stopOf(now, site)} ${site}`)),
    ...Array.from({ length: crashedBalancers }, (_, i) => `balancer ${i}`),
  ]);
}

/**
 * A partition lasts until the sites reach each other again. Links to the coordinator and the edge count only
 * where no others were cut.
 */
function significantFaults(faultLabels: readonly string[]): readonly string[] {
  const between = faultLabels.filter((name) => !/ (coordinator|edge)\b/.test(name));
  return between.length > 0 ? between : faultLabels;
}
