/** The confirmations that a write needs before it is acknowledged. */

import { unreachable } from "../kernel/assert";
import type { Cluster } from "./cluster";
import type { SiteId } from "./ids";
import { regionOf } from "./ring";
import type { View } from "./view";

/** What a replica must have done with a write before it counts. */
export type Stage = "received" | "flushed" | "applied";

/** Which stage each level waits for (PostgreSQL's `synchronous_commit`, MySQL's semi-sync); the others wait for nobody. */
const stages: Readonly<Partial<Record<Cluster["ack"], Stage>>> = {
  semi: "received",
  "remote-write": "received",
  sync: "flushed",
  "remote-apply": "applied",
};

export function stageOf(cluster: Cluster | undefined): Stage | null {
  return cluster?.mode === "active-passive" ? (stages[cluster.ack] ?? null) : null;
}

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
 * mode; see "Acknowledgement levels" in the engine SPEC).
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

/** How many answers make a quorum, and whose. */
export type QuorumRequirement = {
  readonly isMet: (by: Iterable<SiteId>) => boolean;
  /** What is needed, as part of a sentence. */
  readonly description: string;
};

/**
 * A request's quorum: `needed` responses from any region, or from the coordinator's (Cassandra's `LOCAL_QUORUM`), or
 * a majority of the owners in every region (`EACH_QUORUM`, which ignores `needed`).
 */
export function quorumRequirementOf(
  { members, cluster }: View,
  coordinator: SiteId,
  owners: readonly SiteId[],
  needed: number,
): QuorumRequirement {
  const { scope } = cluster.quorum;
  const here = regionOf(members, coordinator);
  const inRegion = (sites: Iterable<SiteId>, region: 0 | 1) =>
    [...sites].filter((site) => regionOf(members, site) === region).length;
  switch (scope) {
    case "any":
      return {
        isMet: (by) => [...by].length >= needed,
        description: `${needed} of ${owners.length} replicas`,
      };
    case "local":
      return {
        isMet: (by) => inRegion(by, here) >= needed,
        description: `${needed} of the ${inRegion(owners, here)} replicas in its region`,
      };
    case "each":
      return {
        isMet: (by) =>
          ([0, 1] as const).every((region) => {
            const all = inRegion(owners, region);
            return all === 0 || inRegion(by, region) > all >> 1;
          }),
        description: "a majority in each region",
      };
    default:
      return unreachable(scope);
  }
}

/** Describes the quorum that no write at `site` could get from the sites that are `up`, whatever its key. Else null. */
export function missingWriteQuorum(view: View, site: SiteId, up: readonly SiteId[]): string | null {
  const { members, cluster } = view;
  const { n, w, sloppy, scope } = cluster.quorum;
  const isSharded = n < members.length;
  if (sloppy || (isSharded && scope === "each")) return null;
  const needed = quorumRequirementOf(view, site, members, w);
  if (needed.isMet(up)) return null;
  return isSharded ? `${w} replicas${scope === "local" ? " in its region" : ""}` : needed.description;
}
