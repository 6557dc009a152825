import { canonicalJson } from "../../kernel/json";
import type { Cluster } from "../../protocol/cluster";
import { hasNoLog, isCertified, isDecidedBySites } from "../../protocol/deciders";
import { listOf } from "../../protocol/format";

type PresetName = { readonly name: string; readonly shortTitle: string };
/** The names of the presets before and after a change; null for settings that no preset has. */
export type PresetNames = { readonly from: PresetName | null; readonly to: PresetName | null };

/** Identifies the authority that orders writes. Changing it starts a new generation from one seed (C61, C101). */
function kindOf(cluster: Cluster): string {
  if (cluster.mode === "quorum") return `quorums ${cluster.merge}`;
  // Which of two concurrent writes a site kept depends on their order, so another order needs a new generation.
  if (hasNoLog(cluster)) {
    // Sites that expire tombstones by time may diverge; those that wait for acknowledgements must not.
    const forgets = typeof cluster.repair.tombstoneMs === "number" ? "forgets" : "remembers";
    return `everybody ${cluster.lww.order} ${cluster.lww.unit} ${forgets}`;
  }
  if (isCertified(cluster)) return `certified ${cluster.raft.voters ?? "all"}`;
  // Majorities of two different sets of voters need not overlap.
  if (cluster.mode === "consensus") return `raft ${cluster.raft.voters ?? "all"}`;
  // Monitors, peers and Raft number their epochs apart, and Raft keeps another log.
  return isDecidedBySites(cluster) ? cluster.failover : "coordinator";
}

/** True if the coordinator appoints the primary and grants leases. */
export function isAppointed(cluster: Cluster): boolean {
  return !isDecidedBySites(cluster) && !hasNoLog(cluster);
}

/** True if the change needs no new generation. */
export function keepsGeneration(before: Cluster, after: Cluster): boolean {
  return kindOf(before) === kindOf(after);
}

/** The axes in which two clusters differ. */
export function changedAxes(before: Cluster, after: Cluster): readonly (keyof Cluster)[] {
  const axes = Object.keys({ ...after, ...before }) as (keyof Cluster)[];
  return axes.filter((axis) => canonicalJson(before[axis] ?? null) !== canonicalJson(after[axis] ?? null));
}

/**
 * Settings for routing, timing and admission. They affect neither acknowledgement guarantees, log positions nor how
 * the primary is chosen.
 */
const tuning: readonly (keyof Cluster)[] = [
  "upstream",
  "readFrom",
  "writeAt",
  "guard",
  "rejoin",
  "route",
  "app",
  "repair",
  "capacity",
];

/** True for a change that needs no new epoch (rule C60): tuning only, and not from one preset to another. */
export function isTuning(before: Cluster, after: Cluster, { from, to }: PresetNames): boolean {
  if (from !== null && to !== null && from.name !== to.name) return false;
  return changedAxes(before, after).every(
    (axis) => tuning.includes(axis) || (axis === "detector" && before.detector.kind === after.detector.kind),
  );
}

/** For example "Switched from “Kafka” to “Riak”" or "Changed ack and sync". */
export function describeClusterChange(before: Cluster, after: Cluster, { from, to }: PresetNames): string {
  if (to === null || to.name === from?.name) return `Changed ${listOf(changedAxes(before, after))}`;
  return `Switched from ${from === null ? "custom settings" : `“${from.shortTitle}”`} to “${to.shortTitle}”`;
}
