import { type ClusterContext, tryClusterPatch } from "@/app/_shared/cluster-settings/phrase";
import type { SystemFilter } from "@/app/_shared/presets/find-system";
import {
  groupsBy,
  matchesSearch,
  questions,
  replicationModeLabels,
  whoWrites,
} from "@/app/_shared/presets/grouping";
import { canonicalJson, type Json } from "@/lib/kernel/json";
import type { Cluster, ClusterMode } from "@/lib/protocol/cluster";
import { modeDefaults } from "@/lib/scenario/cluster";
import { presets } from "@/lib/scenario/presets/all";
import { systemOf } from "@/lib/scenario/system-of";
import type { ClusterOption } from "./phrase-menu";

/** Names for each mode's default configuration, listed after that mode's presets. */
const genericNames: Readonly<Record<ClusterMode, string>> = {
  "active-passive": "Generic active-passive",
  consensus: "Generic Raft",
  "active-active": "Generic active-active",
  quorum: "Generic quorum",
  single: "Generic single server",
};

/** The matching preset's title, else the generic name, else "Custom system". */
export function systemName(cluster: Cluster): string {
  const preset = systemOf(cluster);
  return presets.find(({ name }) => name === preset)?.title ?? genericNameOf(cluster) ?? "Custom system";
}

/** Drops the qualifier after a comma or bracket, for headings. */
export function shortName(name: string): string {
  return name.replace(/(, | \().*$/, "");
}

function genericNameOf({ capacity: _, ...cluster }: Cluster): string | null {
  return isSameCluster(cluster, modeDefaults[cluster.mode]) ? genericNames[cluster.mode] : null;
}

export function isSameCluster(a: Cluster, b: Cluster): boolean {
  return canonicalJson(a as unknown as Json) === canonicalJson(b as unknown as Json);
}

/** The system menu, filtered and grouped. Systems that cannot run on these sites are disabled with a reason. */
export function systemOptionGroups(context: ClusterContext, { query, grouping }: SystemFilter) {
  const name = systemName(context.cluster);
  const option = (text: string, patch: Parameters<typeof tryClusterPatch>[1]): ClusterOption => {
    const result = tryClusterPatch(context, patch);
    const isOn = text === name;
    return result.ok
      ? { text, isOn, cluster: result.value }
      : { text, isOn, cluster: null, why: result.error };
  };
  const question = questions.find((each) => each.title === grouping) ?? whoWrites;
  const modes = Object.keys(genericNames) as ClusterMode[];
  const groups = groupsBy(question).map(({ label, presets: members }) => {
    const mode =
      question === whoWrites ? modes.find((each) => replicationModeLabels[each] === label) : undefined;
    const products = members
      .filter((preset) => matchesSearch(query, preset.title, preset.name))
      .map(({ title, name: preset }) => option(title, { preset }));
    const generic =
      mode === undefined || !matchesSearch(query, genericNames[mode])
        ? []
        : [option(genericNames[mode], modeDefaults[mode])];
    return { label, options: [...products, ...generic] };
  });
  return groups.filter(({ options }) => options.length > 0);
}
