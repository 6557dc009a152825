import { effectOf } from "../../cluster/faults/all";
import type { City } from "../../cluster/presets/cities";
import { isRead, lowLevelKinds } from "../../cluster/trace/outcomes";
import { createRecent } from "../../kernel/recent";
import type { SiteId } from "../../protocol/ids";
import { votesKey } from "../../protocol/lab/holding";
import type { CityLoss } from "../../protocol/lab/seat";
import type { PodMetrics, PodSnapshot } from "../../protocol/lab/snapshot";
import { noteIn } from "../../protocol/note";
import { isBackground } from "../../protocol/seat-name";
import type { TraceEvent, TraceTotals } from "../../protocol/trace";
import { createMechanisms } from "../diagrams/mechanisms/mechanisms";
import type { Fault } from "../history/cluster/faults";
import { faultIn, intendedFault, lostDiskOf } from "../history/cluster/faults";
import { type ClusterHistory, createClusterHistory } from "../history/cluster/history";
import { countsAsFailover } from "../history/cluster/primaries";
import type { CompletedOp } from "../history/operations";
import { homeOf } from "../history/outages/waits";
import { createRunFacts } from "../history/run-facts";
import { maxTrackedWrites } from "../history/writes/judge";
import { isLoss } from "../history/writes/key-state";
import { divergenceOf, groupBySide } from "../history/writes/sides";
import { maxArchivedVotes } from "../history/writes/vote-archive";
import { createWinners, type WinnerOver } from "../history/writes/winners";
import { type ActMetrics, actMetricsOf, refusedWritesOf } from "./act-metrics";
import { type ActPlan, attribute, timeFailover } from "./attribution";
import { createWriteCounts, isScripted, seatOfWrite, sumByCity } from "./by-city";
import type { AckedWrite } from "./by-side";
import { experimentsOf } from "./experiments/experiments";
import { deliveryOf } from "./experiments/merges";
import { createLoadMeter } from "./load";
import { lossesOf } from "./losses";
import { mergeOf } from "./merge";
import { lossesToKeep, receiptsOf } from "./receipts";
import { createRerouting } from "./rerouting";
import { createService } from "./service";
import { latestAnchor, plannedAnchor, separates } from "./since/anchor";
import { type SinceContext, sinceFaultOf } from "./since/since-fault";
import { createVotesUnderLww } from "./votes";

/** Incremental analysis of a pod's trace, shared by live runs, replays and the simulator. */
export type PodWatch = Readonly<ReturnType<typeof watchRun>> & { readonly history: ClusterHistory };

/**
 * `cities` are the pod's sites, in pod order. A reset restarts all counts. Requests made after `actEndMs` count in the
 * pod's live figures, but not in its act's result, tallies or receipts.
 */
export function createPodWatch(cities: readonly City[], actEndMs?: () => number): PodWatch {
  const history = createClusterHistory(cities.map(({ id }) => id));
  let run = watchRun(cities, history, actEndMs);
  return {
    add(event) {
      history.add(event);
      if (event.atMs + event.errMs < history.resetMs()) return;
      if (faultIn(event)?.do !== "reset") return run.add(event);
      run = watchRun(cities, history, actEndMs);
      const view = history.views().at(-1);
      if (view !== undefined) run.add(view);
    },
    history,
    downtime: () => run.downtime(),
    figures: () => run.figures(),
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
    latestResults: (nowMs) => run.latestResults(nowMs),
    since: (context) => run.since(context),
    experiments: (nowMs, uploading) => run.experiments(nowMs, uploading),
    wroteApart: () => run.wroteApart(),
    trackers: () => run.trackers(),
    droppedVotes: () => run.droppedVotes(),
  };
}

