import type { SiteId } from "../../protocol/ids";

/** A number for each city. */
export type CityCounts = Readonly<Record<string, number>>;

/** Saved writes, and those of them that are gone, by the city that made them. */
export type ByCity = {
  readonly saved: (op: string, city: SiteId) => void;
  readonly savedBy: () => CityCounts;
  readonly lostBy: () => CityCounts;
  /** Goes on from a checkpoint, which may know of losses that the trace no longer tells of. */
  readonly goOnFrom: (counted: {
    readonly savedBy: CityCounts;
    readonly lostBy?: CityCounts | undefined;
  }) => void;
};

/** True for what the student of a city wrote, and not one of the world's clients who live there. */
export function isStudents(op: string, city: SiteId): boolean {
  return op.startsWith(`${city}.`);
}

/** Counts the writes of which `counts` is true; `lost` gives all that are gone by now. */
export function createByCity(
  lost: () => readonly (readonly [op: string, city: SiteId])[],
  counts: (op: string, city: SiteId) => boolean,
): ByCity {
  let saved: Record<string, number> = {};
  let forgotten: CityCounts = {};

  function lostBeside(others: CityCounts): CityCounts {
    const all = { ...others };
    for (const [op, city] of lost()) if (counts(op, city)) all[city] = (all[city] ?? 0) + 1;
    return all;
  }

  return {
    saved(op, city) {
      if (counts(op, city)) saved[city] = (saved[city] ?? 0) + 1;
    },
    savedBy: () => ({ ...saved }),
    lostBy: () => lostBeside(forgotten),
    goOnFrom({ savedBy, lostBy = {} }) {
      saved = { ...savedBy };
      const told = lostBeside({});
      forgotten = Object.fromEntries(
        Object.entries(lostBy).map(([city, count]) => [city, count - (told[city] ?? 0)]),
      );
    },
  };
}
