import type { KeyedRandom } from "../../lib/kernel/random";

/**
 * A heavy-tailed latency distribution of sixteen equally likely values. It is an integer table because logarithms
 * differ between JavaScript engines, which would break determinism.
 */
export const heavyTailMs = [1, 2, 3, 5, 8, 12, 18, 25, 35, 50, 70, 100, 160, 300, 700, 2500] as const;

/** How long a fault lasts. */
export const faultMs = [100, 200, 400, 700, 1000, 1500, 2000, 3000, 3500, 4000, 5000, 7000] as const;

/** Request intervals: a few sessions are busy and most are slow. */
export const everyMs = [60, 90, 120, 150, 200, 250, 300, 400, 600, 900] as const;

/** Weights that make a few kinds of fault common in a run and the others rare. */
export const weights = [1, 1, 2, 3, 5, 8, 20] as const;

/** Deterministic random source for one entity in one seed. `draw` identifies each decision. */
export type EntityRandom = {
  readonly below: (below: number, draw: number) => number;
  readonly pick: <T>(from: readonly [T, ...T[]] | readonly T[], draw: number) => T;
  readonly isLikely: (pct: number, draw: number) => boolean;
};

/** Binds a keyed generator to one entity, whose draws are independent of all others. */
export function entityRandom(keyed: KeyedRandom, entity: number): EntityRandom {
  const below = (limit: number, draw: number) => keyed.below(limit, entity, draw);
  return {
    below,
    pick: (from, draw) => from[below(from.length, draw)] as never,
    isLikely: (pct, draw) => below(100, draw) < pct,
  };
}

/** Fisher-Yates shuffle, using one draw per item starting at index `draw`. */
export function shuffled<T>(items: readonly T[], random: EntityRandom, draw: number): T[] {
  const mixed = [...items];
  for (let i = mixed.length - 1; i > 0; i -= 1) {
    const j = random.below(i + 1, draw + i);
    const moved = mixed[i] as T;
    mixed[i] = mixed[j] as T;
    mixed[j] = moved;
  }
  return mixed;
}
