/** What a healed partition left to merge, where every site accepts writes. */

import { notMeasured } from "../../../protocol/lab/result/parts";
import { conditionAt, stopOf } from "../../history/cluster/conditions";
import { generationIn } from "../../history/cluster/history";
import type { HealedPartition } from "../../history/cluster/partitions";
import { type Divergence, divergenceOf, groupBySide, haveMet } from "../../history/writes/sides";
import { isDropped, isVote, siteOf, type Write } from "../../history/writes/write";
import { type MergeSources, mergeOf } from "../../results/merge";
import { createHoldingTests, createLwwTotals } from "../../results/since/site-copy";
import type { Evidence } from "./evidence";

type Delivery = ReturnType<typeof deliveryOf>;

/** Votes count as the best-informed site in contact has them, so that they add up to a total that phones show. */
function deliveryOf({ history, judge }: MergeSources, nowMs: number) {
  const { first, view } = generationIn(history);
  const { members = [], mode } = view ?? {};
  const writes = judge.attempts().filter(({ epoch }) => epoch >= (first?.epoch ?? 0));
  const cast = mode === "active-active" ? writes.filter(isVote) : [];
  const testFor = createHoldingTests(writes);
  const copies = members
    .filter(
      (site) => history.lastSeenMs(site, nowMs) === undefined && !stopOf(history.knownCondition(), site),
    )
    .map((site) => ({ site, holds: testFor(site, () => false) }));
  const [fullest = []] = copies.map(({ holds }) => cast.filter(holds)).sort((a, b) => b.length - a.length);
  const delivered = new Set(fullest);
  const elsewhere = cast.filter((vote) => !delivered.has(vote));
  return { writes, copies, fullest, elsewhere, undelivered: new Set(elsewhere.map(({ op }) => op)) };
}

/**
 * The sites that can still change the result. One that lacks a vote cast apart may cast more, and one whose total grew
 * from another side's may yet have the last word.
 */
function unsettledSites(apart: Divergence, { copies, fullest }: Delivery, { history, votes }: MergeSources) {
  const own = fullest.filter(apart.sideOf);
  const ops = new Set(own.map(({ op }) => op));
  const totalAt = createLwwTotals(
    fullest.filter(({ key }) => key === own.at(-1)?.key),
    votes,
  );
  /** A total lists its votes from the latest back. */
  const rootIn = (total: ReadonlySet<string>) => [...total].find((op) => ops.has(op));
  const winning = rootIn(totalAt(() => true));
  const healedMs = apart.partition.healedMs ?? Infinity;
  const atHeal = conditionAt(history.conditions(), healedMs);
  const members = history.sitesAt(healedMs).filter((site) => stopOf(atHeal, site) === null);
  return copies
    .filter(
      ({ site, holds }) =>
        members.includes(site) && !(own.every(holds) && rootIn(totalAt(holds)) === winning),
    )
    .map(({ site }) => site);
}

/** A quorum store sends only a key's newest version, so a write from after the heal may cross in place of the sides' own. */
function haveMerged(apart: Divergence, acked: readonly Write[]): boolean {
  const bySide = groupBySide(apart, acked);
  const isShared = ({ key, holders }: Write) =>
    [...bySide].every(
      ([{ sites }, own]) => own.some((each) => each.key === key) && sites.some((site) => holders.has(site)),
    );
  const isLater = (write: Write) =>
    write.era?.mode === "quorum" && !apart.sideOf(write) && apart.isLater(write);
  return haveMet(bySide) || acked.filter(isLater).some(isShared);
}

/** Null until the sides have merged: one site in contact has every vote that those in contact cast apart. */
export function findMerge(partition: HealedPartition, evidence: Evidence) {
  const { history, judge, saved, mechanisms } = evidence;
  // This comes first because it also renews the outcomes that `mergeOf` reads.
  const lost = judge.lost();
  const delivery = deliveryOf(evidence, evidence.nowMs);
  const { writes, copies, elsewhere, undelivered } = delivery;
  const apart = divergenceOf(partition, writes, history);
  const awaited = elsewhere.filter((vote) => apart.sideOf(vote) && !isDropped(vote));
  const isMerging = copies.length === 0 || awaited.some((vote) => copies.some(({ holds }) => holds(vote)));
  const acked = writes.filter(({ op }) => saved.has(op));
  const uploading = evidence.uploading(partition.healedMs);
  // A returning site's votes may arrive before its trace, which alone says that it cast them on a side of its own.
  const returning = history.absences().filter(({ site }) => uploading.includes(site));
  const isUnplaced = (write: Write) =>
    !saved.has(write.op) && returning.some(({ site }) => site === siteOf(write));
  const isConflict = groupBySide(apart, acked).size > 1;
  if (isMerging || writes.some(isUnplaced) || (isConflict && !haveMerged(apart, acked))) return null;

  const { view } = generationIn(history);
  const runsLww = view?.mode === "active-active" || view?.merge.startsWith("lww");
  const votes = runsLww ? mergeOf(apart, evidence, undelivered) : null;
  const { sinceMs, healedMs } = partition;
  const outside = evidence.dropped(partition.surroundings?.fromMs).filter(({ op, kind }) => {
    const vote = kind === "concurrency" && !undelivered.has(op) && judge.write(op);
    return vote && vote.atMs < sinceMs && !apart.sideOf(vote);
  });
  const missing = history
    .absences()
    .filter(
      ({ fromMs, toMs, hasStopped }) =>
        toMs === null && fromMs <= healedMs && (fromMs >= sinceMs || !hasStopped),
    );
  const unsettled = unsettledSites(apart, delivery, evidence);
  return {
    findings: {
      missing: [...new Set([...missing.map(({ site }) => site), ...uploading, ...unsettled])],
      undelivered: awaited.filter(({ op }) => !judge.isUnconfirmed(op)),
      droppedBefore: outside.length,
      ...((isConflict || votes !== null) && { merge: { rule: view?.merge ?? notMeasured, votes } }),
    },
    lost: lost.filter(apart.sideOf),
    isSettling: unsettled.some((site) => !uploading.includes(site)),
    draw: () => mechanisms.ofPartition(apart, votes),
  };
}
