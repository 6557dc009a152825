/** The experiment of a healed partition. */

import { stopOf } from "../../history/cluster/conditions";
import { generationIn } from "../../history/cluster/history";
import type { HealedPartition } from "../../history/cluster/partitions";
import { byLwwOrder } from "../../history/writes/lww-order";
import { divergenceOf, groupBySide, haveMet } from "../../history/writes/sides";
import type { Write } from "../../history/writes/write";
import { isDropped, isVote, siteOf } from "../../history/writes/write";
import { mergesOf } from "../by-side";
import { createHoldingTests } from "../since/site-copy";

import type { Evidence, FoundExperiment } from "./evidence";

type Delivery = ReturnType<typeof deliveryOf>;

/** Votes count as the best-informed site in contact has them, so that they add up to a total that phones show. */
export function deliveryOf({ history, judge, votes, nowMs }: Evidence, fromEpoch: number) {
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
export function surroundingsOf({ sinceMs, healedMs }: HealedPartition, all: readonly HealedPartition[]) {
  const fromMs = Math.max(0, ...all.map((each) => each.healedMs).filter((ms) => ms <= sinceMs));
  const toMs = Math.min(...all.map((each) => each.sinceMs).filter((ms) => ms >= healedMs));
  return ({ atMs }: Write) => atMs >= fromMs && atMs < toMs;
}

/** Null until the sides have merged. */
export function mergeOf(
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
      missing: [...missing.map(({ site }) => site), ...evidence.uploading(healedMs)],
      concurrent: { withinSides: overwritten.length, outside: outside.length },
      lostWrites: judge.lost().filter(sideOf).length,
    },
    draw: () => mechanisms.ofPartition({ partition, sideOf }, merges),
  };
}