/** Builds results, receipts and diagrams on the facts between two resets. */
function watchRun(cities: readonly City[], history: ClusterHistory, actEndMs: (() => number) | undefined) {
  const service = createService();
  const facts = createRunFacts({
    cities,
    history,
    actEndMs: actEndMs ?? (() => Infinity),
    sinceMs: service.sinceMs,
    onSettled: settleLosses,
  });
  const { late, judge, tally, ops, partitions, downtime, staleReads, unreported } = facts;
  const foregroundService = createService();
  const rerouting = createRerouting();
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
    isLate: late.has,
    divergence,
    staleReads: staleReads.reads,
  });
  const parts = [mechanisms, loadMeter, votes, service, foregroundService, rerouting];
  /** Each session's city, for writes that `saved` has evicted before the judge. */
  const homes = createRecent<string, SiteId>(maxTrackedWrites);
  const allClients = createWriteCounts(lostWithCity, (_, city) => city);
  const students = createWriteCounts(lostWithCity, seatOfWrite);
  const scripted = createWriteCounts(lostWithCity, (op, city) => (isScripted(op, city) ? city : null));
  const knownAt = createRecent<string, number>(maxTrackedWrites);
  /** Losses that the judge may not know: restored from a checkpoint, or evicted. */
  let olderLosses: readonly CityLoss[] = [];
  let lastExplained: readonly CityLoss[] = [];
  let firstFault: Fault | null = null;
  let merging = { rule: "", isByUpdates: false };

  const mergeSources = {
    history,
    judge,
    votes,
    saved: saved.entries,
    partitionVotes: partitionVotes.entries,
  };

  function divergence() {
    const partition = actEndMs ? partitions.ofAct() : partitions.all().at(-1);
    return partition ? divergenceOf(partition, judge.attempts(), history) : null;
  }

  function onEnd(operation: CompletedOp): void {
    const { call, end } = operation;
    for (const part of [service, loadMeter, mechanisms]) part.ended(operation);
    if (!isBackground(end.id)) foregroundService.ended(operation);
    if (isRead(end.f) || end.kind !== "ok") return;
    const isVote = end.f === "increment";
    const by = homeOf(call, sites);
    const { id, servedBy, atMs } = end;
    const acked = { by, servedBy, isVote, atMs, tookMs: atMs - call.atMs };
    saved.set(id, acked);
    if (isVote && partitions.includes(atMs)) partitionVotes.set(id, acked);
    if (by === null) return;
    homes.set(call.session, by);
    for (const counts of [allClients, students]) counts.saved(id, by);
  }

  /** Restores a checkpoint. Has an effect only after a restart, when earlier events may be missing. */
  function restore(counted: TraceTotals, atMs: number): void {
    const { losses: gone = [] } = counted;
    facts.restore(counted, atMs);
    allClients.restore(counted);
    students.restore(counted.students ?? counted);
    olderLosses = gone;
    lastExplained = gone;
    for (const { op, lostAtMs } of gone) if (knownAt.get(op) === undefined) knownAt.set(op, lostAtMs);
  }

  function withCity(op: string) {
    const by = saved.get(op)?.by ?? homes.get(op.slice(0, op.lastIndexOf(":")));
    return by === undefined || late.has(op) ? [] : [[op, by] as const];
  }

  function lostWithCity() {
    return judge.lost().flatMap(({ op }) => withCity(op));
  }

  /** A full lecture hall outgrows the judge's window within one act. */
  function settleLosses(ops: readonly string[], regained: readonly string[]): void {
    for (const counts of [allClients, students, scripted]) {
      for (const [op, city] of ops.flatMap(withCity)) counts.settleLoss(op, city, 1);
      for (const [op, city] of regained.flatMap(withCity)) counts.settleLoss(op, city, -1);
    }
    const older = new Set([...ops, ...olderLosses.map(({ op }) => op)]);
    olderLosses = lossesToKeep(lastExplained.filter(({ op }) => older.has(op)));
  }

  function explain(writes: ReadonlyMap<string, AckedWrite>, nowMs: number, winnerOver: WinnerOver) {
    const lost = judge.lost();
    for (const { op } of lost) if (knownAt.get(op) === undefined) knownAt.set(op, nowMs);
    return lossesOf({
      ...merging,
      lost,
      saved: writes,
      diskLostMs: new Map(history.conditions().map(({ fault, atMs }) => [lostDiskOf(fault), atMs])),
      winnerOver,
      knownAtMs: (op) => knownAt.get(op) ?? nowMs,
    });
  }

  /** The lost writes that `losses` omits because their client has no city. Each is placed at the site that served it. */
  function unlocatedLosses(nowMs: number): readonly CityLoss[] {
    const placed = [...saved.entries]
      .filter(([, { by }]) => by === null)
      .map(
        ([op, write]) => [op, { ...write, by: sites.find((id) => id === write.servedBy) ?? null }] as const,
      );
    return explain(new Map(placed), nowMs, createWinners(judge, divergence()));
  }

  /** Lost acknowledged writes, each with its reason. */
  function losses(nowMs: number, winnerOver = createWinners(judge, divergence())): readonly CityLoss[] {
    const found = explain(saved.entries, nowMs, winnerOver);
    const known = new Set<string>(found.map(({ op }) => op));
    const isStillLost = (op: string) => isLoss(judge.writeOutcomeOf(op) ?? "erased");
    lastExplained = [...olderLosses.filter(({ op }) => !known.has(op) && isStillLost(op)), ...found];
    return lastExplained;
  }

  const figures = (): PodMetrics => ({ ...tally.read(), ...judge.counts() });

  return {
    add(event: TraceEvent): void {
      if (lowLevelKinds.has(event.kind)) mechanisms.chronicle.add(event);
      else for (const part of parts) part.add(event);
      const operation = facts.add(event);
      if (event.kind === "view") merging = { rule: event.merge, isByUpdates: event.byUpdates === true };
      const note = noteIn(event);
      if (note?.is === "checkpoint") restore(note.totals, event.atMs);
      if (firstFault === null && separates(intendedFault(event))) firstFault = intendedFault(event);
      if (operation !== null) onEnd(operation);
    },
    figures,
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
    unlocatedLosses,
    receipts: (nowMs: number) => ({
      ...receiptsOf(losses(nowMs), students.lostBy(), allClients.lostBy()),
      mayReturn: judge.mayReturn,
    }),
    droppedVotes(fromMs?: number) {
      const erased = judge.lost().flatMap(({ op, holders }) => (holders.size === 0 ? op : []));
      return votes.dropped(votesKey, history.conditions(), new Set(erased), fromMs);
    },
    /** The trackers that a live screen reads, so that it agrees with the result. */
    trackers: () => ({
      judge,
      staleReads,
      rerouting,
      service,
      mechanisms,
      isLate: late.has,
      lostBySeat: students.lostBy,
      refusedWrites: (endMs: number) =>
        refusedWritesOf({ ...downtime.read(endMs), foregroundService, service, mechanisms, endMs }),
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
      const writes = { judge, votes, saved: saved.entries, isLate: late.has };
      return sinceFaultOf({ ...context, ...writes, anchor, history, divergence: divergence() });
    },
    experiments(nowMs: number, uploading: (untilMs: number) => readonly SiteId[] = () => []) {
      const trackers = { ...mergeSources, nameOf, partitions, mechanisms };
      const dropped = (fromMs?: number) => this.droppedVotes(fromMs).votes;
      return experimentsOf({ ...trackers, changes: changesUntil(Infinity), nowMs, dropped, uploading });
    },
    latestResults(nowMs: number): NonNullable<PodSnapshot["latest"]> {
      const change = changesUntil(Infinity).findLast(({ promotedMs }) => promotedMs !== null);
      const failover = change && timeFailover(change, [change]);
      const apart = divergence();
      const isHealed = apart?.partition.healedMs != null;
      const merges = isHealed
        ? mergeOf(apart, mergeSources, deliveryOf(mergeSources, nowMs).undelivered)
        : null;
      const latest = [...mechanisms.explain(nowMs, merges).latest()];
      const primarySinceMs = change?.promotedMs ?? 0;
      const repairedMs =
        history.conditions().findLast(({ fault }) => effectOf(fault?.do ?? "") === "repairs")?.atMs ?? 0;
      return { ...(failover && { failover }), primarySinceMs, repairedMs, merges, mechanisms: latest };
    },
    /** The results of the pod's act so far. Without a plan, they cover the whole run and all its faults. */
    act(nowMs: number, plan?: ActPlan): ActMetrics {
      const endMs = plan?.watched.toMs ?? nowMs;
      const changes = changesUntil(endMs);
      const later = history.succession().filter((each) => each.decidedMs > endMs && countsAsFailover(each));
      const attribution = attribute(plan, history, changes);
      const apart = divergence();
      const winnerOver = createWinners(judge, apart);
      return actMetricsOf(
        {
          ...merging,
          ...mergeSources,
          cities,
          nameOf,
          endMs,
          isLate: late.has,
          failovers: tally.read().failovers - later.length,
          foregroundService,
          rerouting,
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
          mechanisms,
          lagsAt: loadMeter.lagsAt,
          load: loadMeter.read(plan?.watched ?? { fromMs: 0, toMs: nowMs }),
        },
        nowMs,
      );
    },
  };
}
