import { type Condition, onsetOf, sidesIn, stopOf } from "../../lib/analysis/history/cluster/conditions";
import type { ClusterHistory } from "../../lib/analysis/history/cluster/history";
import { generationIn } from "../../lib/analysis/history/cluster/history";
import type { DroppedVote } from "../../lib/analysis/results/votes";
import { covers } from "../../lib/cluster/clock/vector";
import { effectOf } from "../../lib/cluster/faults/all";
import { addToGroup } from "../../lib/kernel/lists";
import { writesOffline } from "../../lib/protocol/deciders";
import type { SiteId } from "../../lib/protocol/ids";
import type { DataChange, DropCause, Holding } from "../../lib/protocol/lab/holding";
import { votesKey } from "../../lib/protocol/lab/holding";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import type { SeatReport } from "../../lib/protocol/lab/wire";
import { authorOf } from "../../lib/protocol/seat-name";
import type { Vector } from "../../lib/protocol/vector";
import type { View } from "../../lib/protocol/view";
import type { ServerClock } from "../clock";
import type { PodEvidence } from "./evidence";

/** What a pod's sites say that they hold, and what that shows once they have merged. */
export type Holdings = ReturnType<typeof createHoldings>;

type Options = {
  readonly evidence: PodEvidence;
  readonly view: () => View;
  /** The sites that are running and in contact. */
  readonly heard: () => readonly SiteId[];
  /** The pod has taken the place of an earlier one. */
  readonly isReplacement: boolean;
  readonly clock: ServerClock;
  readonly onChange: () => void;
};

type Report = {
  readonly holding: Holding;
  readonly seen: Vector;
  readonly generation: number;
  /** It was sent during a partition. */
  readonly isApart: boolean;
  /** What the site had when the last partition ended. */
  readonly seenApart: Vector;
};

/** A round cannot wait for every site, since one whose report is unchanged sends none. */
const maxRoundMs = 150;

