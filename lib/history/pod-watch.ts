import type { CityLoss } from "../protocol/lab/seat";
import type { Outage, PodMetrics } from "../protocol/lab/snapshot";
import type { TraceEvent, TraceKind, TraceTotals } from "../protocol/trace";
import type { Role } from "../protocol/view";
import type { City } from "../scenario/cities";
import { type ActMetrics, actMetricsOf } from "./act/act-metrics";
import { type CityCounts, createByCity, isStudentWrite } from "./act/by-city";
import type { AckedWrite } from "./act/by-side";
import { createFailoverTimer } from "./act/failover-time";
import { latestLossesPerCity, lossesOf } from "./act/losses";
import { createFailoverPhases } from "./act/phases";
import { createService } from "./act/service";
import { createTenures, type PrimaryChange, type Tenures } from "./act/tenures";
import { createVotesUnderLww } from "./act/votes";
import { type CompletedOp, createClientOps } from "./operations";
import { type Absences, createAbsences } from "./outages/absences";
import { createOutages } from "./outages/outages";
import { createPartitionTracker, type PartitionPeriod } from "./outages/partitions";
import { createWaits, homeOf } from "./outages/waits";
import { type EventOf, isDiskLoss, isRead, siteOf } from "./outcomes";
import { createStaleReads, type StaleRead } from "./reads/stale-reads";
import { createRecent } from "./recent";
import { createTally, type Tally } from "./tally";
import { createConflictTracker, type WriteConflict } from "./writes/conflicts";
import { createJudge, createUnreportedWrites, type Judge, maxTrackedWrites } from "./writes/judge";
import { isLoss } from "./writes/key-state";
import { createWinners } from "./writes/winners";

/** Incremental analysis of a pod's trace, shared by live runs, replays and the simulator. */
export type PodWatch = {
  readonly add: (event: TraceEvent) => void;
  /** The pod's metrics so far, including lost writes and conflicts. */
  readonly figures: () => PodMetrics;
  /** The subset of metrics that are plain counters, and so cheap to read. */
  readonly tally: Tally["read"];
  readonly hasCaughtUp: Judge["hasCaughtUp"];
  /** The last few conflicts between writers, newest first. */
  readonly conflicts: (count: number) => readonly WriteConflict[];
  readonly outage: (nowMs: number) => Outage | null;
  /** Time of the last acknowledged write. */
  readonly lastSavedMs: () => number | null;
  /** The current partition, if any. */
  readonly cut: () => PartitionPeriod | null;
  readonly absences: Absences["all"];
  /** Each site's self-reported role, even if the coordinator cannot reach it. */
  readonly roles: () => ReadonlyMap<string, Role>;
  /** Lost acknowledged writes, each with its reason. */
  readonly losses: (nowMs: number) => readonly CityLoss[];
  /** A bounded list of stale reads, oldest first. */
  readonly staleReads: () => readonly StaleRead[];
  readonly primaryChanges: () => readonly PrimaryChange[];
  /** Acknowledged writes per originating city. */
  readonly savedBy: () => CityCounts;
  /** The same, excluding background traffic. */
  readonly savedByStudents: () => CityCounts;
  /** Pending operations. */
  readonly pendingOps: () => readonly EventOf<"invoke">[];
  /** A checkpoint of the metrics, which allows earlier events to be dropped from the trace. */
  readonly counted: (nowMs: number) => TraceTotals;
  /** The results of the pod's act so far. */
  readonly act: (nowMs: number) => ActMetrics;
  /** Write availability in each of `steps` equal intervals up to now. Every availability strip draws this. */
  readonly served: (steps: number, nowMs: number) => readonly number[];
};

