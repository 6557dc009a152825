/** One fold over a pod's trace, which yields its faults and changes of primary. See `../SPEC.md`. */

import { isDisruptive } from "../../../cluster/faults/all";
import type { EventOf } from "../../../cluster/trace/outcomes";
import type { SiteId } from "../../../protocol/ids";
import { noteIn } from "../../../protocol/note";
import type { TraceEvent } from "../../../protocol/trace";
import type { Role } from "../../../protocol/view";
import type { OpenInterval } from "../interval";
import { createAbsences } from "./absences";
import { type ExplainedChange, explainChanges } from "./causes";
import type { Condition, Stop } from "./conditions";
import { conditionAfter, healthyCondition, onsetOf, stopOf } from "./conditions";
import { type Fault, faultIn, lostDiskOf } from "./faults";
import { createJointFaults } from "./joint-faults";
import type { Upgrade } from "./primaries";
import { countsAsFailover, isMultiWriterEpoch, type PrimaryChange, primaryChangesOf } from "./primaries";
import { recoveriesOf, type TracedRecovery, type WriteOff } from "./recoveries";
import { createServerReports } from "./server-reports";

export type ClusterHistory = ReturnType<typeof createClusterHistory>;

/** A site from `atMs` until its next state. It has no role before it starts, and loses its role in a crash. */
type SiteMoment = {
  readonly atMs: number;
  readonly role: Role | null;
  readonly epoch: number;
  readonly stop: Stop | null;
  /** What the coordinator believed. */
  readonly belief: EventOf<"detect">["state"];
  readonly condition: Condition;
};

