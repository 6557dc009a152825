import type { City } from "../../cluster/presets/cities";
import type { SiteId } from "../../protocol/ids";
import type { ActLoad } from "../../protocol/lab/act-load";
import type { MeasuredResult } from "../../protocol/lab/lesson";
import type { Readings, Requests } from "../../protocol/lab/result/clients";
import type { PrimaryChanges } from "../../protocol/lab/result/primary-changes";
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
import type { Judge, JudgedLoss } from "../history/writes/judge";
import { isLoss } from "../history/writes/key-state";
import { reportedRecoveries } from "../history/writes/recovery-losses";
import { type Divergence, groupBySide, haveMet } from "../history/writes/sides";
import { mayHaveSaved, type UnreportedWrites } from "../history/writes/unseen-writes";
import type { WinnerOver } from "../history/writes/winners";
import type { ActPlan, Attribution } from "./attribution";
import { type CityCounts, isStudentWrite } from "./by-city";
import { type AckedWrite, lostBySide, partitionSidesOf, removedElementsOf } from "./by-side";
import { causeOf, slowClockLosers } from "./causes";
import type { Chronicle } from "./chronicle";

import { failbackMsOf, operatorWaitOf, phasesOf, slowestReadBackOf } from "./episodes";
import { fastClockOf, fastSitesOf } from "./fast-clock";
import type { LoadMeter } from "./load";
import { type MergeSources, mergeOf } from "./merge";
import type { Rerouting } from "./rerouting";
import type { RoutedWrites } from "./routed-writes";
import type { Service } from "./service";
import { fastBySite, siteLatenciesOf } from "./site-latencies";
import { separateUndelivered } from "./undelivered";

/** The results of an act so far. */
export type ActMetrics = {
  readonly result: MeasuredResult;
  /** Elements that clients deliberately removed from the shared set. */
  readonly takenOut: readonly string[];
  /** The operations that `result.writes.undelivered` counts. `isWrittenOff`: the pod's own ledger and receipts list it as lost. */
  readonly undelivered: readonly { readonly op: string; readonly isWrittenOff: boolean }[];
  /** Some site has received concurrent writes from two sides of the partition. */
  readonly hasMerged: boolean;
  readonly hadAccident: boolean;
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
    readonly routedWrites: RoutedWrites;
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
  const { judge, partitions, saved, outage, rule, endMs, changes, losses, history, load } = evidence;
  const { failover, hadAccident } = evidence.attribution;
  const { undelivered, lostBy, undeliveredBy } = separateUndelivered(evidence);
  const apart = new Set(undelivered.map(({ op }) => op));
  const lost = judge.lost().filter(({ op }) => !apart.has(op) && !evidence.isUncounted(op));
  const { all, foreground } = requestCountsOf(evidence, nowMs);
  const { customersWaitMs, writeP50Ms } = evidence.service.read(endMs);
  const cut = evidence.divergence?.partition ?? null;
  const fast = fastSitesOf(partitions, losses);
  const fastClock = fastClockOf({ fast, losses, rule, saved: saved.keys(), write: judge.write });
  const savedWrites = [...saved.keys()].flatMap((op) => judge.write(op) ?? []);
  const hasMerged = haveMet(groupBySide(evidence.divergence, savedWrites));
  const votes = mergeOf(evidence.divergence, evidence, apart);
  const { recovery } = reportedRecoveries(history, () => lost).findLast(({ atMs }) => atMs <= endMs) ?? {};
  const primary = history.views().findLast(({ atMs }) => atMs <= endMs)?.primary ?? null;
  const crashed = [...partitions.gone()];
  const result: MeasuredResult = {
    untilMs: endMs,
    missing: [],
    writes: {
      saved: all.saved,
      failed: all.failed,
      savedByStudents: totalOf(evidence.savedByStudents),
      lost:
        judge.counts().lostWrites -
        judge.lost().filter(({ op }) => evidence.isUncounted(op)).length -
        undelivered.filter(({ isWrittenOff }) => isWrittenOff).length,
      lostBy,
      lostWithBots: botLossesIn(lost, history).lostWithBots ?? 0,
      mayHaveSaved: mayHaveSaved(history).mayHaveSaved ?? [],
      undelivered: undeliveredBy,
      conflicts: judge.counts().silentConflicts - judge.conflicting().filter(evidence.isUncounted).length,
      cause: causeOfLosses(evidence, lost, [...fast.keys()]),
    },
    requests: all.requests,
    foreground,
    waits: {
      worstMs: evidence.worstMs,
      customersWaitMs,
      lastClientMs: evidence.rerouting.read(endMs, failover?.to ?? primary)?.ms ?? null,
      writeP50Ms,
      latencies: [],
      ...interruptionOf(evidence),
    },
    readings: readingsOf(evidence, lost, apart, foreground.saved > 0),
    ...(outage && {
      outage: {
        downMs: evidence.downMs,
        phases: phasesOf(outage, changes),
        isStillDown: outage.firstOkMs === null,
      },
    }),
    ...(failover && { failover }),
    ...(recovery && { recovery }),
    ...(cut && { partition: { sides: partitionSidesOf(cut, endMs, all.failed + evidence.failovers > 0) } }),
    ...((hasMerged || votes) && { merge: { rule, votes } }),
    ...(crashed.length > 0 && { crash: { sites: crashed } }),
    ...(changes.length + evidence.failovers > 0 && { primaryChanges: primaryChangesOf(evidence) }),
    ...(fastClock && { fastClock }),
    ...(load && { load }),
  };
  return {
    result,
    takenOut: removedElementsOf(cut, saved, judge.write),
    undelivered,
    hasMerged,
    hadAccident,
  };
}

