import { err, ok, type Result } from "../kernel/result";
import type { Cluster, ClusterMode, ClusterPatch } from "../protocol/cluster";
import { impossibleCombination, possibleFencing } from "./combinations";
import { defaultPreset, presets } from "./presets/all";
import { jsonPath, type Problem } from "./problem";

/** The default value of every axis (configuration setting). */
const plain: Cluster = {
  mode: "single",
  ack: "async",
  sync: { rule: "first", count: 1, strict: true },
  standby: "hot",
  upstream: {},
  readFrom: "local",
  writeAt: "forward",
  detector: { kind: "fixed", heartbeatMs: 1000, timeoutMs: 3000 },
  failover: "lease",
  monitors: { count: 3, quorum: 2, majority: true },
  store: { members: [], failsafe: false },
  raft: { preVote: true, checkQuorum: true, reads: "read-index" },
  guard: { replicas: 0, maxLagMs: 3000 },
  fencing: ["lease-request", "epoch"],
  rejoin: "rewind",
  failback: "manual",
  route: "primary",
  merge: "lww",
  lww: { order: "time", unit: "key", maxOffsetMs: null },
  app: { rules: [] },
  quorum: { n: 3, r: 2, w: 2, sloppy: false, scope: "any" },
  session: [],
  causal: false,
  repair: { hintMs: 10_000, readRepair: "none", antiEntropyMs: 1000, tombstoneMs: "stable" },
};

/**
 * Defaults per mode. Without a primary, clients use the nearest site. A single site needs no lease or fencing, even
 * when partitioned, because nothing can replace it.
 */
export const plainOf: Readonly<Record<ClusterMode, Cluster>> = {
  single: { ...plain, failover: "none", fencing: [] },
  "active-passive": { ...plain, mode: "active-passive" },
  "active-active": { ...plain, mode: "active-active", route: "local" },
  quorum: { ...plain, mode: "quorum", route: "local" },
  consensus: { ...plain, mode: "consensus", failover: "raft", fencing: ["epoch"], readFrom: "primary" },
};

/**
 * Resolves a patch to a complete cluster configuration. It starts from the patch's preset, else `base` (the running
 * cluster), else the defaults of the patch's mode, else the default preset, and then applies the patch's axes.
 *
 * A mode change keeps the settings that both modes support (detector timing, failover, fencing, repair) and resets
 * the rest. Axes that do not apply to a mode are accepted and retained: `merge` with a single writer; `sync`,
 * `failover`, `fencing`, `readFrom`, `writeAt` and `route: "primary"` with several.
 *
 * An invalid combination (see `impossibleCombination`) is an error whose `path` is a JSON path into the patch.
 */
export function resolveCluster(patch: ClusterPatch, base?: Cluster): Result<Cluster, Problem> {
  const start = startOf(patch, base);
  if (!start.ok) return start;
  const cluster = override(start.value, patch);
  const problem = impossibleCombination(cluster, patch);
  return problem === null ? ok(cluster) : err(problem);
}

function startOf({ preset, mode }: ClusterPatch, base: Cluster | undefined): Result<Cluster, Problem> {
  if (preset === undefined && base !== undefined) return ok(base);
  if (preset === undefined && mode !== undefined) return ok(plainOf[mode]);
  const name = preset ?? defaultPreset;
  const row = presets.find((each) => each.name === name);
  if (row !== undefined) return ok(override(plainOf[row.cluster.mode], row.cluster));
  const known = presets.map((each) => each.name).join(", ");
  return err({ path: jsonPath(["preset"]), expected: `expected a preset name, one of ${known}` });
}

function override(start: Cluster, patch: ClusterPatch): Cluster {
  const {
    preset: _,
    sync,
    detector,
    monitors,
    store,
    raft,
    guard,
    lww,
    quorum,
    repair,
    mode,
    ...axes
  } = patch;
  const inMode = mode === undefined || mode === start.mode ? start : moved(start, mode);
  const failover = axes.failover ?? inMode.failover;
  return {
    ...inMode,
    // Keep only the fencing levels that the failover method supports.
    fencing: possibleFencing(failover, inMode.fencing),
    ...defined(axes),
    sync: withoutNo({ ...inMode.sync, ...defined(sync ?? {}) }, "unclean"),
    detector: { ...inMode.detector, ...defined(detector ?? {}) },
    monitors: { ...inMode.monitors, ...defined(monitors ?? {}) },
    store: { ...inMode.store, ...defined(store ?? {}) },
    raft: withoutNo({ ...inMode.raft, ...defined(raft ?? {}) }, "closeAlone"),
    guard: { ...inMode.guard, ...defined(guard ?? {}) },
    lww: { ...inMode.lww, ...defined(lww ?? {}) },
    quorum: { ...inMode.quorum, ...defined(quorum ?? {}) },
    repair: { ...inMode.repair, ...defined(repair ?? {}) },
  };
}

function moved(from: Cluster, mode: ClusterMode): Cluster {
  const to = plainOf[mode];
  const { heartbeatMs, timeoutMs } = from.detector;
  // Failover methods are mode-specific: Raft elections need a Raft log, consensus needs no lease, and a single site
  // has no failover.
  const kindOf = (each: ClusterMode) => (each === "single" || each === "consensus" ? each : "others");
  const isKept = kindOf(from.mode) === kindOf(mode);
  const { failover, fencing } = isKept ? from : to;
  const detector = { ...to.detector, heartbeatMs, timeoutMs };
  return { ...to, detector, failover, fencing, repair: from.repair };
}

/** Omits an optional flag when it is false, so that the cluster equals one stored by a version without that flag. */
function withoutNo<T extends object, Axis extends keyof T>(axes: T, later: Axis): T {
  if (axes[later] !== false) return axes;
  const { [later]: _, ...rest } = axes;
  return rest as T;
}

/** Drops undefined properties so that they override nothing when spread. */
function defined<T extends object>(axes: T): { [Axis in keyof T]: Exclude<T[Axis], undefined> } {
  const entries = Object.entries(axes).filter(([, value]) => value !== undefined);
  return Object.fromEntries(entries) as { [Axis in keyof T]: Exclude<T[Axis], undefined> };
}
