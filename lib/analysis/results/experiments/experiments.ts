/** Finds the experiments of a lab without a lesson: its failovers and its merged partitions (H19). */

import { hasNoLog } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import { takeoverTimeline } from "../../diagrams/timelines/free-play";
import type { ExplainedChange } from "../../history/cluster/causes";
import { stopOf } from "../../history/cluster/conditions";
import { generationIn } from "../../history/cluster/history";
import type { HealedPartition } from "../../history/cluster/partitions";
import { isPromotionOf } from "../../history/cluster/primaries";
import { byLwwOrder } from "../../history/writes/lww-order";
import { divergenceOf, groupBySide, haveMet } from "../../history/writes/sides";
import { mayHaveLostMore } from "../../history/writes/unseen-writes";
import type { Write } from "../../history/writes/write";
import { isDropped, isVote, siteOf } from "../../history/writes/write";
import type { ActEvidence } from "../act-metrics";
import { timeFailover } from "../attribution";
import { mergesOf } from "../by-side";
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
  const delivery = first && healed.length > 0 ? deliveryOf(evidence, first.epoch) : null;
  const merges = healed.flatMap(
    (each) => (delivery && mergeOf(each, surroundingsOf(each, healed), delivery, evidence)) ?? [],
  );
  return [...failovers, ...merges]
    .filter(({ figures }) => figures.fromMs >= judge.forgottenUntilMs())
    .sort((a, b) => a.figures.toMs - b.figures.toMs);
}

function failoverOf(change: ExplainedChange, evidence: Evidence): FoundExperiment | null {
  const { cities, history, judge, mechanisms, nowMs } = evidence;
  const { from, to, kind, epoch, promotedMs, failedMs, decidedMs, handover, verdict } = change;
  if (promotedMs === null || change.wasDrained || kind === "failback" || kind === "upgrade") return null;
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
      isLowerBound: mayHaveLostMore(change, history, evidence.uploading) || undefined,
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

type Delivery = ReturnType<typeof deliveryOf>;

/** Votes count as the best-informed site in contact has them, so that they add up to a total that phones show. */
function deliveryOf({ history, judge, votes, nowMs }: Evidence, fromEpoch: number) {
  const { members = [], mode } = history.views().at(-1) ?? {};
  const writes = judge.attempts().filter(({ epoch }) => epoch >= fromEpoch);
  const cast = mode === "active-active" ? writes.filter(isVote) : [];
  const testFor = createHoldingTests(writes);
  const copies = members
    .filter(
      (site) => history.lastSeenMs(site, nowMs) === undefined && !stopOf(history.knownCondition(), site),
    )
    .map((site) => testFor(site, () => false));
  const [fullest = []] = copies.map((holds) => cast.filter(holds)).sort((a, b) => b.length - a.length);
  const delivered = new Set(fullest);
  const elsewhere = cast.filter((vote) => !delivered.has(vote));
  return { writes, copies, fullest, elsewhere, kept: votes.kept(new Set(elsewhere.map(({ op }) => op))) };
}

/** The time between a partition's neighbours, to which its writes and its chance conflicts belong. */
function surroundingsOf({ sinceMs, healedMs }: HealedPartition, all: readonly HealedPartition[]) {
  const fromMs = Math.max(0, ...all.map((each) => each.healedMs).filter((ms) => ms <= sinceMs));
  const toMs = Math.min(...all.map((each) => each.sinceMs).filter((ms) => ms >= healedMs));
  return ({ atMs }: Write) => atMs >= fromMs && atMs < toMs;
}

/** Null until the sides have merged. */
function mergeOf(
  partition: HealedPartition,
  isNear: (write: Write) => boolean,
  { writes, copies, fullest, elsewhere, kept }: Delivery,
  evidence: Evidence,
): FoundExperiment | null {
  const { history, judge, votes, saved, mechanisms } = evidence;
  const near = writes.filter(isNear);
  const apart = divergenceOf(partition, near, history);
  const sideOf = (write: Write) => (isNear(write) ? apart.sideOf(write) : undefined);
  const awaited = elsewhere.filter((vote) => sideOf(vote) && !isDropped(vote));
  const isMerging = copies.length === 0 || awaited.some((vote) => copies.some((holds) => holds(vote)));
  if (
    isMerging ||
    !haveMet(
      groupBySide(
        apart,
        near.filter(({ op }) => saved.has(op)),
      ),
    )
  )
    return null;

  const cast = fullest.map((vote) => ({ op: vote.op, atMs: vote.atMs, side: sideOf(vote) }));
  const merges = mergesOf(partition, cast, { lww: (op) => kept.has(op), crdt: () => true });
  const { first, view } = generationIn(history);
  const isWhole = first?.seed === undefined && judge.forgottenUntilMs() === 0;
  const byChance = new Set(evidence.dropped().flatMap(({ op, kind }) => (kind === "concurrency" ? op : [])));
  const outside = fullest.filter(
    (vote) => isNear(vote) && !sideOf(vote) && !kept.has(vote.op) && byChance.has(vote.op),
  );
  const overwritten = [...groupBySide(apart, fullest.filter(isNear)).values()].flatMap((own) => {
    const total = votes.totalOf(own.sort(byLwwOrder).at(-1)?.op ?? "");
    return own.filter(({ op }) => !kept.has(op) && !total.has(op));
  });
  const { sinceMs, healedMs } = partition;
  const missing = history
    .absences()
    .filter(
      ({ fromMs, toMs, hasStopped }) =>
        toMs === null && fromMs <= healedMs && (fromMs >= sinceMs || !hasStopped),
    );
  const holders = awaited.map(siteOf);
  return {
    figures: {
      kind: "merge",
      fromMs: sinceMs,
      toMs: healedMs,
      isInjected: partition.isInjected,
      isByUpdates: view?.byUpdates === true,
      merges: merges && (isWhole ? merges : { ...merges, before: undefined, after: undefined }),
      undelivered: [...new Set(holders)].map((site) => ({
        site,
        count: holders.filter((each) => each === site).length,
      })),
      missing: missing.map(({ site }) => site),
      concurrent: { withinSides: overwritten.length, outside: outside.length },
      lostWrites: judge.lost().filter(sideOf).length,
    },
    draw: () => mechanisms.ofPartition({ partition, sideOf }, merges),
  };
}
