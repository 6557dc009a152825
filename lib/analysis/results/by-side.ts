import { covers, mergeVectors } from "../../cluster/clock/vector";
import type { SiteId } from "../../protocol/ids";
import { notMeasured, type PartitionPart } from "../../protocol/lab/result/parts";
import type { Vector } from "../../protocol/vector";
import { type PartitionPeriod, sideOf } from "../history/cluster/partitions";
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
  partition: PartitionPeriod,
  nowMs: number,
  hasFailures: boolean,
): PartitionPart["sides"] {
  const returns = partition.sides.map(({ offline }) => offline?.toMs ?? partition.healedMs ?? nowMs);
  return partition.sides.map(({ name, sites, lastMs, offline }) => {
    const { fromMs, toMs } = offline ?? { fromMs: partition.sinceMs, toMs: Math.min(...returns) };
    const canSave = lastMs !== null && (!hasFailures || lastMs >= finalWindowStartOf(fromMs, toMs ?? nowMs));
    return { name, sites: [...sites], canSave, service: notMeasured };
  });
}
