import { canonicalJson, type Json } from "@/lib/kernel/json";
import type { Cluster, ClusterMode } from "@/lib/protocol/cluster";
import { plainOf } from "@/lib/scenario/cluster";
import { presets } from "@/lib/scenario/presets/all";
import { systemOf } from "@/lib/scenario/system-of";
import type { Wanted } from "../_presets/find-system";
import { groupsBy, isMeant, questions, whoWrites, writers } from "../_presets/questions";
import { after, type Subject } from "./phrase";
import type { Offer } from "./phrase-menu";

/** Names for each mode's default configuration, listed after that mode's presets. */
const plain: Readonly<Record<ClusterMode, string>> = {
  "active-passive": "Generic active-passive",
  consensus: "Generic Raft",
  "active-active": "Generic active-active",
  quorum: "Generic quorum",
  single: "Generic single server",
};

/** The matching preset's title, else the generic name, else "Custom system". */
export function systemName(cluster: Cluster): string {
  const preset = systemOf(cluster);
  return presets.find(({ name }) => name === preset)?.title ?? plainName(cluster) ?? "Custom system";
}

/** Drops the qualifier after a comma or bracket, for headings. */
export function shortName(name: string): string {
  return name.replace(/(, | \().*$/, "");
}

function plainName(cluster: Cluster): string | null {
  return isSame(cluster, plainOf[cluster.mode]) ? plain[cluster.mode] : null;
}

export function isSame(a: Cluster, b: Cluster): boolean {
  return canonicalJson(a as unknown as Json) === canonicalJson(b as unknown as Json);
}

/** The system menu, filtered and grouped. Systems that cannot run on these sites are disabled with a reason. */
export function systemOffers(subject: Subject, { typed, ask }: Wanted) {
  const name = systemName(subject.cluster);
  const offer = (text: string, patch: Parameters<typeof after>[1]): Offer => {
    const result = after(subject, patch);
    const isOn = text === name;
    return result.ok
      ? { text, isOn, cluster: result.value }
      : { text, isOn, cluster: null, why: result.error };
  };
  const question = questions.find((each) => each.ask === ask) ?? whoWrites;
  const modes = Object.keys(plain) as ClusterMode[];
  const groups = groupsBy(question).map(({ label, presets: members }) => {
    const mode = question === whoWrites ? modes.find((each) => writers[each] === label) : undefined;
    const products = members
      .filter((preset) => isMeant(typed, preset.title, preset.name))
      .map(({ title, name: preset }) => offer(title, { preset }));
    const ours =
      mode === undefined || !isMeant(typed, plain[mode]) ? [] : [offer(plain[mode], plainOf[mode])];
    return { label, offers: [...products, ...ours] };
  });
  return groups.filter(({ offers }) => offers.length > 0);
}
