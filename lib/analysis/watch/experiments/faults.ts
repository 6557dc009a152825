/** The experiment of a fault that led to neither a failover nor a partition. It ends when the fault does. */

import { effectOf, findFault, isFault } from "../../../cluster/faults/all";
import { addToGroup } from "../../../kernel/lists";
import { isHealthyLink, isHealthySite } from "../../../protocol/faults";
import type { Outage } from "../../../protocol/lab/snapshot";
import { heartbeatGapMs } from "../../history/cluster/absences";
import { type Condition, cached } from "../../history/cluster/conditions";
import { brokenIn, type FaultInterval, trackFaults } from "../../history/cluster/fault-intervals";
import type { Fault } from "../../history/cluster/faults";
import type { Interval } from "../../history/interval";
import {
  type Candidate,
  type Evidence,
  endTogether,
  type FoundExperiment,
  overlap,
  type Span,
} from "./evidence";
import { findLossesDuring, isUnfinished, measureExperiment, outagesDuring } from "./measure";

export type EndedFault = FaultInterval & Interval;

/** A wrong clock or a slow disk interrupts nothing, but the teacher asks what it does. */
const faultyIn = cached((now: Condition) => {
  const labels = brokenIn(now);
  // A slow link stays slow while it is cut, and a paused site stays paused while it is down.
  for (const { from, to, condition } of now.injected.links)
    if (!isHealthyLink({ ...condition, cut: false, pulled: false })) labels.add(`poor ${from} ${to}`);
  for (const { site, condition } of now.injected.sites) {
    if (condition.paused) labels.add(`paused ${site}`);
    if (!isHealthySite({ ...condition, paused: false })) labels.add(`impaired ${site}`);
  }
  return labels;
});

export function findEndedFaults({ history }: Evidence): readonly EndedFault[] {
  return trackFaults(history.conditions(), faultyIn).filter(
    (each): each is EndedFault =>
      each.toMs !== null && each.fromMs > history.resetMs() && effectOf(each.fault.do) !== "repairs",
  );
}

function isInjected({ cause, do: verb, isOrdered }: Fault, { history: { reports } }: Evidence): boolean {
  const isScenario = reports.readings.length > 0 && !reports.isClass();
  return cause === "planned" && (verb !== "crash" || isOrdered === true || isScenario);
}

/** Phones come and go all the time, so a return is news only if it ends an outage that no upgrade caused. */
export function isWorthReporting({ fault, fromMs, toMs }: EndedFault, evidence: Evidence): boolean {
  if (fault.cause === "reaction" || fault.isServerRestart) return false;
  if (isInjected(fault, evidence)) return true;
  const { history } = evidence;
  const absences = history.absences();
  const isReload = history.upgrades().some(({ site, atMs }) => {
    const reload = absences.find((each) => each.site === site && each.fromMs >= atMs - heartbeatGapMs);
    return (
      site === fault.site &&
      reload !== undefined &&
      overlap({ fromMs, toMs }, { ...reload, toMs: reload.toMs ?? Infinity })
    );
  });
  const isEndedByIt = ({ lastOkMs, firstOkMs }: Outage) =>
    (firstOkMs ?? Infinity) >= toMs &&
    !absences.some((later) => later.fromMs > toMs && later.fromMs < (firstOkMs ?? Infinity)) &&
    !history.wasInterrupted(lastOkMs, firstOkMs ?? toMs);
  return !isReload && outagesDuring({ fromMs, toMs }, evidence).some(isEndedByIt);
}

export function describeFaults(faults: readonly EndedFault[], { nameOf }: Evidence): readonly string[] {
  return [...new Set(faults.flatMap(({ fault }) => describeFault(fault, nameOf) ?? []))];
}

function describeFault(fault: Fault, nameOf: (site: string) => string): string | null {
  if (fault.cause === "accident" && fault.site !== null)
    return `${nameOf(fault.site)} ${fault.do === "crash" ? "stops" : "goes silent"}`;
  if (!isFault(fault)) return null;
  const { subject, predicate } = findFault(fault.do).clause(fault as never, nameOf);
  return `${subject} ${predicate}`;
}

export function groupByRepair(faults: readonly EndedFault[]): readonly (readonly EndedFault[])[] {
  const groups = new Map<EndedFault, EndedFault[]>();
  for (const each of faults.toSorted((a, b) => a.toMs - b.toMs))
    addToGroup(groups, [...groups.keys()].find((first) => endTogether(first, each)) ?? each, each);
  return [...groups.values()];
}

export function findRepair(faults: readonly EndedFault[], evidence: Evidence): Candidate {
  const span = {
    kind: "fault",
    fromMs: Math.min(...faults.map(({ fromMs }) => fromMs)),
    toMs: Math.max(...faults.map(({ toMs }) => toMs)),
    isInjected: faults.some(({ fault }) => isInjected(fault, evidence)),
  } as const;
  const isAwaited = isUnfinished(span, evidence);
  const candidate = { ...span, isAwaited };
  return { ...candidate, derive: () => (isAwaited ? null : measureRepair(span, faults, evidence)) };
}

function measureRepair(span: Span, faults: readonly EndedFault[], evidence: Evidence): FoundExperiment {
  const { mechanisms, nowMs } = evidence;
  const lost = findLossesDuring(span, evidence);
  return {
    figures: measureExperiment(span, { lost, faults: describeFaults(faults, evidence) }, evidence),
    draw() {
      const { ofLoss, ofFailedElection } = mechanisms.explain(nowMs, null);
      const last = lost.at(-1);
      return [...ofFailedElection(span), ...(last ? ofLoss(last) : [])];
    },
  };
}
