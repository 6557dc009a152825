import type { Cluster } from "../../protocol/cluster";
import type { FinalState } from "../../protocol/final-state";
import type { TraceEvent } from "../../protocol/trace";

/** A site's final state. `versions` gives the write behind each key, and `beside` those behind its siblings. */
export type SiteAtEnd = {
  readonly site: string;
  readonly state: FinalState;
  readonly versions: Readonly<Record<string, string | null>>;
  readonly beside?: Readonly<Record<string, readonly string[]>> | undefined;
  /** In a live run, the number of the site's trace event that left the data in this state. */
  readonly lastChangeE?: number | undefined;
};

/** The input of a report: identical in form for live runs, replays and simulations. */
export type RunEvidence = {
  readonly scenario: string;
  readonly seed: number;
  /** The cluster at the end of the run. */
  readonly config: Cluster;
  readonly digest: string;
  readonly virtualMs: number;
  /** When traffic stopped and everything was healed; absent while the run goes on. */
  readonly endedMs?: number;
  readonly events: readonly TraceEvent[];
  /** In pod order. The data of `authority` is authoritative. */
  readonly sites: readonly SiteAtEnd[];
  /** The primary, or any site if all accept writes. Null if no site is available. */
  readonly authority: string | null;
  /** True while the run goes on: incidents may still change. */
  readonly isProvisional: boolean;
};

/** The ids of the sibling writes, for each key that has siblings. */
export function siblingWritesOf(
  keys: Readonly<Record<string, { readonly beside?: readonly string[] }>>,
): Record<string, string[]> {
  return Object.fromEntries(
    Object.entries(keys).flatMap(([key, { beside }]) => (beside === undefined ? [] : [[key, [...beside]]])),
  );
}
