import { canonicalJson } from "../../kernel/json";
import type { Cluster, ClusterPatch } from "../../protocol/cluster";
import { trustsEmptyDisk } from "../../protocol/deciders";
import { presets } from "./all";
import { resolveCluster } from "./cluster";

const settingsKeys = new Map<string, string>();

/**
 * Finds the preset with exactly these settings. Presets are resolved lazily: resolving all of them costs a sixth of a
 * Worker's start-up, and most clusters match an early one.
 */
function findPresetName(settingsKey: string): string | null {
  for (const { name } of presets) {
    if (!settingsKeys.has(name)) {
      const cluster = resolveCluster({ preset: name });
      settingsKeys.set(name, cluster.ok ? canonicalJson(cluster.value) : "");
    }
    if (settingsKeys.get(name) === settingsKey) return name;
  }
  return null;
}

/** A comparison key for a cluster's software settings. No preset has a capacity. */
export function settingsKeyOf({ capacity: _, ...settings }: Cluster): string {
  return canonicalJson(settings);
}

/** The preset that matches the cluster exactly; null for custom settings. */
export function presetOf(cluster: Cluster): string | null {
  return findPresetName(settingsKeyOf(cluster));
}

/** The presets on either side of a reconfiguration. */
export function findChangedPresets(before: Cluster, after: Cluster) {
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
  const preset = findPresetName(canonicalJson(target));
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
