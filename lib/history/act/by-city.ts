import type { SiteId } from "../../protocol/ids";

export type CityCounts = Readonly<Record<string, number>>;

/** Counts of acknowledged and lost writes, by originating city. */
type ByCity = {
  /** Counts one acknowledged write. */
  readonly saved: (op: string, city: SiteId) => void;
  readonly savedBy: () => CityCounts;
  readonly lostBy: () => CityCounts;
  /** Restores a checkpoint, which may include losses older than the retained trace. */
  readonly restore: (counted: {
    readonly savedBy: CityCounts;
    readonly lostBy?: CityCounts | undefined;
  }) => void;
};

/** True if the city's student issued the write, false for background traffic. */
export function isStudentWrite(op: string, city: SiteId): boolean {
  return op.startsWith(`${city}.`);
}

/** Counts the writes that match `counts`. `lost` returns every write lost so far. */
export function createByCity(
  lost: () => readonly (readonly [op: string, city: SiteId])[],
  counts: (op: string, city: SiteId) => boolean,
): ByCity {
  let saved: Record<string, number> = {};
  let forgotten: CityCounts = {};

  function addLosses(others: CityCounts): CityCounts {
    const all = { ...others };
    for (const [op, city] of lost()) if (counts(op, city)) all[city] = (all[city] ?? 0) + 1;
    return all;
  }

  return {
    saved(op, city) {
      if (counts(op, city)) saved[city] = (saved[city] ?? 0) + 1;
    },
    savedBy: () => ({ ...saved }),
    lostBy: () => addLosses(forgotten),
    restore({ savedBy, lostBy = {} }) {
      saved = { ...savedBy };
      const traced = addLosses({});
      forgotten = Object.fromEntries(
        Object.entries(lostBy).map(([city, count]) => [city, count - (traced[city] ?? 0)]),
      );
    },
  };
}