/** Events may arrive late, and then revise earlier answers. At most `limit` of each kind are kept. */
export function createClusterHistory(given: readonly SiteId[], limit = 4_000) {
  const sites = [...given];
  /** When each member that was not there from the start was added. */
  const joinedMs = new Map<SiteId, number>();
  const sitesAt = (atMs: number) => sites.filter((site) => (joinedMs.get(site) ?? atMs) <= atMs);
  const after = (before: Condition, fault: Fault) =>
    conditionAfter({ ...before, sites: sitesAt(fault.atMs) }, fault);
  const reports = createServerReports();
  const absences = createAbsences(sites, reports.serverOutages);
  const jointFaults = createJointFaults();
  const faults: Fault[] = [];
  const views: EventOf<"view">[] = [];
  const roles: EventOf<"role">[] = [];
  const detections: EventOf<"detect">[] = [];
  const upgrades: Upgrade[] = [];
  const writeOffs: WriteOff[] = [];
  const currentRoles = new Map<string, Role>();
  let start = healthyCondition(sites);
  let knownCondition = start;
  let timeline: readonly Condition[] = [];
  /** No event has arrived since `timeline` was brought up to date. */
  let isTimelineCurrent = false;
  let lastFaultMs: number | null = null;
  let resetMs = -Infinity;
  let evictedFailovers = 0;
  let changes: readonly PrimaryChange[] | null = null;
  let recovered: readonly TracedRecovery[] | null = null;
  let explained: readonly ExplainedChange[] | null = null;

  /** Keeps `list` in time order, and returns what had to make room. */
  function insert<Item extends { readonly atMs: number }>(list: Item[], item: Item): readonly Item[] {
    list.splice(list.findLastIndex(({ atMs }) => atMs <= item.atMs) + 1, 0, item);
    explained = null;
    recovered = null;
    if (!Object.is(list, detections)) changes = null;
    if (list.length <= limit) return [];
    const before = failovers();
    const evicted = list.splice(0, limit / 10);
    changes = null;
    evictedFailovers += before - failovers();
    return evicted;
  }

  function onFault(fault: Fault, recordedMs: number): void {
    if (isDisruptive(fault.do)) lastFaultMs = recordedMs;
    if (fault.do === "reset") {
      resetMs = recordedMs;
      jointFaults.reset();
    }
    const role = currentRoles.get(lostDiskOf(fault) ?? "");
    for (const absence of absences.all())
      if (role && absence.site === fault.site && absence.toMs === null)
        absence.wiped ??= { atMs: recordedMs, role };
    // The server's other observations are only evidence, from which `absences` infers the real faults.
    if (fault.cause === "accident" && fault.do !== "restart") return;
    knownCondition = after(knownCondition, fault);
    start = insert(faults, fault).reduce(after, start);
  }

  function onView(view: EventOf<"view">): void {
    insert(views, view);
    // A trimmed trace may lack the view with which a member joined.
    sites.push(...view.members.filter((site) => !sites.includes(site)));
    if (view.joined === undefined) return;
    joinedMs.set(view.joined, view.atMs);
    timeline = [];
  }

  function conditions(): readonly Condition[] {
    if (isTimelineCurrent) return timeline;
    isTimelineCurrent = true;
    const all = [...absences.resolved().flatMap((absence) => absence.faults), ...faults].sort(
      (a, b) => a.atMs - b.atMs,
    );
    const next = [start];
    for (const [i, fault] of all.entries()) {
      const before = next[i] ?? start;
      const known = timeline[i + 1];
      next.push(timeline[i] === before && known?.fault === fault ? known : after(before, fault));
    }
    if (next.at(-1) !== timeline.at(-1)) explained = null;
    timeline = next;
    return timeline;
  }

  function succession(): readonly PrimaryChange[] {
    changes ??= primaryChangesOf(views, roles, faults, upgrades);
    return changes;
  }

  function recoveries(): readonly TracedRecovery[] {
    recovered ??= recoveriesOf({ views, roles, faults, writeOffs });
    return recovered;
  }

  /** True if every site that had started was absent. A single server's absence, or a requested one, is just a failure. */
  function wasEmpty(atMs: number): boolean {
    const isRequested = ({ fromMs, toMs }: OpenInterval) => fromMs <= atMs && atMs < (toMs ?? Infinity);
    if (jointFaults.all().some(isRequested)) return false;
    const away = absences.all().filter(({ fromMs, toMs }) => fromMs <= atMs && atMs < (toMs ?? Infinity));
    return (
      away.length > 1 &&
      roles.every((role) => role.atMs > atMs || away.some(({ site }) => site === role.site))
    );
  }

  /** True if the lab server was down or in a blackout, or the room was empty, for part of this time. */
  function wasInterrupted(fromMs: number, toMs: number): boolean {
    const departures = absences.all().flatMap(({ fromMs: ms }) => (ms > fromMs && ms < toMs ? ms : []));
    const wasBlackedOut = reports.wasBlackedOut(fromMs, toMs);
    return wasBlackedOut || reports.wasServerDown(fromMs, toMs) || [fromMs, ...departures].some(wasEmpty);
  }

  const failovers = () => evictedFailovers + succession().filter(countsAsFailover).length;

  return {
    /** The list grows as members join. */
    sites: sites as readonly SiteId[],
    sitesAt,
    add(event: TraceEvent): void {
      isTimelineCurrent = false;
      absences.add(event);
      const fault = faultIn(event);
      const note = noteIn(event);
      if (fault !== null) onFault(fault, event.atMs);
      else if (note?.is === "upgrade") insert(upgrades, { site: note.site, atMs: event.atMs });
      else if (note?.is === "write-off") insert(writeOffs, { sites: note.sites, atMs: event.atMs });
      else if (note?.is === "joint-fault") jointFaults.add(note, event.atMs);
      else if (note !== null) {
        reports.add(note, event.atMs);
        explained = null;
      } else if (event.kind === "view") onView(event);
      else if (event.kind === "detect") insert(detections, event);
      else if (event.kind === "role") {
        insert(roles, event);
        currentRoles.set(event.site, event.role);
      }
    },
    /** One for the start, and one after each fault or repair, whether injected or physical. */
    conditions,
    /** The present condition without physical faults, which are known only in hindsight. */
    knownCondition: () => knownCondition,
    /** When the last fault that can make writes fail was recorded. */
    lastFaultMs: () => lastFaultMs,
    /** The time of the last reset, from which every figure is counted. */
    resetMs: () => resetMs,
    /** When a site that is stopped or unreachable at `nowMs` was last running and in contact. */
    lastSeenMs(site: string, nowMs: number): number | undefined {
      if (knownCondition.crashed.has(site))
        return onsetOf(conditions(), (now) => now.crashed.has(site), nowMs, nowMs)?.atMs;
      return absences.all().find((each) => each.site === site && each.toMs === null)?.fromMs;
    },
    absences: absences.all,
    absenceStartMs: absences.startMsOf,
    resolvedAbsences: absences.resolved,
    directLinks: absences.directLinks,
    reports,
    jointFaults: { all: jointFaults.all, current: jointFaults.current },
    wasInterrupted,
    wasStoreDown: reports.wasStoreDown,
    views: (): readonly EventOf<"view">[] => views,
    /** When each tab was told to reload after an upgrade of the lab server. */
    upgrades: (): readonly Upgrade[] => upgrades,
    promotions: () => roles.filter(({ role }) => role === "primary"),
    /** The Raft election that began a term, if one did. A recovery's vote is a formality, and does not count. */
    electionIn(epoch: number) {
      if (recoveries().some(({ after }) => after?.epoch === epoch)) return undefined;
      return roles.findLast((each) => each.epoch === epoch && each.election)?.election;
    },
    recoveries,
    /** Each site's self-reported role, even if the coordinator cannot reach it. */
    roles: currentRoles as ReadonlyMap<string, Role>,
    /** A site's last known role. `heard` is its last heartbeat, which a restarted lab server may never have had. */
    roleOf(site: string, heard: { readonly role: Role; readonly epoch: number } | null) {
      const traced = roles.findLast((each) => each.site === site);
      const { role = "replica", epoch = 0 } =
        (traced && traced.epoch > (heard?.epoch ?? 0) ? traced : heard) ?? {};
      // Every active-active site is a primary, but that role ends with the mode, even if the site has not heard.
      const hasLapsed = isMultiWriterEpoch(views, epoch) && !isMultiWriterEpoch(views, Infinity);
      return { role: role === "primary" && hasLapsed ? "replica" : role, epoch };
    },
    /** The changes of primary, without the cost of explaining them. */
    succession,
    changes(): readonly ExplainedChange[] {
      if (succession().length === 0) return [];
      const records = {
        conditions: conditions(),
        views,
        roles,
        detections,
        wasInterrupted,
        blackouts: reports.blackouts,
        stops: reports.stops,
        wasStoreDown: reports.wasStoreDown,
        recoveries: recoveries(),
      };
      explained ??= explainChanges(succession(), records);
      return explained;
    },
    failovers,
    momentsOf: (site: string) =>
      momentsOf(site, [
        ...conditions(),
        ...roles.filter((each) => each.site === site),
        ...detections.filter((each) => each.target === site && each.site === "coordinator"),
      ]),
  };
}

