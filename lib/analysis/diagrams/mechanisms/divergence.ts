/** Picks the copies of a key that show a conflict: one for each side of a partition, or else two concurrent writes. */

import { isBackground } from "../../../protocol/seat-name";
import { labelOfSide, sideOf } from "../../history/cluster/partitions";
import { addToGroup } from "../../history/writes/key-state";
import { byLwwOrder } from "../../history/writes/lww-order";
import { type Divergence, groupBySide } from "../../history/writes/sides";
import type { Write } from "../../history/writes/write";

/** A side's copy as it was just after `write`. */
export type Version = {
  readonly name: string | null;
  readonly sites: readonly string[];
  readonly write: Write;
};

/**
 * The key that the most sides wrote apart, in each side's last version. Empty if there was no conflict. A later version
 * than that of the `winner` lost only after the merge, and is left out.
 */
export function versionsApart(apart: Divergence, all: readonly Write[], winner?: string): readonly Version[] {
  const { partition } = apart;
  // A conflict between people matters more than one in the background traffic.
  const bySide =
    mostContested(
      apart,
      all.filter(({ op }) => !isBackground(op)),
    ) ?? mostContested(apart, all);
  const won = partition.sides.find((side) => labelOfSide(partition, side) === winner);
  const latest = won && bySide?.get(won)?.toSorted(byLwwOrder).at(-1);
  const [main, ...others] = partition.sides.toSorted((a, b) => b.sites.length - a.sites.length);
  const versions = [...others, main].flatMap((side) => {
    const own = (side && bySide?.get(side)) ?? [];
    const write = own.toSorted(byLwwOrder).findLast((each) => !latest || byLwwOrder(each, latest) <= 0);
    // A copy that never reached another side was not merged.
    const wasMerged =
      side === main || [...(write?.holders ?? [])].some((site) => sideOf(partition, site) !== side);
    if (!side || !write || !wasMerged) return [];
    return { name: side.sites.length === 1 ? null : labelOfSide(partition, side), sites: side.sites, write };
  });
  return versions.length > 1 ? versions : [];
}

function mostContested(apart: Divergence, writes: readonly Write[]) {
  const byKey = new Map<string, Write[]>();
  for (const write of writes) addToGroup(byKey, write.key, write);
  return [...byKey.values()]
    .sort((a, b) => b.length - a.length)
    .map((own) => groupBySide(apart, own))
    .sort((a, b) => b.size - a.size)
    .find(({ size }) => size > 1);
}

/** A lost write and the one that beat it, preferring the winner that was really the oldest by comparison. */
export function versionsInConflict(
  lost: readonly Write[],
  writeOf: (op: string) => Write | undefined,
): readonly Version[] {
  const pairs = lost.flatMap((loser) =>
    [...loser.lostTo].flatMap((op) => {
      const winner = writeOf(op);
      return winner !== undefined && winner.author !== loser.author ? { loser, winner } : [];
    }),
  );
  const [pair] = pairs.sort((a, b) => a.winner.atMs - a.loser.atMs - (b.winner.atMs - b.loser.atMs));
  if (pair === undefined) return [];
  return [pair.loser, pair.winner].map((write) => ({ name: null, sites: [write.author ?? ""], write }));
}
