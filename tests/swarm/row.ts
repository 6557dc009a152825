import type { ClusterPatch } from "../../lib/protocol/cluster";
import type { Property } from "../../lib/simulator/verify/invariants";
import type { FaultKind } from "./faults";
import { shapeNames } from "./shapes";
import type { Swarm } from "./swarm";

/** A cluster type's guarantees, and the properties that swarm testing must show it does not have. */
export type GuaranteeRow = {
  readonly name: string;
  readonly swarm: Swarm;
  /** Number of seeds in the regular test suite. */
  readonly seeds: number;
  /** Properties that must hold for every seed. */
  readonly holds: readonly Property[];
  /**
   * Properties that must be violated within `within` seeds, proving that the lab can still demonstrate the anomaly.
   */
  readonly violable: readonly Violable[];
};

/** A property that some seed must violate, with optional overrides of the row's swarm. */
export type Violable = {
  readonly property: Property;
  readonly within: number;
  readonly cluster?: ClusterPatch;
  readonly faults?: readonly FaultKind[];
};

export const networkFaults: readonly FaultKind[] = [
  ...shapeNames,
  "flaky",
  "swizzle",
  "weather",
  "clog",
  "pull",
];
export const machineFaults: readonly FaultKind[] = ["crash", "pause", "skew", "jump", "drift", "slow-disk"];
/** Machine faults that leave clocks alone. */
export const nonClockFaults: readonly FaultKind[] = ["crash", "pause", "slow-disk"];
/**
 * Rows with fast runs get more seeds. These counts catch every bug injected by the mutation tests; use `npm run
 * sim:soak` for thousands more.
 */
export const manySeeds = 100;
export const fewSeeds = 30;
export const fewestSeeds = 20;
export const baseSwarm = { durationMs: 7000, work: "registers", core: null } as const;
export const basicInvariants: readonly Property[] = ["accounted", "settles", "convergence"];
/** Invariants of a single log with one writer at a time. */
export const singleLogInvariants: readonly Property[] = [
  ...basicInvariants,
  "one-acknowledging-primary",
  "election-safety",
  "log-matching",
  "loss-is-told",
];