/** `cities` are the pod's sites, in pod order. A reset restarts all counts. */
export function createPodWatch(cities: readonly City[]): PodWatch {
  const roles = new Map<string, Role>();
  const tenures = createTenures();
  const absences = createAbsences();
  let run = watchRun(cities, roles, tenures, absences.all);
  let view: TraceEvent | null = null;
  return {
    add(event) {
      absences.add(event);
      if (event.kind === "view") view = event;
      if (event.kind === "fault" && event.verb === "reset") {
        run = watchRun(cities, roles, tenures, absences.all);
        if (view !== null) run.add(view);
      } else run.add(event);
    },
    figures: () => run.figures(),
    tally: () => run.tally(),
    hasCaughtUp: (sites, untilMs) => run.hasCaughtUp(sites, untilMs),
    conflicts: (count) => run.conflicts(count),
    outage: (nowMs) => run.outage(nowMs),
    lastSavedMs: () => run.lastSavedMs(),
    cut: () => run.cut(),
    absences: absences.all,
    roles: () => roles,
    losses: (nowMs) => run.losses(nowMs),
    staleReads: () => run.staleReads(),
    primaryChanges: tenures.changes,
    savedBy: () => run.savedBy(),
    savedByStudents: () => run.savedByStudents(),
    pendingOps: () => run.pendingOps(),
    counted: (nowMs) => run.counted(nowMs),
    act: (nowMs) => run.act(nowMs),
    served: (steps, nowMs) => run.served(steps, nowMs),
  };
}

/** About three quarters of a trace. No metric uses these, except to see how far a site has reported. */
export const lowLevelKinds: ReadonlySet<TraceKind> = new Set([
  "send",
  "recv",
  "drop",
  "duplicate",
  "persist",
]);

