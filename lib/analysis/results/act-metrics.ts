import type { City } from "../../cluster/presets/cities";
import type { ActLoad } from "../../protocol/lab/act-load";
import type { ActResult } from "../../protocol/lab/lesson";
import type { Measures } from "../../protocol/lab/measures";
import type { CityLoss } from "../../protocol/lab/seat";
import { isBackground } from "../../protocol/seat-name";
import type { ExplainedChange } from "../history/cluster/causes";
import { conditionAt } from "../history/cluster/conditions";
import type { PartitionTracker } from "../history/cluster/partitions";
import { isPromotionOf } from "../history/cluster/primaries";
import type { Downtime } from "../history/outages/downtime";
import type { StaleReads } from "../history/reads/stale-reads";
import type { OpFilter } from "../history/uncounted-requests";
import { botLossesIn } from "../history/writes/bot-disks";
import type { Judge } from "../history/writes/judge";
import { isLoss } from "../history/writes/key-state";
import { reportedRecoveries } from "../history/writes/recovery-losses";
import { type Divergence, groupBySide, haveMet } from "../history/writes/sides";
import { mayHaveSaved, type UnreportedWrites } from "../history/writes/unseen-writes";
import type { WinnerOver } from "../history/writes/winners";
import { saw } from "../history/writes/write";
import type { ActPlan, Attribution } from "./attribution";
import { type CityCounts, isStudentWrite } from "./by-city";
import { type AckedWrite, lostBySide, partitionSidesOf, removedElementsOf } from "./by-side";
import { causeOf, slowClockLosers } from "./causes";
import type { Chronicle } from "./chronicle";
import { concurrentWritesOf } from "./concurrent-writes";
import { failbackMsOf, operatorWaitOf, phasesOf, slowestReadBackOf } from "./episodes";
import { fastClockOf, fastSitesOf } from "./fast-clock";
import { type LoadMeter, loadMeasuresOf } from "./load";
import { type MergeSources, mergeOf } from "./merge";
import type { Rerouting } from "./rerouting";
import { type Service, shareOf } from "./service";
import { fastBySite, siteLatenciesOf } from "./site-latencies";
import { separateUndelivered } from "./undelivered";

/** The results of an act so far. */
export type ActMetrics = {
  /** Omits the correct answer to the prediction, which the lesson derives from `measures`. */
  readonly result: Omit<ActResult, "truth">;
  readonly measures: Measures;
  /** Elements that clients deliberately removed from the shared set. */
  readonly takenOut: readonly string[];
  /** The operations that `result.undelivered` counts. `isWrittenOff`: the pod's own ledger and receipts list it as lost. */
  readonly undelivered: readonly { readonly op: string; readonly isWrittenOff: boolean }[];
  /** Some site has received concurrent writes from two sides of the partition. */
  readonly hasMerged: boolean;
  readonly hadAccident: boolean;
  /** The requests that `measures.servedShare` is a share of. Undefined if it holds for both. */
  readonly leastServed: "reads" | "writes" | undefined;
};

/** Everything tracked during the act. */
export type ActEvidence = Downtime &
  MergeSources & {
    /** The changes of primary up to `endMs`. */
    readonly changes: readonly ExplainedChange[];
    /** The sites of its pod, in pod order. */
    readonly cities: readonly City[];
    readonly nameOf: (site: string) => string;
    /** The end of the watched period. `isUncounted` is true for requests after it or outside the task. */
    readonly endMs: number;
    readonly isUncounted: OpFilter;
    readonly failovers: number;
    readonly foregroundService: Service;
    readonly service: Service;
    readonly rerouting: Rerouting;
    readonly partitions: PartitionTracker;
    /** The sides of the latest partition. */
    readonly divergence: Divergence | null;
    readonly staleReads: StaleReads;
    readonly unreported: UnreportedWrites;
    /** Lost acknowledged writes per city. */
    readonly lostBy: CityCounts;
    readonly lostByStudents: CityCounts;
    readonly lostByScript: CityCounts;
    readonly savedByStudents: CityCounts;
    readonly attribution: Attribution;
    readonly plan: ActPlan | undefined;
    readonly chronicle: Chronicle;
    readonly lagsAt: LoadMeter["lagsAt"];
    readonly load: ActLoad | null;
    readonly losses: readonly CityLoss[];
    /** The merge rule. */
    readonly rule: string;
    readonly isByUpdates: boolean;
    readonly winnerOver: WinnerOver;
  };

