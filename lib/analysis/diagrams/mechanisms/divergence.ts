/** Picks the copies of a key that show a conflict: one for each side of a partition, or else two concurrent writes. */

import { groupBy } from "../../../kernel/lists";
import { isBackground } from "../../../protocol/seat-name";
import { byLwwOrder } from "../../history/writes/lww-order";
import { type Divergence, groupBySide } from "../../history/writes/sides";
import type { Write } from "../../history/writes/write";

/** A side's copy as it was just after `write`. */
export type Version = {
  readonly name: string | null;
  readonly sites: readonly string[];
  readonly write: Write;
};

/** The key that the most sides wrote apart, in each side's last version. Votes have the merge's record instead. */
export function versionsApart(apart: Divergence, writes: readonly Write[]): readonly Version[] {
  const all = writes.filter(({ f }) => f !== "increment");
  // A conflict between people matters more than one in the background traffic.
  const bySide =
    mostContested(
      apart,
      all.filter(({ op }) => !isBackground(op)),
    ) ?? mostContested(apart, all);
  const [main, ...others] = apart.sides.toSorted((a, b) => b.sites.length - a.sites.length);
  const versions = [...others, main].flatMap((side) => {
    const write = side && bySide?.get(side)?.toSorted(byLwwOrder).at(-1);
    if (!side || !write) return [];
    const { name, sites } = side;
    // A copy that never reached another side was not merged.
    const wasMerged =
      side === main || write.holders.keys().some((site) => !sites.some((own) => own === site));
    return wasMerged ? { name: sites.length === 1 ? null : name, sites, write } : [];
  });
  return versions.length > 1 ? versions : [];
}

function mostContested(apart: Divergence, writes: readonly Write[]) {
  return [...groupBy(writes, ({ key }) => key).values()]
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
