import type { City } from "../../cluster/presets/cities";
import { isRead, lowLevelKinds } from "../../cluster/trace/outcomes";
import { createRecent } from "../../kernel/recent";
import type { SiteId } from "../../protocol/ids";
import { votesKey } from "../../protocol/lab/holding";
import type { Mechanism } from "../../protocol/lab/mechanism";
import type { PodMetrics } from "../../protocol/lab/snapshot";
import { clientTimeoutMs } from "../../protocol/limits";
import { noteIn } from "../../protocol/note";
import { isBackground } from "../../protocol/seat-name";
import type { TraceEvent, TraceTotals } from "../../protocol/trace";
import { createMechanisms } from "../diagrams/mechanisms/mechanisms";
import type { PictureEvidence } from "../diagrams/mechanisms/picture";
import type { Fault } from "../history/cluster/faults";
import { faultIn, intendedFault } from "../history/cluster/faults";
import { type ClusterHistory, createClusterHistory } from "../history/cluster/history";
import { countsAsFailover } from "../history/cluster/primaries";
import type { CompletedOp } from "../history/operations";
import { findHomeCity } from "../history/outages/waits";
import { createRunFacts } from "../history/run-facts";
import type { ActScope } from "../history/uncounted-requests";
import { botLossesIn } from "../history/writes/bot-disks";
import { maxTrackedWrites } from "../history/writes/judge";
import { divergenceOf, groupBySide } from "../history/writes/sides";
import { maxArchivedVotes } from "../history/writes/vote-archive";
import { createWinners } from "../history/writes/winners";
import { type ActMetrics, actMetricsOf, refusedWritesOf } from "../results/act-metrics";
import { type ActPlan, attribute } from "../results/attribution";
import { sumByCity } from "../results/by-city";
import type { AckedWrite } from "../results/by-side";
import { createChronicle } from "../results/chronicle";
import { createClientLosses } from "../results/client-losses";
import { createLoadMeter } from "../results/load";
import { lossesToKeep, receiptsOf } from "../results/receipts";
import { createRerouting } from "../results/rerouting";
import { createRoutedWrites } from "../results/routed-writes";
import { createService } from "../results/service";
import { latestAnchor, plannedAnchor, separates } from "../results/since/anchor";
import { type SinceContext, sinceFaultOf } from "../results/since/since-fault";
import { createVotesUnderLww } from "../results/votes";
import { findExperiments } from "./experiments/experiments";
import { createWriteRequests } from "./experiments/requests";

/** An act's results so far, and what its pictures are drawn from. That is valid only until the trace grows. */
export type WatchedAct = ActMetrics & {
  readonly evidence: () => PictureEvidence;
  /** Every diagram of how it happened. */
  readonly mechanisms: () => readonly Mechanism[];
};

/** Incremental analysis of a pod's trace, shared by live runs, replays and the simulator. */
export type PodWatch = Readonly<ReturnType<typeof watchRun>> & { readonly history: ClusterHistory };

/**
 * `cities` are the pod's sites, in pod order. A reset restarts all counts. Requests outside `act` count in the
 * pod's live figures, but not in its result, tallies or receipts.
 */
export function createPodWatch(cities: readonly City[], act?: ActScope): PodWatch {
  const history = createClusterHistory(cities.map(({ id }) => id));
  let run = watchRun(cities, history, act);
  return {
    add(event) {
      history.add(event);
      if (event.atMs + event.errMs < history.resetMs()) return;
      if (faultIn(event)?.do !== "reset") return run.add(event);
      run = watchRun(cities, history, act);
      const view = history.views().at(-1);
      if (view !== undefined) run.add(view);
    },
    history,
    downtime: () => run.downtime(),
    figures: () => run.figures(),
    botLosses: () => run.botLosses(),
    tally: () => run.tally(),
    madeAtMs: (op) => run.madeAtMs(op),
    hasCaughtUp: (sites, untilMs) => run.hasCaughtUp(sites, untilMs),
    conflicts: (count) => run.conflicts(count),
    cut: () => run.cut(),
    losses: (nowMs) => run.losses(nowMs),
    unlocatedLosses: (nowMs) => run.unlocatedLosses(nowMs),
    receipts: (nowMs) => run.receipts(nowMs),
    staleReads: () => run.staleReads(),
    counts: () => run.counts(),
    pendingOps: () => run.pendingOps(),
    counted: (nowMs) => run.counted(nowMs),
    act: (nowMs, plan) => run.act(nowMs, plan),
    since: (context) => run.since(context),
    experiments: (nowMs, uploading) => run.experiments(nowMs, uploading),
    wroteApart: () => run.wroteApart(),
    trackers: () => run.trackers(),
    droppedVotes: () => run.droppedVotes(),
  };
}