/** Computes an act's result, which is provisional until the act ends. */
export function actMetricsOf(evidence: ActEvidence, nowMs: number): ActMetrics {
  const { cities, nameOf, judge, partitions, saved, outage, rule, isByUpdates, winnerOver } = evidence;
  const { failover, unplannedFailovers, hadAccident } = evidence.attribution;
  const counts = judge.counts();
  const { failovers, endMs, isUncounted, downMs, worstMs, worstCity, changes } = evidence;
  const { undelivered, ...losses } = separateUndelivered(evidence);
  const apart = new Set(undelivered.map(({ op }) => op));
  const lostWrites =
    counts.lostWrites -
    judge.lost().filter(({ op }) => isUncounted(op)).length -
    undelivered.filter(({ isWrittenOff }) => isWrittenOff).length;
  const lost = judge.lost().filter(({ op }) => !apart.has(op) && !isUncounted(op));
  const lostInForeground = lost.filter(({ op }) => !isBackground(op));
  const gone = new Set(lost.map(({ op }) => op));
  const { partitionVotes } = evidence;
  for (const op of partitionVotes.keys())
    if (!apart.has(op) && isLoss(judge.writeOutcomeOf(op))) gone.add(op);
  const acked = [...partitionVotes]
    .filter(([op]) => !saved.has(op))
    .concat([...saved])
    .filter(([op]) => !apart.has(op));
  const { isServing, ...served } = evidence.service.read(endMs);
  const { all, foreground } = requestCountsOf(evidence, nowMs);
  const { reads, staleReads, refused, atOnce, readsWhileDown, unknownWrites } = all;
  // A class is asked about its own requests. Where it made none, it has watched those of the lab's clients.
  const share = (of: (counted: typeof all) => number | null) => of(foreground) ?? of(all);
  const lastClientMs = evidence.rerouting.read(endMs, failover?.to ?? null)?.ms ?? null;
  const failbackMs = failbackMsOf(changes);
  const { plannedFailovers, ...primaryChanges } = primaryFiguresOf(evidence);
  const cut = evidence.divergence?.partition ?? null;
  const ahead = fastSitesOf(partitions, evidence.losses);
  const fast = [...ahead.keys()];
  const sides = partitionSidesOf(cut, endMs, refused + failovers > 0);
  const slow = slowClockLosers(partitions.slow(), evidence.losses);
  const fastClock = fastClockOf({
    fast: ahead,
    losses: evidence.losses,
    rule,
    saved: saved.keys(),
    write: judge.write,
  });
  const savedWrites = [...saved.keys()].flatMap((op) => judge.write(op) ?? []);
  const concurrent = rule === "siblings" && lostWrites === 0 && concurrentWritesOf(savedWrites);
  const ackSiteOf = (op: string) => (saved.get(op) ?? partitionVotes.get(op))?.servedBy ?? "";
  const merges = mergeOf(evidence.divergence, evidence, apart);
  const lostToSimultaneous = lost.filter((write) => {
    if ((merges === null && fastClock === null) || saved.get(write.op)?.isVote !== true) return false;
    const { write: winner, keptSide } = winnerOver(write) ?? {};
    return winner !== undefined && keptSide === undefined && !saw(winner, write) && !saw(write, winner);
  }).length;
  const { recovery } = reportedRecoveries(evidence.history, lost).findLast(({ atMs }) => atMs <= endMs) ?? {};
  return {
    result: {
      untilMs: endMs,
      downMs,
      worstMs,
      worstCity,
      phases: phasesOf(outage, changes),
      saved: served.saved,
      savedByStudents: totalOf(evidence.savedByStudents),
      lostWrites,
      ...botLossesIn(lost, evidence.history),
      ...(recovery && { recovery }),
      ...(lostToSimultaneous > 0 && { lostToSimultaneous }),
      ...(unknownWrites > 0 && { unknownWrites }),
      ...mayHaveSaved(evidence.history),
      ...(outage?.firstOkMs === null && { isStillDown: true }),
      ...(wasInterrupted(evidence) && { wasInterrupted: true }),
      ...(failover !== null && { failover }),
      ...(unplannedFailovers.length > 0 && { unplannedFailovers }),
      ...(failbackMs !== null && { failbackMs }),
      ...(lastClientMs !== null && { lastClientMs }),
      leaderChanges: failovers,
      ...primaryChanges,
      customersWaitMs: served.customersWaitMs,
      lostBy: losses.lostBy,
      ...(losses.undeliveredBy.length > 0 && { undelivered: losses.undeliveredBy }),
      cause: causeOf({
        lost: lostInForeground.length > 0 ? lostInForeground : lost,
        winnerOver,
        ackSiteOf,
        cut,
        rule,
        isByUpdates,
        fast,
        slow,
        nameOf,
        hasReplicas: cities.length > 1,
      }),
      staleReads,
      reads,
      ...(readsWhileDown > 0 && { readsWhileDown }),
      ownStaleReads: all.ownStaleReads,
      ...(all.readWaitMs !== undefined && { readWaitMs: all.readWaitMs }),
      conflicts: all.conflicts,
      foreground,
      writeP50Ms: served.writeP50Ms,
      refused,
      atOnce,
      sides,
      gone: [...partitions.gone()],
      ...(fastClock !== null && { fastClock }),
      ...(concurrent && { concurrent }),
      ...(evidence.load !== null && { load: evidence.load }),
      ...(cut !== null && { mergeRule: rule }),
      merges,
    },
    measures: {
      downMs,
      failovers: plannedFailovers,
      lostShare:
        shareOf(
          ownTotalOf(losses.lostBy),
          Math.max(foreground.saved, totalOf(evidence.savedByStudents)) - ownTotalOf(losses.undeliveredBy),
        ) ?? shareOf(lostWrites, served.saved),
      failoverMs: failover?.tookMs ?? null,
      failbackMs,
      lostBySide: lostBySide(
        cut,
        [...gone].filter((op) => foreground.saved === 0 || !isBackground(op)).map(ackSiteOf),
      ),
      customersWaitMs: served.customersWaitMs,
      lastClientMs,
      sidesThatSaved: cut === null ? onlySide(isServing) : sides.filter(({ canSave }) => canSave).length,
      staleShare: shareOf(staleReads, reads),
      refusedShare: share((each) => shareOf(each.refused, each.saved + each.refused)),
      answeredWithin1sShare: share((each) => shareOf(each.atOnce.saved, each.atOnce.asked)),
      fastBySite: fastBySite(
        siteLatenciesOf(
          saved,
          cities.map(({ id }) => id),
          evidence.service.sinceMs(),
          (op) => !isUncounted(op) && (foreground.saved === 0 || !isBackground(op)),
        ),
      ),
      readsWhileDown: outage && (foreground.reads > 0 ? foreground : all).readsWhileDown,
      ...loadMeasuresOf(evidence.load),
      falseFailovers: primaryChanges.falseFailovers,
      servedShare: served.servedShare,
      refusedWrites: refusedWritesOf(evidence),
      writeP50Ms: served.writeP50Ms,
      editsKept: editsKeptOf(acked, gone, judge),
    },
    takenOut: removedElementsOf(cut, saved, judge.write),
    undelivered,
    hasMerged: haveMet(groupBySide(evidence.divergence, savedWrites)),
    hadAccident,
    leastServed: served.leastServed,
  };
}