function momentsOf(site: string, steps: readonly (Condition | EventOf<"role" | "detect">)[]) {
  let now: SiteMoment = {
    atMs: 0,
    role: null,
    epoch: 0,
    stop: null,
    belief: "alive",
    condition: healthyCondition([]),
  };
  return steps
    .toSorted((a, b) => a.atMs - b.atMs)
    .map((step) => {
      const { atMs } = step;
      if ("role" in step) now = { ...now, atMs, role: step.role, epoch: step.epoch, belief: "alive" };
      else if ("target" in step) now = { ...now, atMs, belief: step.state };
      else {
        const hasCrashed = step.crashed.has(site) && !now.condition.crashed.has(site);
        now = { ...now, atMs, role: hasCrashed ? null : now.role, stop: stopOf(step, site), condition: step };
      }
      return now;
    });
}

/** The view at `atMs`, and the `first` with the same generation of the data. */
export function generationIn({ views }: ClusterHistory, atMs = Infinity) {
  const view = views().findLast((each) => each.atMs <= atMs);
  return { view, first: views().find(({ generation }) => generation === view?.generation) };
}

/** The history of a whole trace. */
export function historyOf(events: readonly TraceEvent[], sites = sitesIn(events)): ClusterHistory {
  const history = createClusterHistory(sites, Infinity);
  for (const event of events) history.add(event);
  return history;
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
