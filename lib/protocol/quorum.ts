import type { Cluster } from "./cluster";

type Rule = Cluster["sync"]["rule"];

/**
 * How many sites of a sync set must confirm a write before it is acknowledged: with `first` all of
 * them (PostgreSQL's `FIRST n`: the set is those n), with `all` too, with `any` whichever `count`
 * (`ANY n`), or all where the set is smaller.
 */
export function confirmationsNeeded(
  { rule, count }: Pick<Cluster["sync"], "rule" | "count">,
  voters: number,
): number {
  return rule === "any" ? Math.min(count, voters) : voters;
}

/**
 * How many sync set members must stop following the old primary and report their position before the most advanced
 * can be promoted. A write was confirmed by `k` of `n`, so any `n - k + 1` include one that has it (Patroni's quorum
 * mode; see E90 in the engine SPEC).
 */
export function promotionQuorumSize(
  sync: { readonly rule: Rule; readonly count: number },
  voters: number,
): number {
  return voters - confirmationsNeeded(sync, voters) + 1;
}

/** The highest LSN that at least `needed` replicas have confirmed. Infinity if none are needed. */
export function confirmedByAtLeast(needed: number, confirmed: readonly number[]): number {
  if (needed <= 0) return Number.POSITIVE_INFINITY;
  return [...confirmed].sort((a, b) => b - a)[needed - 1] ?? 0;
}