export function createHoldings({ evidence, view, heard, isReplacement, clock, onChange }: Options) {
  const { history } = evidence;
  const reports = new Map<SiteId, Report>();
  /** Reports of one moment are published together, or the first to arrive would put its site ahead of the rest. */
  const round = new Map<SiteId, Report>();
  let cancelRound = () => {};

  function publishRound(): void {
    cancelRound();
    for (const [site, report] of round) reports.set(site, report);
    round.clear();
    onChange();
  }

  const isCut = () => sidesIn(history.knownCondition()).length > 1;

  function reportOf(site: SiteId, among = reports): Report | undefined {
    const report = among.get(site);
    return report?.generation === view().generation ? report : undefined;
  }

  /** The best-informed site's comes first. */
  const currentReports = () =>
    heard()
      .flatMap((site) => reportOf(site) ?? [])
      .sort((a, b) => (b.holding.writes ?? 0) - (a.holding.writes ?? 0));

  /** From a heal until one site has what every side wrote. */
  function isMerging(): boolean {
    if (!writesOffline(view().cluster) || isCut()) return false;
    const current = currentReports();
    // A site that is alone has nobody to merge with.
    if (current.length < 2) return false;
    return current.some(({ isApart, seenApart }) => isApart || !covers(current[0]?.seen ?? {}, seenApart));
  }

  /** The totals of the best-informed site while no partition is injected, once the rules disagree or a fault was repaired. */
  function comparedTotals(): Holding["totals"] {
    const current = currentReports();
    const [ahead] = current;
    const { key, totals } = ahead?.holding ?? {};
    if (key !== votesKey || !totals?.crdt || !evidence.isComplete() || isCut()) return undefined;
    const isBehind = current.some(({ seen }) => !covers(ahead?.seen ?? {}, seen));
    if ((isBehind && history.knownCondition().injected.links.length > 0) || isMerging()) return undefined;
    if (totals.crdt !== totals.lww) return totals;
    const sinceMs = generationIn(history).first?.atMs ?? 0;
    const wasRepaired = history
      .conditions()
      .some(({ atMs, fault }) => atMs > sinceMs && effectOf(fault?.do ?? "") === "repairs");
    // Writes that have yet to meet are concurrent, so the rules may be about to disagree.
    return wasRepaired && !isBehind ? totals : undefined;
  }

  /** The causes speak of who wrote last, which does not decide in a system that counts updates. */
  function dropsBehind(totals: Holding["totals"]) {
    if (totals === undefined || totals.crdt <= totals.lww || history.views().at(-1)?.byUpdates)
      return { votes: [], isComplete: true };
    const { votes, isComplete } = evidence.droppedVotes();
    const sinceMs = generationIn(history).first?.atMs ?? 0;
    return { votes: votes.filter(({ atMs }) => atMs >= sinceMs), isComplete };
  }

  /** A change is news until the next fault, and empty data only until the first write. */
  function dataChange(): DataChange | undefined {
    const views = history.views();
    const isNewData = (i: number) => views[i]?.generation !== views[i - 1]?.generation;
    const index = views.findLastIndex(
      ({ mode, merge: rule }, i) =>
        isNewData(i) || (mode === "active-active" && rule !== views[i - 1]?.merge),
    );
    const change = views[index];
    if (change === undefined || change.atMs < (history.lastFaultMs() ?? 0)) return undefined;
    const hasWrites = evidence.now().lastSavedMs !== null;
    if (isNewData(index) && change.seed === undefined)
      return !hasWrites && (index > 0 || isReplacement) ? { is: "emptied" } : undefined;
    if (!hasWrites) return undefined;
    return isNewData(index) && change.seed ? { is: "copied", from: change.seed } : { is: "merged-again" };
  }

  return {
    add(site: SiteId, { holding, seen = {}, generation = 0 }: SeatReport): void {
      if (holding === undefined) return;
      const before = reportOf(site, round) ?? reportOf(site);
      const seenApart = before?.isApart ? seen : (before?.seenApart ?? {});
      if (round.size === 0) cancelRound = clock.after(maxRoundMs, publishRound);
      const report = { holding, seen, generation, isApart: evidence.isComplete() && isCut(), seenApart };
      round.set(site, report);
      // A site's first report is published at once, so that its row on the board is not empty.
      if (before === undefined) reports.set(site, report);
      if (heard().every((each) => round.has(each))) publishRound();
    },
    close: () => cancelRound(),
    of: (site: SiteId) => reportOf(site)?.holding,
    findings(): Pick<PodSnapshot, "comparison" | "isMerging" | "dataChange"> {
      const totals = comparedTotals();
      const cause = mainCauseOf(dropsBehind(totals).votes, history);
      const change = dataChange();
      return {
        ...(totals && { comparison: { ...totals, ...(cause && { cause }) } }),
        ...(isMerging() && { isMerging: true }),
        ...(change && { dataChange: change }),
      };
    },
    /** By seat name, when each vote was cast that the comparison's last-write-wins total has lost since the last partition began. */
    droppedBySeat(): ReadonlyMap<string | null, readonly number[]> {
      const { votes, isComplete } = dropsBehind(comparedTotals());
      const times = new Map<string | null, number[]>();
      if (!isComplete || votes.length === 0) return times;
      // A phone that stays offline keeps one partition open into the next, and they then merge as one.
      const partitions = evidence.trackers().partitions.all();
      const lastMs = partitions.at(-1)?.sinceMs ?? 0;
      const sinceMs = partitions.find(({ healedMs }) => (healedMs ?? Infinity) > lastMs)?.sinceMs ?? 0;
      for (const { op, atMs } of votes) if (atMs >= sinceMs) addToGroup(times, authorOf(op), atMs);
      return times;
    },
  };
}

function mainCauseOf(drops: readonly DroppedVote[], history: ClusterHistory): DropCause | undefined {
  const [most = []] = (["partition", "concurrency", "clock"] as const)
    .map((cause) => drops.filter(({ kind }) => kind === cause))
    .sort((a, b) => b.length - a.length);
  // Concurrent votes never stop, and an example that kept changing could not be read.
  const last = most[0]?.kind === "partition" ? most.at(-1) : most[0];
  if (last === undefined) return undefined;
  const { kind, loser, winner } = last;
  const cause = { kind, loser, winner, isOnly: most.length === drops.length };
  if (kind !== "partition") return cause;
  const conditions = history.conditions();
  const isSplit = (now: Condition) => sidesIn(now).length > 1;
  const lastMs = conditions.findLast(isSplit)?.atMs ?? 0;
  // Closing a page while it is offline does not end its partition.
  const sinceMs =
    onsetOf(conditions, (now) => isSplit(now) || stopOf(now, loser) !== null, lastMs, lastMs)?.atMs ?? 0;
  const inLastPartition = most.filter(({ atMs }) => atMs >= sinceMs).length;
  return inLastPartition < most.length ? { ...cause, inLastPartition } : cause;
}
