import type { SiteId } from "../../protocol/ids";
import { authorOf, cityOfSeat, isBackground } from "../../protocol/seat-name";

export type CityCounts = Readonly<Record<string, number>>;
/** Keyed by `seatNameOf`. */
export type SeatCounts = Readonly<Record<string, number>>;
type Counts = CityCounts | SeatCounts;

/** Counts of acknowledged and lost writes, by originating city or seat. */
type WriteCounts = {
  /** Counts one acknowledged write. */
  readonly saved: (op: string, city: SiteId) => void;
  /** Keeps counting a lost write that has become too old to track. A `change` of -1 takes that back. */
  readonly settleLoss: (op: string, city: SiteId, change: 1 | -1) => void;
  readonly savedBy: () => Counts;
  readonly lostBy: () => Counts;
  /** Restores a checkpoint, which may include losses older than the retained trace. */
  readonly restore: (counted: { readonly savedBy: Counts; readonly lostBy: Counts }) => void;
};

/** True if one of the city's students issued the write. */
export function isStudentWrite(op: string, city: SiteId): boolean {
  return op.startsWith(`${city}.`);
}

/** True for a write from an act's script or the teacher's `op` command. */
export function isScripted(op: string, city: SiteId): boolean {
  return !isStudentWrite(op, city) && !isBackground(op);
}

/** The name of the seat that issued a write from this city. Null for background traffic. */
export function seatOfWrite(op: string, city: SiteId): string | null {
  return isStudentWrite(op, city) ? authorOf(op) : null;
}

export function sumByCity(bySeat: SeatCounts): CityCounts {
  const sums: Record<string, number> = {};
  for (const [seat, count] of Object.entries(bySeat)) add(sums, cityOfSeat(seat), count);
  return sums;
}

function add(counts: Record<string, number>, group: string | null, count = 1): void {
  if (group !== null) counts[group] = (counts[group] ?? 0) + count;
}

/** Counts each write under `groupOf`, unless that is null. `lost` returns the lost writes that are still tracked. */
export function createWriteCounts(
  lost: () => readonly (readonly [op: string, city: SiteId])[],
  groupOf: (op: string, city: SiteId) => string | null,
): WriteCounts {
  let saved: Record<string, number> = {};
  let settled: Record<string, number> = {};

  function trackedLosses(): Record<string, number> {
    const counts = {};
    for (const [op, city] of lost()) add(counts, groupOf(op, city));
    return counts;
  }

  return {
    saved: (op, city) => add(saved, groupOf(op, city)),
    settleLoss: (op, city, change) => add(settled, groupOf(op, city), change),
    savedBy: () => ({ ...saved }),
    lostBy() {
      // First, because listing the tracked losses may settle some.
      const tracked = trackedLosses();
      const all = Object.fromEntries(Object.entries(settled).filter(([, count]) => count !== 0));
      for (const [group, count] of Object.entries(tracked)) add(all, group, count);
      return all;
    },
    restore({ savedBy, lostBy }) {
      saved = { ...savedBy };
      const tracked = trackedLosses();
      settled = Object.fromEntries(
        Object.entries(lostBy).map(([group, count]) => [group, count - (tracked[group] ?? 0)]),
      );
    },
  };
}
