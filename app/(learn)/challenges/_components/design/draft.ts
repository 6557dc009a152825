import { ruleProblem } from "@/app/_shared/cluster-editor/rules-editor";
import type { ClusterContext } from "@/app/_shared/cluster-settings/phrase";
import { cities } from "@/lib/cluster/presets/cities";
import { modeDefaults, resolveCluster } from "@/lib/cluster/presets/cluster";
import { AssertionError } from "@/lib/kernel/assert";
import { canonicalJson, type Json } from "@/lib/kernel/json";
import type { Cluster } from "@/lib/protocol/cluster";
import type { SiteId } from "@/lib/protocol/ids";
import { restoreSettings } from "@/lib/protocol/restore/settings";
import { type Brief, type Design, designSchema } from "@/lib/teaching/challenge/design/schema";

/** A design as the editor holds it. Its settings need not fit its sites yet. */
export type Draft = ClusterContext & Pick<Design, "layout">;

/** Opens a stored design, or the brief's starting design if there is none or it is damaged. */
export function openDraft(brief: Brief, stored?: unknown): Draft {
  const design = designSchema.safeParse(restoreSettings(stored)).data ?? brief.start;
  const cluster = resolveCluster(design.cluster);
  if (cluster.ok)
    return {
      ...withSites(
        cluster.value,
        [...new Set(design.sites)].filter((site) => brief.cities.includes(site)),
      ),
      ...(design.layout && { layout: design.layout }),
    };
  if (design === brief.start) throw new AssertionError(`${brief.id}: ${cluster.error.expected}`);
  return openDraft(brief);
}

/** Drops references to removed sites, which the editor no longer shows. */
export function withSites(cluster: Cluster, ids: readonly SiteId[]): Draft {
  const exists = (site: string | null) => site === null || ids.some((id) => id === site);
  const upstream = Object.fromEntries(Object.entries(cluster.upstream).filter((link) => link.every(exists)));
  const store = { ...cluster.store, members: cluster.store.members.filter(exists) };
  return {
    sites: ids.flatMap((id) => cities.filter((city) => city.id === id)),
    cluster: { ...cluster, upstream, store },
  };
}

/** Leaves out unfinished merge rules, and default settings, which would lengthen a homework link. */
export function designOf({ sites, cluster, layout }: Draft): Design {
  const { mode, fencing } = cluster;
  const app = { rules: cluster.app.rules.filter((rule) => ruleProblem(rule) === null) };
  const changed = Object.entries({ ...cluster, app }).filter(
    ([axis, value]) => !isSameJson(value, modeDefaults[mode][axis as keyof Cluster]),
  );
  // Fencing is always stated, because its default depends on the failover method.
  return {
    sites: sites.map(({ id }) => id),
    cluster: { ...Object.fromEntries(changed), mode, fencing },
    ...(layout === "key-per-item" && { layout }),
  };
}

export function isSameJson(a: unknown, b: unknown): boolean {
  return canonicalJson((a ?? null) as Json) === canonicalJson((b ?? null) as Json);
}