/** How many of the class's writes the operator's last promotion dropped, although they had reached `site`. */
export function lostByOperatorAt(site: string, { judge, changes }: ActEvidence): number {
  const chosen = changes.findLast(({ command }) => command !== null);
  return judge
    .lost()
    .filter(({ op, droppedBy }) => !isBackground(op) && chosen && isPromotionOf(chosen, droppedBy))
    .filter(({ holders, formerHolders }) => holders.has(site) || formerHolders.includes(site)).length;
}

function wasInterrupted({ changes, outage, wait, history, endMs }: ActEvidence): boolean {
  // A server that missed the outage saw only the fault, and that its clients waited once it was back.
  const down = outage
    ? { fromMs: outage.lastOkMs, toMs: outage.firstOkMs ?? endMs }
    : wait && { fromMs: conditionAt(history.conditions(), wait.fromMs).atMs, toMs: wait.toMs };
  const isInOutage = down !== null && history.wasInterrupted(down.fromMs, down.toMs);
  return isInOutage || changes.some((change) => change.wasInterrupted);
}

/** The class's own count comes first, but a class that happened to miss the fault must not hide its effect. */
export function refusedWritesOf(
  evidence: Pick<ActEvidence, "foregroundService" | "service" | "outage" | "endMs" | "chronicle">,
): number | null {
  const { foregroundService, service, outage, endMs, chronicle } = evidence;
  const byClass = foregroundService.read(endMs).refusedBySites ?? 0;
  if (byClass > 0) return byClass;
  const byAnyone = service.read(endMs).refusedBySites;
  if ((byAnyone ?? 0) > 0 || outage === null) return byAnyone;
  // No site could take these when they were sent, although a client's retry may have succeeded later.
  return chronicle
    .requests()
    .filter(
      ({ isRead, fromMs }) => !isRead && fromMs > outage.lastOkMs && fromMs < (outage.firstOkMs ?? endMs),
    ).length;
}

