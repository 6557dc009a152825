import { covers, mergeVectors } from "../../lib/clock/vector";
import { effectOf, isDisruptive } from "../../lib/faults/all";
import type { DroppedVote } from "../../lib/history/act/votes";
import { type Condition, onsetOf, sidesIn, stopOf } from "../../lib/history/cluster/conditions";
import type { ClusterHistory } from "../../lib/history/cluster/history";
import type { SiteId } from "../../lib/protocol/ids";
import type { DataChange, DropCause, Holding } from "../../lib/protocol/lab/holding";
import { votesKey } from "../../lib/protocol/lab/holding";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import type { SeatReport } from "../../lib/protocol/lab/wire";
import { authorOf } from "../../lib/protocol/seat-name";
import type { Vector } from "../../lib/protocol/vector";
import type { View } from "../../lib/protocol/view";
import { reportEveryMs } from "../../lib/site/report";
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
};

type Report = { readonly holding: Holding; readonly seen: Vector; readonly generation: number };

/** By then every site has sent a report that is newer than the repair. */
const freshAfterMs = 1.5 * reportEveryMs;
/** Sites that are further behind one another than this have no common totals. */
const maxLagMs = 6 * reportEveryMs;

export function createHoldings({ evidence, view, heard, isReplacement }: Options) {
  const { history, trace } = evidence;
  const reports = new Map<SiteId, Report>();
  /** The writes that had been reported by `atMs`, and that the sites are now expected to receive. */
  let awaited: { readonly atMs: number; readonly writes: Vector } = { atMs: 0, writes: {} };
  let mergedMs = 0;

  function reportOf(site: SiteId): Report | undefined {
    const report = reports.get(site);
    return report?.generation === view().generation ? report : undefined;
  }

  /** Every write that was reported by the returned time has reached every site. */
  function mergedUntilMs(current: readonly Report[]): number {
    const nowMs = trace.nowMs();
    const haveArrived = () => current.every(({ seen }) => covers(seen, awaited.writes));
    if (haveArrived()) mergedMs = awaited.atMs;
    else if (nowMs - awaited.atMs < maxLagMs) return mergedMs;
    awaited = { atMs: nowMs, writes: current.map(({ seen }) => seen).reduce(mergeVectors) };
    if (haveArrived()) mergedMs = nowMs;
    return mergedMs;
  }

  /** Present from a merge until the next fault or, if nothing was ever broken, as soon as the rules disagree. */
  function comparedTotals(): Holding["totals"] {
    const current = heard().flatMap((site) => reportOf(site) ?? []);
    const [ahead] = current.toSorted((a, b) => (b.holding.writes ?? 0) - (a.holding.writes ?? 0));
    const { key, totals } = ahead?.holding ?? {};
    if (key !== votesKey || !totals?.crdt || !evidence.isComplete() || evidence.now().cut !== null)
      return undefined;
    const untilMs = mergedUntilMs(current);
    if (trace.nowMs() - untilMs > maxLagMs) return undefined;
    const last = history.conditions().findLast(({ fault }) => partsOrReunites(fault?.do ?? ""))?.fault;
    if (last == null || last.atMs < generationStartMs())
      return totals.crdt === totals.lww ? undefined : totals;
    const hasMerged = untilMs >= last.atMs + freshAfterMs && evidence.uploading().length === 0;
    return !isDisruptive(last.do) && hasMerged ? totals : undefined;
  }

  function generationStartMs(): number {
    const views = history.views();
    return views.find(({ generation }) => generation === views.at(-1)?.generation)?.atMs ?? 0;
  }

  /** The causes speak of who wrote last, which does not decide in a system that counts updates. */
  function dropsBehind(totals: Holding["totals"]) {
    if (totals === undefined || totals.crdt <= totals.lww || history.views().at(-1)?.byUpdates)
      return { votes: [], isComplete: true };
    const { votes, isComplete } = evidence.droppedVotes();
    const sinceMs = generationStartMs();
    return { votes: votes.filter(({ atMs }) => atMs >= sinceMs), isComplete };
  }

  /** Empty data is news until the first write, and any other change until the next fault. */
  function dataChange(): DataChange | undefined {
    const views = history.views();
    const isNewData = (i: number) => views[i]?.generation !== views[i - 1]?.generation;
    const index = views.findLastIndex(
      ({ mode, merge: rule }, i) =>
        isNewData(i) || (mode === "active-active" && rule !== views[i - 1]?.merge),
    );
    const change = views[index];
    if (change === undefined) return undefined;
    const hasWrites = evidence.now().lastSavedMs !== null;
    if (isNewData(index) && change.seed === undefined)
      return !hasWrites && (index > 0 || isReplacement) ? { is: "emptied" } : undefined;
    if (!hasWrites || change.atMs < (history.lastFaultMs() ?? 0)) return undefined;
    return isNewData(index) && change.seed ? { is: "copied", from: change.seed } : { is: "merged-again" };
  }

  return {
    add(site: SiteId, { holding, seen = {}, generation = 0 }: SeatReport): void {
      if (holding !== undefined) reports.set(site, { holding, seen, generation });
    },
    of: (site: SiteId) => reportOf(site)?.holding,
    findings(): Pick<PodSnapshot, "comparison" | "dataChange"> {
      const totals = comparedTotals();
      const cause = mainCauseOf(dropsBehind(totals).votes, history);
      const change = dataChange();
      return {
        ...(totals && { comparison: { ...totals, ...(cause && { cause }) } }),
        ...(change && { dataChange: change }),
      };
    },
    /** By seat name, the votes that the comparison's last-write-wins total lacks. No entry while one may return. */
    droppedBySeat(mayReturn: (op: string) => boolean): ReadonlyMap<string | null, number> {
      const { votes, isComplete } = dropsBehind(comparedTotals());
      const counts = new Map<string | null, number>();
      for (const { op } of isComplete ? votes : [])
        counts.set(authorOf(op), (counts.get(authorOf(op)) ?? 0) + 1);
      for (const { op } of votes) if (mayReturn(op)) counts.delete(authorOf(op));
      return counts;
    },
  };
}

/** Sites go on merging despite a wrong clock or a slow link. */
function partsOrReunites(verb: string): boolean {
  return effectOf(verb) === "repairs" || (isDisruptive(verb) && verb !== "clock" && verb !== "link");
}

function mainCauseOf(drops: readonly DroppedVote[], history: ClusterHistory): DropCause | undefined {
  const [most = []] = (["partition", "concurrency", "clock"] as const)
    .map((cause) => drops.filter(({ kind }) => kind === cause))
    .sort((a, b) => b.length - a.length);
  const last = most.at(-1);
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
