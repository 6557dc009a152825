import type { Cluster, ClusterMode, ClusterPatch } from "../../protocol/cluster";
import type { DocumentedRun } from "./documented";
import type { Source } from "./source";

/** A parameter of the real system and its classroom equivalent. */
export type RealParameter = { readonly name: string; readonly real: string; readonly classroom: string };

/** Documentation of how the real system's clients handle an unresponsive site. */
export type ClientSide = {
  /** One fact per entry: timeouts, failover order, health checks, failback. */
  readonly real: readonly string[];
  readonly sources: readonly Source[];
};

/**
 * Client retry, routing and failover policy at classroom scale; `Preset.clients` has the real values. Times are a
 * tenth of the real ones, but timeouts are at least a second because geographic latency is not scaled. Applies to
 * clients with a home city; the others send one attempt and wait.
 */
export type Driver = {
  /** Overrides the cluster's `route`. DNS results are cached for the route's TTL. */
  readonly route: Cluster["route"] | null;
  /** Timeout per attempt. */
  readonly attemptMs: number;
  /** Maximum attempts per operation. The caller's timeout also ends retries. */
  readonly attempts: number;
  /** Backoff before the second attempt. It doubles with each retry, up to `longestPauseMs`. */
  readonly pauseMs: number;
  readonly longestPauseMs: number;
  /** Consecutive failures after which a site is skipped, if there are others (HAProxy's `fall`). */
  readonly fall: number;
  /** How long a recovered site must pass health checks before clients fail back to it. */
  readonly backAfterMs: number;
  /** Whether failback also waits until the site has the writes that the others held when it recovered. */
  readonly needsCaughtUp: boolean;
};

/** A real system modelled as a cluster configuration. Omitted axes take the mode's defaults. */
export type Preset = {
  readonly name: string;
  readonly title: string;
  /** Short display name, optionally followed by a comma and its distinguishing feature. */
  readonly shortTitle: string;
  readonly paragraph: string;
  /** Default number of sites in a pod. */
  readonly sites: number;
  readonly cluster: Omit<ClusterPatch, "preset"> & { readonly mode: ClusterMode };
  readonly clients: ClientSide;
  /** Overrides of the default driver; see `driverOf`. */
  readonly driver?: Partial<Driver>;
  readonly realParameters: readonly RealParameter[];
  /** Features of the real system that the lab does not model, one per entry. */
  readonly leavesOut: readonly string[];
  /** Sources for the real values. */
  readonly sources: readonly Source[];
  /** Documented behaviour under faults. Absent for systems that were measured instead; see `measuredSystems`. */
  readonly documented?: readonly DocumentedRun[];
};

/** For `leavesOut`: every consensus preset runs the same Raft engine. */
export const etcdDiskModel =
  "A leader with a slow disk behaves like etcd's: it sends nothing during a flush, and a long stall causes an election. This system's own handling is not modelled.";

/** For `leavesOut`, where the sites choose the primary and the real system also has a command for it. */
export const noSwitchover = (command: string) =>
  `A planned switchover (${command}) is not modelled, so the lab refuses promote and failback.`;
