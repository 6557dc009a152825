/** Finds the experiments of a lab without a lesson: its failovers and its merged partitions (H19). */

import { authorOf } from "../../../cluster/merge/write";
import { assert } from "../../../kernel/assert";
import { hasNoLog } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import { takeoverTimeline } from "../../diagrams/timelines/free-play";
import type { ExplainedChange } from "../../history/cluster/causes";
import { stopOf } from "../../history/cluster/conditions";
import { generationIn } from "../../history/cluster/history";
import type { HealedPartition } from "../../history/cluster/partitions";
import { sideAt, sideOf, wasApart } from "../../history/cluster/partitions";
import { isPromotionOf } from "../../history/cluster/primaries";
import { addToGroup } from "../../history/writes/key-state";
import { byLwwOrder } from "../../history/writes/lww-order";
import { mayHaveSaved } from "../../history/writes/unseen-writes";
import type { Write } from "../../history/writes/write";
import { isDropped, isInPastOf, isVote, madeAtMs } from "../../history/writes/write";
import type { ActEvidence } from "../act-metrics";
import { timeFailover } from "../attribution";
import { haveMet, mergesOf, wroteApart } from "../by-side";
import { createHoldingTests } from "../since/site-copy";
import type { DroppedVote } from "../votes";

/** Its pictures are costly, so they are drawn on demand. */
export type FoundExperiment = {
  readonly figures: ExperimentFigures;
  readonly draw: () => readonly Mechanism[];
};

type Evidence = Pick<
  ActEvidence,
  "cities" | "history" | "changes" | "judge" | "partitions" | "votes" | "saved" | "mechanisms"
> & {
  readonly nowMs: number;
  readonly uploading: readonly SiteId[] | undefined;
  readonly dropped: () => readonly DroppedVote[];
};

/** In the order in which they ended. */
export function experimentsOf(evidence: Evidence) {
  const { history, judge, changes, partitions } = evidence;
  const failovers = changes.flatMap((change) => failoverOf(change, evidence) ?? []);
  const { first, view } = generationIn(history);
  const healed =
    first && view && hasNoLog(view) ? partitions.healed().filter(({ sinceMs }) => sinceMs >= first.atMs) : [];
  const merges = healed.length === 0 ? [] : healed.map(mergeFinder(evidence)).flatMap((each) => each ?? []);
  return [...failovers, ...merges]
    .filter(({ figures }) => figures.fromMs >= judge.forgottenUntilMs())
    .sort((a, b) => a.figures.toMs - b.figures.toMs);
}

function failoverOf(change: ExplainedChange, evidence: Evidence): FoundExperiment | null {
  const { cities, history, judge, mechanisms, nowMs } = evidence;
  const { from, to, kind, epoch, promotedMs, failedMs, decidedMs, handover, verdict } = change;
  if (promotedMs === null || change.wasDrained || kind === "failback" || kind === "upgrade") return null;
  const hasLedSince = history.promotions().some(({ site, atMs }) => site === from && atMs > promotedMs);
  const isUnheard = !hasLedSince && mayHaveSaved(history, evidence.uploading).mayHaveSaved?.includes(from);
  function triggerOf() {
    if (kind === "manual") return "operator";
    if (history.electionIn(epoch)) return "election";
    if (handover?.cause === "released") return "release";
    return verdict !== null || handover?.cause === "silent" ? "timeout" : null;
  }
  return {
    figures: {
      kind: "failover",
      from,
      to,
      fromMs: failedMs ?? decidedMs,
      toMs: promotedMs,
      tookMs: timeFailover(change, [change])?.tookMs ?? null,
      trigger: triggerOf(),
      lostWrites: judge.lost().filter(({ droppedBy }) => isPromotionOf(change, droppedBy)).length,
      isLowerBound: isUnheard || undefined,
    },
    draw() {
      const wasUnseen = history.reports.wasServerDown(failedMs ?? decidedMs, promotedMs);
      const own = mechanisms
        .explain(nowMs, null)
        .ofChange(change)
        .filter((each) => (each.kind === "logs" ? each.missed > 0 : each.kind === "raft" || !wasUnseen));
      // The first picture shows the interval in the headline, which Raft's logs do not.
      const nameOf = (site: string) => cities.find(({ id }) => id === site)?.city ?? site;
      const timeline =
        own[0]?.kind === "raft" && !wasUnseen && takeoverTimeline({ history, endMs: nowMs, nameOf }, change);
      return timeline ? [timeline, ...own.filter(({ kind }) => kind !== "timeline")] : own;
    },
  };
}

