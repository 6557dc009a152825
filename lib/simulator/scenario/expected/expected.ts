import type { Likelihood, StandardFault } from "../../../cluster/presets/reference-faults";
import type { SiteId } from "../../../protocol/ids";

/** Inclusive bounds. */
export type Range = readonly [least: number, most: number];

/** A system's expected behaviour under one fault. Times are in seconds, at a tenth of the vendor's values. */
export type Expectation = {
  /** How many of the five cities are served after automatic recovery, before the fault is repaired. */
  readonly served: Range;
  /** Longest period in which no client could write. */
  readonly downS: Range;
  /** Longest write outage for the clients of the worst-affected city. */
  readonly worstS: Range;
  /** Whether acknowledged votes are lost. */
  readonly lost: Likelihood;
  /** Whether any read is stale. */
  readonly stale: Likelihood;
  readonly why: string;
};

/** Presets with the same expected behaviour. */
export type SystemFamily = {
  readonly presets: readonly string[];
  /** Whether concurrent votes overwrite each other even without a fault. */
  readonly conflicts: boolean;
  /** Failover needs an election, so repeated split votes occasionally make it take longer. */
  readonly isElected?: true;
  readonly expects: Readonly<Record<StandardFault, Expectation>>;
};

export const cities = [
  "frankfurt",
  "montreal",
  "lagos",
  "mumbai",
  "tokyo",
] as readonly string[] as readonly SiteId[];