function editsKeptOf(acked: readonly [string, AckedWrite][], lost: ReadonlySet<string>, judge: Judge) {
  const edits = acked.filter(
    ([op, { by }]) => by !== null && isStudentWrite(op, by) && judge.write(op)?.f === "insert",
  );
  return edits.length === 0 ? null : edits.filter(([op]) => !lost.has(op)).length;
}

function primaryFiguresOf({ chronicle, changes, attribution: { planned } }: ActEvidence) {
  const countOf = (wanted: ExplainedChange["kind"]) => planned.filter(({ kind }) => kind === wanted).length;
  const operator = operatorWaitOf(changes);
  return {
    plannedFailovers: countOf("failover") + countOf("false"),
    falseFailovers: countOf("false"),
    twoPrimariesMs: chronicle.splitBrain()?.ms ?? 0,
    ...(operator && { operatorMs: operator.toMs - operator.fromMs }),
  };
}

function requestCountsOf(evidence: ActEvidence, nowMs: number) {
  const { judge, outage, endMs, isUncounted } = evidence;
  const stale = evidence.staleReads.count(nowMs);
  function count(service: Service, staleReads: number, ownStaleReads: number, isLeftOut: OpFilter) {
    const requests = evidence.chronicle.requests().filter(({ id }) => !isLeftOut(id));
    const readBack = slowestReadBackOf(requests, service.sinceMs());
    const { saved, refused, reads, atOnce } = service.read(endMs);
    return {
      saved,
      refused,
      atOnce,
      reads,
      staleReads,
      ownStaleReads,
      ...(readBack && { readWaitMs: readBack.waitMs }),
      readsWhileDown: outage === null ? 0 : service.readsBetween(outage.lastOkMs, outage.firstOkMs ?? endMs),
      conflicts: judge.counts().silentConflicts - judge.conflicting().filter(isLeftOut).length,
      unknownWrites: evidence.unreported.ops(nowMs).filter((op) => !isLeftOut(op)).length,
    };
  }
  return {
    all: count(evidence.service, stale.all, stale.own, isUncounted),
    foreground: count(
      evidence.foregroundService,
      stale.foreground,
      stale.ownForeground,
      (op) => isUncounted(op) || isBackground(op),
    ),
  };
}

const totalOf = (counts: CityCounts) => Object.values(counts).reduce((sum, count) => sum + count, 0);

const ownTotalOf = (cities: ActResult["lostBy"]) =>
  cities.reduce((sum, { own = 0, scripted = 0 }) => sum + own + scripted, 0);

/** An unpartitioned network counts as one side. Null if there was no fault. */
const onlySide = (isServing: boolean | null) => (isServing === null ? null : Number(isServing));