/** Builds results, receipts and diagrams on the facts between two resets. */
function watchRun(cities: readonly City[], history: ClusterHistory, act: ActScope | undefined) {
  const service = createService();
  const facts = createRunFacts({
    cities,
    history,
    act,
    sinceMs: service.sinceMs,
    onSettled: (forgotten, regained) => clientLosses.settle(forgotten, regained),
  });
  const { uncounted, judge, tally, ops, partitions, downtime, staleReads, unreported } = facts;
  const foregroundService = createService();
  const rerouting = createRerouting();
  const routedWrites = createRoutedWrites();
  const { sites } = history;
  const nameOf = (site: string) => cities.find(({ id }) => id === site)?.city ?? site;
  const changesUntil = (endMs: number) =>
    history.changes().filter(({ decidedMs }) => decidedMs > history.resetMs() && decidedMs <= endMs);
  /** The act's result compares these, however many writes follow them. */
  const partitionVotes = createRecent<string, AckedWrite>(maxArchivedVotes);
  const votes = createVotesUnderLww((op) => partitionVotes.get(op) !== undefined);
  const loadMeter = createLoadMeter(sites, history.roles);
  const saved = createRecent<string, AckedWrite>(maxTrackedWrites);
  const mechanisms = createMechanisms({
    nameOf,
    history,
    changes: changesUntil,
    judge,
    isUncounted: uncounted.has,
    isOffTask: uncounted.isOffTask,
    divergence,
    staleReads: staleReads.reads,
  });
  const chronicle = createChronicle();
  const requests = createWriteRequests();
  const parts = [
    chronicle,
    mechanisms,
    loadMeter,
    votes,
    service,
    foregroundService,
    rerouting,
    routedWrites,
  ];
  let firstFault: Fault | null = null;
  let merging = { rule: "", isByUpdates: false };
  const clientLosses = createClientLosses({
    history,
    judge,
    saved: saved.entries,
    isUncounted: uncounted.has,
    merging: () => merging,
  });
  const { allClients, students, scripted } = clientLosses;

  const mergeSources = {
    history,
    judge,
    votes,
    saved: saved.entries,
    partitionVotes: partitionVotes.entries,
    isOffTask: uncounted.isOffTask,
  };

  function divergence() {
    const partition = act ? partitions.ofAct() : partitions.all().at(-1);
    return partition ? divergenceOf(partition, judge.attempts(), history) : null;
  }

  function onEnd(operation: CompletedOp): void {
    const { call, end } = operation;
    for (const part of [service, loadMeter, chronicle, mechanisms]) part.ended(operation);
    if (act === undefined) requests.ended(operation);
    if (!isBackground(end.id)) foregroundService.ended(operation);
    if (isRead(end.f) || end.kind !== "ok") return;
    const isVote = end.f === "increment";
    const by = findHomeCity(call);
    const { id, servedBy, atMs } = end;
    const acked = { by, servedBy, isVote, atMs, tookMs: atMs - call.atMs };
    saved.set(id, acked);
    if (isVote && partitions.includes(atMs)) partitionVotes.set(id, acked);
    if (by !== null) clientLosses.onSaved(id, call.session, by);
  }

  const losses = (nowMs: number, winnerOver = createWinners(judge, divergence())) =>
    clientLosses.located(nowMs, winnerOver);

  function droppedVotes(fromMs?: number) {
    const erased = judge.lost().flatMap(({ op, holders }) => (holders.size === 0 ? op : []));
    return votes.dropped(votesKey, history.conditions(), new Set(erased), fromMs);
  }

  function experiments(nowMs: number, uploading: (untilMs: number) => readonly SiteId[] = () => []) {
    const trackers = { ...mergeSources, nameOf, partitions, mechanisms };
    const dropped = (fromMs?: number) => droppedVotes(fromMs).votes;
    // The write of a tab that has closed never ends.
    const pendingSinceMs = [...ops.open()]
      .filter(({ f, atMs }) => !isRead(f) && nowMs - atMs < 2 * clientTimeoutMs)
      .reduce((oldest, { atMs }) => Math.min(oldest, atMs), Infinity);
    const service = { requests: requests.all(), pendingSinceMs, outages: downtime.outages(nowMs) };
    return findExperiments(
      { ...trackers, ...service, changes: changesUntil(Infinity), nowMs, dropped, uploading },
      Math.max(judge.forgottenUntilMs(), requests.forgottenUntilMs()),
    );
  }

  const figures = (): PodMetrics => ({ ...tally.read(), ...judge.counts() });

  return {
    add(event: TraceEvent): void {
      if (lowLevelKinds.has(event.kind)) chronicle.add(event);
      else for (const part of parts) part.add(event);
      const operation = facts.add(event);
      if (event.kind === "view") merging = { rule: event.merge, isByUpdates: event.byUpdates === true };
      const note = noteIn(event);
      // A checkpoint has an effect only after a restart, when earlier events may be missing.
      if (note?.is === "checkpoint")
        for (const part of [facts, clientLosses]) part.restore(note.totals, event.atMs);
      if (firstFault === null && separates(intendedFault(event))) firstFault = intendedFault(event);
      if (operation !== null) onEnd(operation);
    },
    figures,
    botLosses: () => botLossesIn(judge.lost(), history),
    /** The subset of `figures` that are plain counters, and so cheap to read. */
    tally: tally.read,
    madeAtMs: (op: string) => judge.write(op)?.atMs,
    hasCaughtUp: judge.hasCaughtUp,
    pendingOps: () => [...ops.open()],
    /** A checkpoint of the metrics, which allows earlier events to be dropped from the trace. */
    counted(nowMs: number): TraceTotals {
      const { outage, wait } = downtime.read(nowMs);
      return {
        figures: figures(),
        outage,
        savedBy: allClients.savedBy(),
        lostBy: allClients.lostBy(),
        losses: lossesToKeep(losses(nowMs)),
        wait,
        students: { savedBy: students.savedBy(), lostBy: students.lostBy() },
      };
    },
    /** The last few conflicts between writers, newest first. */
    conflicts(count: number) {
      judge.counts();
      return facts.conflicts.latest(count, (op) => judge.writeOutcomeOf(op) === "silentlyLost");
    },
    downtime: () => downtime,
    cut: partitions.now,
    /** Acknowledged writes and stale reads, by city or seat. Only `savedBy` includes background traffic. */
    counts: () => ({
      savedBy: allClients.savedBy,
      savedByStudents: () => sumByCity(students.savedBy()),
      staleBySeat: staleReads.bySeat,
      savedBySeat: students.savedBy,
    }),
    staleReads: staleReads.reads,
    losses,
    unlocatedLosses: (nowMs: number) => clientLosses.unlocated(nowMs, createWinners(judge, divergence())),
    receipts: (nowMs: number) => ({
      ...receiptsOf(losses(nowMs), students.lostBy(), allClients.lostBy()),
      mayReturn: judge.mayReturn,
    }),
    droppedVotes,
    /** The trackers that a live screen reads, so that it agrees with the result. */
    trackers: () => ({
      judge,
      partitions,
      staleReads,
      rerouting,
      routedWrites,
      service,
      chronicle,
      mechanisms,
      saved: saved.entries,
      divergence,
      isUncounted: uncounted.has,
      lostBySeat: students.lostBy,
      refusedWrites: (endMs: number) =>
        refusedWritesOf({ ...downtime.read(endMs), foregroundService, service, chronicle, endMs }),
    }),
    /** True once two sides of a partition are known to have written. */
    wroteApart: () =>
      groupBySide(
        divergence(),
        judge.attempts().filter(({ op }) => saved.get(op)),
      ).size > 1,
    since(context: SinceContext) {
      const anchor = context.isAct ? firstFault && plannedAnchor(firstFault, history) : latestAnchor(history);
      if (anchor === null && !context.isAct) return null;
      const writes = { ...mergeSources, isUncounted: uncounted.has };
      return sinceFaultOf({ ...context, ...writes, anchor, history, divergence });
    },
    experiments,
    /** The results of the pod's act so far. Without a plan, they cover the whole run and all its faults. */
    act(nowMs: number, plan?: ActPlan): WatchedAct {
      const endMs = plan?.watched.toMs ?? nowMs;
      const changes = changesUntil(endMs);
      const later = history.succession().filter((each) => each.decidedMs > endMs && countsAsFailover(each));
      const attribution = attribute(plan, history, changes);
      const apart = divergence();
      const winnerOver = createWinners(judge, apart);
      const evidence: PictureEvidence = {
        ...merging,
        ...mergeSources,
        cities,
        nameOf,
        endMs,
        isUncounted: uncounted.has,
        failovers: tally.read().failovers - later.length,
        foregroundService,
        rerouting,
        routedWrites,
        lostByScript: scripted.lostBy(),
        service,
        changes,
        partitions,
        divergence: apart,
        staleReads,
        unreported,
        winnerOver,
        ...downtime.read(endMs, attribution.isPlanned),
        lostBy: allClients.lostBy(),
        lostByStudents: sumByCity(students.lostBy()),
        losses: losses(nowMs, winnerOver),
        savedByStudents: sumByCity(students.savedBy()),
        attribution,
        plan,
        chronicle,
        mechanisms,
        lagsAt: loadMeter.lagsAt,
        load: loadMeter.read(plan?.watched ?? { fromMs: 0, toMs: nowMs }),
      };
      const metrics = actMetricsOf(evidence, nowMs);
      return {
        ...metrics,
        evidence: () => evidence,
        mechanisms: () => mechanisms.all(endMs, metrics.result.merge?.votes ?? null),
      };
    },
  };
}

export type { ActScope };
