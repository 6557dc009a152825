import { canonicalJson } from "../../kernel/json";
import type { Cluster, ClusterPatch } from "../../protocol/cluster";
import { trustsEmptyDisk } from "../../protocol/deciders";
import { presets } from "./all";
import { resolveCluster } from "./cluster";

/** Earlier values of preset axes, which stored labs may still contain. */
const legacyAxes: readonly (readonly [preset: string, Partial<Cluster>])[] = [
  ["single", { failover: "lease", fencing: ["lease-request", "epoch"] }],
  ["mysql-group-replication", { raft: { preVote: true, checkQuorum: true, reads: "lease" } }],
  ["riak", { route: "local", trustEmptyDisk: undefined }],
  ["riak", { trustEmptyDisk: undefined }],
  ["couchdb", { trustEmptyDisk: undefined }],
  ["rds-multi-az", { detector: { kind: "fixed", heartbeatMs: 1000, timeoutMs: 3000 } }],
];

type Candidate = { readonly name: string; readonly former: Partial<Cluster>; axes: string | null };

const currentPresets = presets.map(({ name }): Candidate => ({ name, former: {}, axes: null }));
const before = legacyAxes.map(([name, former]): Candidate => ({ name, former, axes: null }));

/**
 * Finds the preset with exactly these axes. Presets are resolved lazily: resolving all of them costs a sixth of a
 * Worker's start-up, and most clusters match an early one.
 */
function findPresetName(all: readonly Candidate[], axes: string): string | null {
  for (const candidate of all) {
    candidate.axes ??= axesOf(candidate);
    if (candidate.axes === axes) return candidate.name;
  }
  return null;
}

function axesOf({ name, former }: Candidate): string {
  const cluster = resolveCluster({ preset: name });
  return cluster.ok ? canonicalJson({ ...cluster.value, ...former }) : "";
}

/** A comparison key for a cluster's software settings. No preset has a capacity. */
export function settingsKeyOf({ capacity: _, ...settings }: Cluster): string {
  return canonicalJson(settings);
}

/** The preset whose current or legacy definition matches the cluster exactly; null for custom settings. */
export function presetOf(cluster: Cluster): string | null {
  const axes = settingsKeyOf(cluster);
  return findPresetName(currentPresets, axes) ?? findPresetName(before, axes);
}

/** The presets on either side of a reconfiguration. */
export function presetChangeOf(before: Cluster, after: Cluster) {
  const find = (id: string | null) => presets.find(({ name }) => name === id) ?? null;
  return { from: find(presetOf(before)), to: find(presetOf(after)) };
}

/** The shortest patch from `before` to `target`: a preset name if one matches, otherwise the changed axes. */
export function patchTo(target: Cluster, before: Cluster): ClusterPatch {
  const { capacity = null, ...settings } = target;
  const patch = settingsPatchTo(settings, before);
  return canonicalJson(capacity) === canonicalJson(before.capacity ?? null) ? patch : { ...patch, capacity };
}

function settingsPatchTo(target: Cluster, before: Cluster): ClusterPatch {
  const preset = findPresetName(currentPresets, canonicalJson(target));
  if (preset !== null) return { preset };
  // A mode change resets axes to that mode's defaults, so send all of them.
  if (target.mode !== before.mode) return target;
  const previous = new Map(Object.entries(before).map(([axis, value]) => [axis, canonicalJson(value)]));
  const changed = Object.entries(target).filter(
    ([axis, value]) => previous.get(axis) !== canonicalJson(value),
  );
  // An absent `trustEmptyDisk` means its default, which a patch has to state.
  if (before.trustEmptyDisk !== undefined) changed.push(["trustEmptyDisk", trustsEmptyDisk(target)]);
  return Object.fromEntries(changed) as ClusterPatch;
}