const ackSiteOf = ({ saved, partitionVotes }: ActEvidence, op: string) =>
  (saved.get(op) ?? partitionVotes.get(op))?.servedBy ?? "";

function causeOfLosses(evidence: ActEvidence, lost: readonly JudgedLoss[], fast: readonly SiteId[]) {
  const { winnerOver, rule, isByUpdates, nameOf } = evidence;
  const lostInForeground = lost.filter(({ op }) => !isBackground(op));
  return causeOf({
    lost: lostInForeground.length > 0 ? lostInForeground : lost,
    winnerOver,
    ackSiteOf: (op) => ackSiteOf(evidence, op),
    cut: evidence.divergence?.partition ?? null,
    rule,
    isByUpdates,
    fast,
    slow: slowClockLosers(evidence.partitions.slow(), evidence.losses),
    nameOf,
    hasReplicas: evidence.cities.length > 1,
  });
}

/** Background traffic counts only if the class saved nothing. */
function readingsOf(
  evidence: ActEvidence,
  lost: readonly JudgedLoss[],
  undelivered: ReadonlySet<string>,
  hasClassSaved: boolean,
): Readings {
  const { judge, saved, partitionVotes, service } = evidence;
  const { servedShare, leastServed, isServing } = service.read(evidence.endMs);
  const isWanted = (op: string) => !hasClassSaved || !isBackground(op);
  const gone = new Set(lost.map(({ op }) => op));
  for (const op of partitionVotes.keys())
    if (!undelivered.has(op) && isLoss(judge.writeOutcomeOf(op))) gone.add(op);
  const acked = [...new Map([...partitionVotes, ...saved])].filter(([op]) => !undelivered.has(op));
  const sites = evidence.cities.map(({ id }) => id);
  return {
    lostBySide: lostBySide(
      evidence.divergence?.partition ?? null,
      [...gone].filter(isWanted).map((op) => ackSiteOf(evidence, op)),
    ),
    fastBySite: fastBySite(
      siteLatenciesOf(saved, sites, service.sinceMs(), (op) => !evidence.isUncounted(op) && isWanted(op)),
    ),
    refusedWrites: refusedWritesOf(evidence),
    editsKept: editsKeptOf(acked, gone, judge),
    servedShare,
    leastServed,
    isServing,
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

function interruptionOf({ changes, outage, wait, history, endMs }: ActEvidence) {
  // A server that missed the outage saw only the fault, and that its clients waited once it was back.
  const down = outage
    ? { fromMs: outage.lastOkMs, toMs: outage.firstOkMs ?? endMs }
    : wait && { fromMs: conditionAt(history.conditions(), wait.fromMs).atMs, toMs: wait.toMs };
  const isInOutage = down !== null && history.wasInterrupted(down.fromMs, down.toMs);
  const waitedForStore =
    (down !== null && history.wasStoreDown(down.fromMs, down.toMs)) ||
    changes.some((change) => change.waitedForStore);
  return {
    wasInterrupted: isInOutage || changes.some((change) => change.wasInterrupted),
    ...(waitedForStore && { waitedForStore }),
  };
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

function primaryChangesOf({ chronicle, changes, failovers, attribution }: ActEvidence): PrimaryChanges {
  const countOf = (wanted: ExplainedChange["kind"]) =>
    attribution.planned.filter(({ kind }) => kind === wanted).length;
  const operator = operatorWaitOf(changes);
  return {
    count: failovers,
    unplanned: attribution.unplanned.map(({ from, to }) => ({ from, to })),
    failovers: countOf("failover") + countOf("false"),
    falseFailovers: countOf("false"),
    twoPrimariesMs: chronicle.splitBrain()?.ms ?? 0,
    operatorMs: operator && operator.toMs - operator.fromMs,
    failbackMs: failbackMsOf(changes),
  };
}

function requestCountsOf(evidence: ActEvidence, nowMs: number) {
  const { outage, endMs, isUncounted } = evidence;
  const stale = evidence.staleReads.count(nowMs);
  function count(service: Service, staleReads: number, ownStaleReads: number, isLeftOut: OpFilter) {
    const counted = evidence.chronicle.requests().filter(({ id }) => !isLeftOut(id));
    const { saved, refused, reads, atOnce } = service.read(endMs);
    const requests: Requests = {
      reads,
      staleReads,
      ownStaleReads,
      readWaitMs: slowestReadBackOf(counted, service.sinceMs())?.waitMs ?? null,
      readsWhileDown: outage === null ? 0 : service.readsBetween(outage.lastOkMs, outage.firstOkMs ?? endMs),
      atOnce,
      unknownWrites: evidence.unreported.ops(nowMs).filter((op) => !isLeftOut(op)).length,
    };
    return { saved, failed: refused, requests };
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
