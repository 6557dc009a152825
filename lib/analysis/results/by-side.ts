import { covers, mergeVectors } from "../../cluster/clock/vector";
import type { SiteId } from "../../protocol/ids";
import type { ActResult } from "../../protocol/lab/lesson";
import type { Vector } from "../../protocol/vector";
import {
  labelOfSide,
  type PartitionPeriod,
  type SideWrites,
  sideOf,
  sidesToDraw,
} from "../history/cluster/partitions";
import type { Write } from "../history/writes/write";
import { finalWindowStartOf } from "./service";

/** An acknowledged write. */
export type AckedWrite = {
  /** The originating city, or null if the session does not identify one. */
  readonly by: SiteId | null;
  readonly servedBy: string;
  readonly isVote: boolean;
  readonly atMs: number;
  readonly tookMs: number;
};

/**
 * Elements that were removed, unless a client that saw the removal re-added them before the heal. The merge rule
 * decides whether they survive, so they never count as lost. Uses causality rather than trace order, because live
 * sites report up to a second apart.
 */
export function removedElementsOf(
  partition: PartitionPeriod | null,
  saved: ReadonlyMap<string, AckedWrite>,
  write: (op: string) => Write | undefined,
): readonly string[] {
  if (partition === null) return [];
  const writesOfKind = (f: string, untilMs = Number.POSITIVE_INFINITY) =>
    [...saved].flatMap(([op, { atMs }]) => {
      const one = write(op);
      return one?.f === f && atMs <= untilMs ? { element: String(one.arg), shadow: one.shadow } : [];
    });
  const removals = writesOfKind("remove");
  if (removals.length === 0) return [];
  const knownToAdders = new Map<string, Vector>();
  for (const { element, shadow } of writesOfKind("add", partition.healedMs ?? undefined))
    knownToAdders.set(element, mergeVectors(knownToAdders.get(element) ?? {}, shadow));
  const standing = removals.filter(
    ({ element, shadow }) => !covers(knownToAdders.get(element) ?? {}, shadow),
  );
  return [...new Set(standing.map(({ element }) => element))];
}

/** A vote, and the side that cast it apart, if any. */
export type CastVote = { readonly op: string; readonly side: SideWrites | undefined; readonly atMs: number };

/** Compares the merge rules on the same votes, if several sides cast some apart. Siblings keep each side's total. */
export function mergesOf(
  partition: PartitionPeriod,
  votes: readonly CastVote[],
  keeps: Record<"lww" | "crdt", (op: string) => boolean>,
): ActResult["merges"] {
  const cast = votes.filter(({ side }) => side !== undefined);
  if (new Set(cast.map(({ side }) => side)).size < 2) return null;
  const totalsOf = (some: readonly CastVote[]) => ({
    lww: some.filter(({ op }) => keeps.lww(op)).length,
    crdt: some.filter(({ op }) => keeps.crdt(op)).length,
  });
  const bySide = sidesToDraw(partition).map((side) => {
    const own = cast.filter((vote) => vote.side === side);
    const { lww, crdt } = totalsOf(own);
    return { name: labelOfSide(partition, side), cast: own.length, kept: lww, crdt };
  });
  const others = votes.filter(({ side }) => side === undefined);
  const isBefore = ({ atMs }: CastVote) => atMs < (partition.healedMs ?? Infinity);
  return {
    cast: cast.length,
    ...totalsOf(cast),
    siblings: bySide.map((side) => side.cast).filter((count) => count > 0),
    bySide,
    before: totalsOf(others.filter(isBefore)),
    after: totalsOf(others.filter((vote) => !isBefore(vote))),
  };
}

/** Which side of a partition lost the most writes: 0 for none, 1 for the side that wrote last, 2 for another. */
export function lostBySide(
  partition: PartitionPeriod | null,
  ackSitesOfLost: readonly string[],
): number | null {
  if (partition === null) return null;
  const counts = partition.sides.map((side) => ({
    side,
    lost: ackSitesOfLost.filter((site) => sideOf(partition, site) === side).length,
  }));
  const loser = counts.reduce((a, b) => (b.lost > a.lost ? b : a));
  if (loser.lost === 0) return 0;
  const wroteLater = partition.sides.some(({ lastMs }) => (lastMs ?? 0) > (loser.side.lastMs ?? 0));
  return wroteLater ? 2 : 1;
}

/**
 * The sides of a partition, and whether each still acknowledged writes shortly before it ended. Without a failed write
 * or a failover, a side that went quiet had only stopped asking.
 */
export function partitionSidesOf(
  partition: PartitionPeriod | null,
  nowMs: number,
  hasFailures: boolean,
): NonNullable<ActResult["sides"]> {
  if (partition === null) return [];
  const returns = partition.sides.map(({ offline }) => offline?.toMs ?? partition.healedMs ?? nowMs);
  return partition.sides.map(({ name, sites, lastMs, offline }) => {
    const { fromMs, toMs } = offline ?? { fromMs: partition.sinceMs, toMs: Math.min(...returns) };
    const canSave = lastMs !== null && (!hasFailures || lastMs >= finalWindowStartOf(fromMs, toMs ?? nowMs));
    return { name, sites: [...sites], canSave };
  });
}
