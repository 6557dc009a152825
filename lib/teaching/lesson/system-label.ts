import { ruleFacts } from "../../cluster/merge/rules/facts";
import { presets } from "../../cluster/presets/all";
import { presetOf } from "../../cluster/presets/preset-of";
import type { Cluster } from "../../protocol/cluster";
import type { ActNotes } from "../../protocol/lab/result/verdict";
import type { Act, ActCluster } from "./schema";

const modes: Readonly<Record<Cluster["mode"], string>> = {
  single: "Single server, no replica",
  "active-passive": "Active-passive",
  "active-active": "Active-active",
  quorum: "Quorum",
  consensus: "Consensus",
};

/** A short label for an act's system. `runs` is set if it uses a student's merge function. */
export function actSystemLabel(patch: ActCluster, runs?: string): string {
  if (runs !== undefined) return "Active-active, custom merge";
  const { preset, mode } = patch;
  const system = presets.find(({ name }) => name === preset)?.shortTitle ?? modes[mode ?? "active-passive"];
  const qualifier = qualifierOf(patch);
  if (qualifier === null) return system;
  return `${system.split(",")[0]}, ${qualifier}`;
}

/** What the class is told. The merge rule has no bearing on latency, and may not have been taught yet. */
export function systemLabelOf({ cluster, runs, picture }: Act): string {
  return cluster.mode === "active-active" && picture === "latency"
    ? modes[cluster.mode]
    : actSystemLabel(cluster, runs);
}

/** Describes a system that the class chose, for the act's result. */
export function chosenSystem(cluster: Cluster): NonNullable<ActNotes["system"]> {
  const preset = presetOf(cluster);
  const { mode, merge } = cluster;
  return { preset, words: actSystemLabel(preset === null ? { mode, merge } : { preset }) };
}

/** The act's most significant override, which replaces the preset's own qualifier in the label. */
function qualifierOf({
  merge,
  mode,
  quorum,
  detector,
  failover,
  fencing,
  readFrom,
  ack,
  route,
  writeAt,
  standby,
}: ActCluster): string | null {
  if (mode === "active-active") return ruleFacts[merge ?? "lww"].shortName;
  if (quorum?.sloppy === true) return "sloppy quorum";
  if (quorum?.r !== undefined) return quorum.r === "majority" ? "majority reads" : `R = ${quorum.r}`;
  if (fencing?.length === 0) return "no fencing";
  if (failover === "manual") return "manual failover";
  if (standby !== undefined) return `${standby} standby`;
  if (ack === "remote-apply") return "remote apply";
  if (readFrom !== undefined) return readRoutingLabel(readFrom);
  if (writeAt === "reject") return "read-only replicas";
  if (route !== undefined) return routeLabel(route);
  if (detector?.timeoutMs !== undefined) return `${detector.timeoutMs / 1000} s failure timeout`;
  return ack === "async" ? "asynchronous" : null;
}

function readRoutingLabel(readFrom: Cluster["readFrom"]): string {
  if (readFrom === "local") return "replica reads";
  if (readFrom === "primary") return "primary reads";
  if (readFrom === "token") return "read-your-writes";
  return "pinMs" in readFrom ? "pinned to primary" : "bounded staleness";
}

function routeLabel(route: Cluster["route"]): string {
  if (route === "primary") return "virtual IP";
  if (typeof route === "string") return `${route} routing`;
  if ("dnsTtlMs" in route) return "DNS failover";
  return (route.balancers ?? 1) > 1 ? `${route.balancers} load balancers` : "behind a proxy";
}
