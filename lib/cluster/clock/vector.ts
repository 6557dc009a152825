import type { Vector } from "../../protocol/vector";

/** Shared, since thousands of retained events and writes have nothing in theirs. */
export const emptyVector: Vector = {};

/** Pointwise maximum of two version vectors. Returns `a` itself if `b` adds nothing. */
export function mergeVectors(a: Vector, b: Vector): Vector {
  let merged: Record<string, number> | null = null;
  for (const site of Object.keys(b)) {
    const n = b[site] ?? 0;
    if ((a[site] ?? -1) >= n) continue;
    merged ??= { ...a };
    merged[site] = n;
  }
  return merged ?? a;
}

/** True if `a` dominates or equals `b`. */
export function covers(a: Vector, b: Vector): boolean {
  for (const site of Object.keys(b)) if ((a[site] ?? 0) < (b[site] ?? 0)) return false;
  return true;
}

/** Returns `vector` with the entry for `site` incremented. */
export function tickVector(vector: Vector, site: string): Vector {
  return { ...vector, [site]: (vector[site] ?? 0) + 1 };
}
