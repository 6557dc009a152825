import { err, ok, type Result } from "../../kernel/result";
import { type Cluster, type ClusterMode, type ClusterPatch, capacityDefaults } from "../../protocol/cluster";
import { trustsEmptyDisk } from "../../protocol/deciders";
import { defaultPreset, presets } from "./all";
import { impossibleCombination, possibleFencing } from "./combinations";
import { jsonPath, type Problem } from "./problem";

/** The default value of every axis (configuration setting). */
const baseDefaults: Cluster = {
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
export const modeDefaults: Readonly<Record<ClusterMode, Cluster>> = {
  single: { ...baseDefaults, failover: "none", fencing: [] },
  "active-passive": { ...baseDefaults, mode: "active-passive" },
  "active-active": { ...baseDefaults, mode: "active-active", route: "local" },
  quorum: { ...baseDefaults, mode: "quorum", route: "local" },
  consensus: {
    ...baseDefaults,
    mode: "consensus",
    failover: "raft",
    fencing: ["epoch"],
    readFrom: "primary",
  },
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
  const start = startingCluster(patch, base);
  if (!start.ok) return start;
  const cluster = omitDefaultTrust(override(start.value, patch));
  const problem = impossibleCombination(cluster, patch);
  return problem === null ? withCapacity(cluster, patch, base) : err(problem);
}

/** Capacity describes the sites, not their software, so it survives a change of mode or preset. */
function withCapacity(
  cluster: Cluster,
  { capacity }: ClusterPatch,
  base?: Cluster,
): Result<Cluster, Problem> {
  const { capacity: _, ...unlimited } = cluster;
  if (capacity === null || (capacity ?? base?.capacity) === undefined) return ok(unlimited);
  const { opsPerSec, ...rest } = { ...capacityDefaults, ...base?.capacity, ...omitUndefined(capacity ?? {}) };
  if (opsPerSec !== undefined) return ok({ ...unlimited, capacity: { opsPerSec, ...rest } });
  const expected = "expected the number of operations that a site can execute per second";
  return err({ path: jsonPath(["capacity", "opsPerSec"]), expected });
}

function startingCluster(
  { preset, mode }: ClusterPatch,
  base: Cluster | undefined,
): Result<Cluster, Problem> {
  if (preset === undefined && base !== undefined) return ok(base);
  if (preset === undefined && mode !== undefined) return ok(modeDefaults[mode]);
  const name = preset ?? defaultPreset;
  const row = presets.find((each) => each.name === name);
  if (row !== undefined) return ok(override(modeDefaults[row.cluster.mode], row.cluster));
  const known = presets.map((each) => each.name).join(", ");
  return err({ path: jsonPath(["preset"]), expected: `expected a preset name, one of ${known}` });
}

function override(start: Cluster, patch: ClusterPatch): Cluster {
  const {
    preset: _,
    capacity: __,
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
  const inMode = mode === undefined || mode === start.mode ? start : switchMode(start, mode);
  const failover = axes.failover ?? inMode.failover;
  return {
    ...inMode,
    // Keep only the fencing levels that the failover method supports.
    fencing: possibleFencing(failover, inMode.fencing),
    ...omitUndefined(axes),
    sync: omitIfFalse({ ...inMode.sync, ...omitUndefined(sync ?? {}) }, "unclean"),
    detector: { ...inMode.detector, ...omitUndefined(detector ?? {}) },
    monitors: { ...inMode.monitors, ...omitUndefined(monitors ?? {}) },
    store: { ...inMode.store, ...omitUndefined(store ?? {}) },
    raft: omitIfFalse({ ...inMode.raft, ...omitUndefined(raft ?? {}) }, "closeAlone"),
    guard: { ...inMode.guard, ...omitUndefined(guard ?? {}) },
    lww: { ...inMode.lww, ...omitUndefined(lww ?? {}) },
    quorum: { ...inMode.quorum, ...omitUndefined(quorum ?? {}) },
    repair: { ...inMode.repair, ...omitUndefined(repair ?? {}) },
  };
}

function switchMode(from: Cluster, mode: ClusterMode): Cluster {
  const to = modeDefaults[mode];
  const { heartbeatMs, timeoutMs } = from.detector;
  // Failover methods are mode-specific: Raft elections need a Raft log, consensus needs no lease, and a single site
  // has no failover.
  const kindOf = (each: ClusterMode) => (each === "single" || each === "consensus" ? each : "others");
  const keepsFailover = kindOf(from.mode) === kindOf(mode);
  const { failover, fencing } = keepsFailover ? from : to;
  const detector = { ...to.detector, heartbeatMs, timeoutMs };
  return { ...to, detector, failover, fencing, repair: from.repair };
}

/** So that stating the default does not turn a preset into custom settings. */
function omitDefaultTrust(cluster: Cluster): Cluster {
  const { trustEmptyDisk, ...rest } = cluster;
  return trustEmptyDisk === trustsEmptyDisk(rest) ? rest : cluster;
}

/** Omits an optional flag when it is false, so that stating the default does not turn a preset into custom settings. */
function omitIfFalse<T extends object, Axis extends keyof T>(axes: T, flag: Axis): T {
  if (axes[flag] !== false) return axes;
  const { [flag]: _, ...rest } = axes;
  return rest as T;
}

/** Drops undefined properties so that they override nothing when spread. */
function omitUndefined<T extends object>(axes: T): { [Axis in keyof T]: Exclude<T[Axis], undefined> } {
  const entries = Object.entries(axes).filter(([, value]) => value !== undefined);
  return Object.fromEntries(entries) as { [Axis in keyof T]: Exclude<T[Axis], undefined> };
}