/** Counts the votes as the best-informed site has them, so that the figures add up to a total that phones show. */
function mergeFinder({ history, judge, votes, saved, mechanisms, nowMs, dropped }: Evidence) {
  const { first, view } = generationIn(history);
  assert(first !== undefined && view !== undefined, "a partitioned cluster has a view");
  const lost = judge.lost();
  const all = judge.attempts().filter(({ epoch }) => epoch >= first.epoch);
  const cast = view.mode === "active-active" ? all.filter(isVote) : [];
  const testFor = createHoldingTests(all);
  const copies = view.members
    .filter(
      (site) => history.lastSeenMs(site, nowMs) === undefined && !stopOf(history.knownCondition(), site),
    )
    .map((site) => testFor(site, () => false));
  const [fullest = []] = copies.map((holds) => cast.filter(holds)).sort((a, b) => b.length - a.length);
  const delivered = new Set(fullest);
  const elsewhere = cast.filter((vote) => !delivered.has(vote));
  const kept = votes.kept(new Set(elsewhere.map(({ op }) => op)));
  const gone = new Set(cast.flatMap(({ op }) => (kept.has(op) ? [] : op)));
  const ackOf = (write: Write) => ({
    isVote: true,
    servedBy: authorOf(write.dot?.stream ?? ""),
    atMs: saved.get(write.op)?.atMs ?? madeAtMs(write, view),
  });
  const concurrent = new Set(
    dropped().flatMap(({ op, kind }) => (kind === "concurrency" && gone.has(op) ? op : [])),
  );
  const isWhole = first.seed === undefined && judge.forgottenUntilMs() === 0;

  return (
    partition: HealedPartition,
    _: number,
    partitions: readonly HealedPartition[],
  ): FoundExperiment | null => {
    const firsts = partition.sides.flatMap(
      (side) =>
        fullest.find(
          (vote) => sideOf(partition, ackOf(vote).servedBy) === side && wasApart(partition, ackOf(vote)),
        ) ?? [],
    );
    /** A side is still apart just after the heal, until it has heard from another. The diagrams count the same way. */
    function originOf(write: Write) {
      const ack = ackOf(write);
      if (ack.atMs <= partition.healedMs || firsts.length < 2) return ack;
      const side = sideOf(partition, ack.servedBy);
      const hasHeard = firsts.some(
        (vote) => isInPastOf(write, vote) && sideOf(partition, ackOf(vote).servedBy) !== side,
      );
      return hasHeard || side === undefined ? ack : { ...ack, atMs: partition.healedMs };
    }
    const counted = fullest.map((vote) => [vote.op, originOf(vote)] as const);
    const isApart = (write: Write) => wasApart(partition, originOf(write));
    const awaited = elsewhere.filter((vote) => isApart(vote) && !isDropped(vote));
    const isMerging = awaited.some((vote) => copies.some((holds) => holds(vote)));
    if (isMerging || copies.length === 0 || !wroteApart(partition, saved, judge.write, haveMet)) return null;
    const merges = mergesOf(partition, { saved: counted, gone, rule: "lww", keptUnderLww: () => kept });
    const { sinceMs, healedMs } = partition;
    const fromMs = Math.max(0, ...partitions.map((each) => each.healedMs).filter((ms) => ms <= sinceMs));
    const untilMs = Math.min(...partitions.map((each) => each.sinceMs).filter((ms) => ms >= healedMs));
    const outside = counted.filter(
      ([op, origin]) =>
        concurrent.has(op) && origin.atMs > fromMs && origin.atMs < untilMs && !wasApart(partition, origin),
    );
    const bySide = new Map<unknown, Write[]>();
    for (const vote of fullest.filter(isApart))
      addToGroup(bySide, sideAt(partition, originOf(vote).servedBy, originOf(vote).atMs), vote);
    const overwritten = [...bySide.values()].flatMap((own) => {
      const total = votes.totalOf(own.sort(byLwwOrder).at(-1)?.op ?? "");
      return own.filter(({ op }) => gone.has(op) && !total.has(op));
    });
    const missing = history
      .absences()
      .filter(
        (each) =>
          each.toMs === null && each.fromMs <= healedMs && (each.fromMs >= sinceMs || !each.hasStopped),
      );
    const sites = awaited.map((vote) => originOf(vote).servedBy);
    return {
      figures: {
        kind: "merge",
        fromMs: sinceMs,
        toMs: healedMs,
        isInjected: partition.isInjected,
        isByUpdates: view.byUpdates === true,
        merges: merges && (isWhole ? merges : { ...merges, before: undefined, after: undefined }),
        undelivered: [...new Set(sites)].map((site) => ({
          site,
          count: sites.filter((each) => each === site).length,
        })),
        missing: missing.map(({ site }) => site),
        concurrent: { withinSides: overwritten.length, outside: outside.length },
        lostWrites: lost.filter(isApart).length,
      },
      draw: () => mechanisms.ofPartition(partition, merges),
    };
  };
}
