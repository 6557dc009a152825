/** Which writes were made apart in a partition, and on which side (H24). Every count and picture of a merge asks here. */

import { type ClusterHistory, generationIn } from "../cluster/history";
import { type PartitionPeriod, type SideWrites, sideAt, sideOf, wasApart } from "../cluster/partitions";
import { addToGroup } from "./key-state";
import { areConcurrent, isInPastOf, madeAtMs, siteOf, type Write } from "./write";

export type Divergence = {
  readonly partition: PartitionPeriod;
  /** Undefined for a write that was not made apart. */
  readonly sideOf: (write: Write) => SideWrites | undefined;
};

export function divergenceOf(
  partition: PartitionPeriod,
  all: readonly Write[],
  history: ClusterHistory,
): Divergence {
  const { view, first } = generationIn(history, partition.healedMs ?? Infinity);
  const originOf = (write: Write) => ({
    servedBy: siteOf(write),
    atMs: view ? madeAtMs(write, view) : write.atMs,
  });
  const bySide = new Map<SideWrites | undefined, Write[]>();
  // A quorum site sees only the keys that it owns, so its vectors say nothing about the network.
  for (const write of view?.mode === "quorum" ? [] : all)
    if (write.epoch >= (first?.epoch ?? 0)) addToGroup(bySide, sideOf(partition, siteOf(write)), write);
  for (const own of bySide.values()) own.sort((a, b) => originOf(a).atMs - originOf(b).atMs);

  /** The last write of one side before it could reach the other again. A phone's side ends when that phone returns. */
  function lastOf(side: SideWrites, other: SideWrites): Write | undefined {
    const { toMs } = side.offline ?? other.offline ?? { toMs: partition.healedMs };
    return bySide.get(side)?.findLast((write) => originOf(write).atMs <= (toMs ?? Infinity));
  }

  /** The other sides' last writes. They are rivals where neither side had seen the other's, unless both are old. */
  function othersOf(side: SideWrites) {
    const known = partition.sides.flatMap((other) => {
      const [own, last] = other === side ? [] : [lastOf(side, other), lastOf(other, side)];
      return own && last ? { other, own, last } : [];
    });
    const isRecent = (write: Write) => wasApart(partition, originOf(write));
    const rivals = known.filter(
      ({ own, last }) => areConcurrent(own, last) && (isRecent(own) || isRecent(last)),
    );
    return { known, rivals };
  }

  const hasAbsence = partition.sides.some(({ offline }) => offline !== undefined);
  const others = new Map(partition.sides.map((side) => [side, othersOf(side)]));
  return {
    partition,
    sideOf(write) {
      const origin = originOf(write);
      const side = sideOf(partition, origin.servedBy);
      const { known = [], rivals = [] } = (side && others.get(side)) ?? {};
      const unmet = rivals.filter(({ last }) => areConcurrent(write, last));
      if (unmet.some(({ other }) => other.offline === undefined)) return side;
      // Only the clock speaks for a side that did not write, and it dates the start of an absence too early.
      const seenBy = () => known.filter(({ last }) => isInPastOf(last, write)).length;
      const isUnseen = () =>
        hasAbsence ? rivals.length + seenBy() === 0 : seenBy() < partition.sides.length - 1;
      const isApart = unmet.length > 0 || (wasApart(partition, origin) && isUnseen());
      return isApart ? sideAt(partition, origin.servedBy, origin.atMs) : undefined;
    },
  };
}

/** The sides that made any of these writes apart, each with its own. */
export function groupBySide(
  apart: Divergence | null,
  writes: Iterable<Write>,
): ReadonlyMap<SideWrites, Write[]> {
  const bySide = new Map<SideWrites, Write[]>();
  for (const write of writes) {
    const side = apart?.sideOf(write);
    if (side !== undefined) addToGroup(bySide, side, write);
  }
  return bySide;
}

/** True if two sides made writes apart, and one of those has reached the other side. */
export function haveMet(bySide: ReadonlyMap<SideWrites, readonly Write[]>): boolean {
  return [...bySide].some(([side, own]) =>
    [...bySide.keys()].some(
      (other) => other !== side && own.some(({ holders }) => other.sites.some((site) => holders.has(site))),
    ),
  );
}
