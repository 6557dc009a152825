import type { Cluster } from "../protocol/cluster";
import type { FinalState } from "../protocol/final-state";
import type { TraceEvent } from "../protocol/trace";

/**
 * One site at the end of the evidence. `versions` names the write behind each key that is there, `beside`
 * all the writes behind one that holds several values side by side.
 */
export type SiteAtEnd = {
  readonly site: string;
  readonly state: FinalState;
  readonly versions: Readonly<Record<string, string | null>>;
  readonly beside?: Readonly<Record<string, readonly string[]>> | undefined;
};

/** What a report is a pure function of, the same live, in a replay and in the simulator. */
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
  /** In pod order. The history that counts is that of `authority`. */
  readonly sites: readonly SiteAtEnd[];
  /** The primary, or any site where all of them are one; null when nobody is left to ask. */
  readonly authority: string | null;
  /** True while the run goes on: incidents may still change. */
  readonly isProvisional: boolean;
};

/** The keys that hold several values side by side, and the writes behind each. */
export function besideOf(
  keys: Readonly<Record<string, { readonly beside?: readonly string[] }>>,
): Record<string, string[]> {
  return Object.fromEntries(
    Object.entries(keys).flatMap(([key, { beside }]) => (beside === undefined ? [] : [[key, [...beside]]])),
  );
}