/** Analyses the events between two resets. */
function watchRun(
  cities: readonly City[],
  roles: Map<string, Role>,
  tenures: Tenures,
  absences: Absences["all"],
): PodWatch {
  const judge = createJudge();
  const conflictTracker = createConflictTracker(judge.write);
  const tally = createTally();
  const ops = createClientOps();
  const service = createService();
  const sites = cities.map(({ id }) => id);
  const partitions = createPartitionTracker(cities, absences);
  const failoverTimer = createFailoverTimer();
  // Injected delays count as usual latency, so that a slow answer is no outage.
  const typicalLatencyMs = () => Math.max(service.typicalLatencyMs(), partitions.slowedMs());
  const outages = createOutages(ops.open, typicalLatencyMs);
  const waits = createWaits(sites, ops.open, service.typicalLatencyMs);
  const steps = createFailoverPhases();
  const votes = createVotesUnderLww();
  const staleReads = createStaleReads(judge.write, (op) => isLoss(judge.writeOutcomeOf(op)), service.sinceMs);
  const unreported = createUnreportedWrites();
  const parts = [
    unreported,
    judge,
    conflictTracker,
    tally,
    outages,
    service,
    steps,
    partitions,
    votes,
    tenures,
    failoverTimer,
  ];
  const saved = createRecent<string, AckedWrite>(maxTrackedWrites);
  const allClients = createByCity(lostWithCity, () => true);
  const students = createByCity(lostWithCity, isStudentWrite);
  /** When each site's disk was last lost. */
  const diskLostMs = new Map<string, number>();
  const knownAt = createRecent<string, number>(maxTrackedWrites);
  /** Recent losses from a checkpoint, which may predate the retained trace. */
  let restoredLosses: readonly CityLoss[] = [];
  let merging = { rule: "", isByUpdates: false };

  function onEnd(operation: CompletedOp): void {
    const { call, end } = operation;
    service.ended(operation);
    if (isRead(end.f)) {
      staleReads.read(operation);
      return;
    }
    outages.ended(operation);
    waits.ended(operation);
    if (end.kind !== "ok") return;
    staleReads.saved(operation);
    unreported.saved(operation, judge.write(end.id) !== undefined);
    partitions.saved(end.servedBy, end.atMs);
    const isVote = end.f === "increment";
    const by = homeOf(call, sites);
    const { id, servedBy, atMs } = end;
    saved.set(id, { by, servedBy, isVote, atMs, tookMs: atMs - call.atMs });
    if (by === null) return;
    allClients.saved(id, by);
    students.saved(id, by);
  }

  /** Restores a checkpoint. Has an effect only after a restart, when earlier events may be missing. */
  function restore(counted: TraceTotals): void {
    const { figures, outage, wait, losses: gone = [] } = counted;
    tally.restore(figures);
    judge.restore(figures);
    if (outage !== null) outages.restore(outage);
    if (wait) waits.restore(wait);
    allClients.restore(counted);
    students.restore(counted.students ?? counted);
    restoredLosses = gone;
    for (const { op, lostAtMs } of gone) if (knownAt.get(op) === undefined) knownAt.set(op, lostAtMs);
  }

  function lostWithCity() {
    return judge.lost().flatMap(({ op }) => {
      const by = saved.get(op)?.by ?? null;
      return by === null ? [] : [[op, by] as const];
    });
  }

  function losses(nowMs: number, winnerOver = createWinners(judge.write)): readonly CityLoss[] {
    const lost = judge.lost();
    for (const { op } of lost) if (knownAt.get(op) === undefined) knownAt.set(op, nowMs);
    const found = lossesOf({
      ...merging,
      lost,
      saved: saved.entries,
      diskLostMs,
      winnerOver,
      cut: partitions.latest(),
      primaryAfter: tenures.after,
      knownAtMs: (op) => knownAt.get(op) ?? nowMs,
    });
    const known = new Set<string>(found.map(({ op }) => op));
    const isStillLost = (op: string) => isLoss(judge.writeOutcomeOf(op) ?? "erased");
    return [...restoredLosses.filter(({ op }) => !known.has(op) && isStillLost(op)), ...found];
  }

  const figures = () => ({ ...tally.read(), ...judge.counts() });

  return {
    add(event) {
      staleReads.add(event);
      if (lowLevelKinds.has(event.kind)) return;
      for (const part of parts) part.add(event);
      if (event.kind === "view") merging = { rule: event.merge, isByUpdates: event.byUpdates === true };
      else if (event.kind === "role") roles.set(event.site, event.role);
      else if (event.kind === "fault" && isDiskLoss(event))
        diskLostMs.set(siteOf(event.fields) ?? "", event.atMs);
      else if (event.kind === "note" && event.site === "coordinator" && event.counted !== undefined)
        restore(event.counted);
      const operation = ops.add(event);
      if (operation !== null) onEnd(operation);
    },
    figures,
    tally: tally.read,
    hasCaughtUp: judge.hasCaughtUp,
    pendingOps: () => [...ops.open()],
    counted: (nowMs) => ({
      figures: figures(),
      outage: outages.longest(nowMs),
      savedBy: allClients.savedBy(),
      lostBy: allClients.lostBy(),
      losses: latestLossesPerCity(losses(nowMs)),
      wait: waits.longest(nowMs),
      students: { savedBy: students.savedBy(), lostBy: students.lostBy() },
    }),
    conflicts(count) {
      judge.counts();
      return conflictTracker.latest(count, (op) => judge.writeOutcomeOf(op) === "silentlyLost");
    },
    outage: outages.latest,
    lastSavedMs: outages.lastSavedMs,
    cut: partitions.now,
    absences,
    roles: () => roles,
    savedBy: allClients.savedBy,
    savedByStudents: students.savedBy,
    staleReads: staleReads.reads,
    primaryChanges: tenures.changes,
    losses,
    served: (steps, nowMs) => waits.served(steps, nowMs, outages.intervals(nowMs)),
    act(nowMs) {
      const winnerOver = createWinners(judge.write);
      return actMetricsOf(
        {
          ...merging,
          cities,
          judge,
          tally,
          service,
          steps,
          partitions,
          votes,
          staleReads,
          unreported,
          winnerOver,
          saved: saved.entries,
          outage: outages.longest(nowMs),
          wait: waits.longest(nowMs),
          lostBy: allClients.lostBy(),
          lostByStudents: students.lostBy(),
          losses: losses(nowMs, winnerOver),
          savedByStudents: students.savedBy(),
          failover: failoverTimer.first(tenures.changes()),
        },
        nowMs,
      );
    },
  };
}
