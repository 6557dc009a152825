import { type Cluster, type ClusterMode, isCodeRule } from "../../protocol/cluster";
import { isCertified } from "../../protocol/deciders";
import type { PauseGuard } from "./failover/pause-guard";
import type { Mode, ModeKind } from "./mode";
import type { Shell } from "./shell";
import type { Site } from "./site";
import type { DeciderPart, JournalRecord } from "./types";

/** Election and failure detection protocols that run on the sites. */
export type DeciderKind = "votes" | "peer";

/**
 * The engine's loadable modules. A page loads only those its cluster needs; the host must load them before delivering
 * a view or journal that requires them.
 */
export type Parts = {
  /** `log` is what every engine begins with. */
  readonly modes: { readonly [Kind in ModeKind]?: (site: Site) => Mode };
  readonly deciders: {
    readonly [Kind in DeciderKind]?: (shell: Shell, pauseGuard: PauseGuard) => DeciderPart;
  };
};
export type PartsNeeded = {
  readonly modes: readonly ModeKind[];
  readonly deciders: readonly DeciderKind[];
  /** The application merges with functions of its own, which run in a sandbox. */
  readonly hasFunctions: boolean;
};

const modeKinds: Readonly<Record<ClusterMode, ModeKind>> = {
  single: "log",
  "active-passive": "log",
  consensus: "consensus",
  "active-active": "merge",
  quorum: "quorum",
};

/** The kind of data that a cluster's sites keep. */
export function modeKindOf(cluster: Cluster): ModeKind {
  return isCertified(cluster) ? "consensus" : modeKinds[cluster.mode];
}

/** The failover protocol that this cluster runs on its sites, if any. */
export function findDeciderKind({ mode, failover }: Cluster): DeciderKind | null {
  return mode === "active-passive" && (failover === "votes" || failover === "peer") ? failover : null;
}

const mergeRecords: readonly JournalRecord["type"][] = ["op", "life", "forget", "stamps"];

/** Which kind of data a record of the journal belongs to; null for those that fit any. */
export function modeKindOfRecord(record: JournalRecord): ModeKind | null {
  if (record.type === "copy") return record.copy.kind;
  if (record.type === "ballot" || record.type === "consensus-entry") return "consensus";
  if (record.type === "quorum") return "quorum";
  if (mergeRecords.includes(record.type)) return "merge";
  return record.type === "entry" ? "log" : null;
}

/** The parts that the sites of a cluster need. */
export function partsOf(cluster: Cluster): PartsNeeded {
  const hasFunctions = cluster.app.rules.some(isCodeRule);
  const decider = findDeciderKind(cluster);
  return { modes: [modeKindOf(cluster)], deciders: decider === null ? [] : [decider], hasFunctions };
}

/** The parts that a start from this journal needs. */
export function partsOfJournal(journal: readonly JournalRecord[]): PartsNeeded {
  const held = journal.flatMap((record) => modeKindOfRecord(record) ?? []);
  const views = journal.flatMap((record) => (record.type === "meta" ? (record.meta.view ?? []) : []));
  const needs = views.map(({ cluster }) => partsOf(cluster));
  return {
    modes: [...new Set([...held, ...needs.flatMap(({ modes }) => modes)])],
    deciders: [...new Set(needs.flatMap(({ deciders }) => deciders))],
    hasFunctions: needs.some(({ hasFunctions }) => hasFunctions),
  };
}
