import { isSevered, siteCondition } from "@/lib/protocol/faults";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";

/** Each completes "Lima is …". Only a site that is known to have stopped is `down`. */
type Absence =
  | "unreachable"
  | "paused"
  | "reconnecting"
  | "asleep"
  | "not connected"
  | "down"
  | "fenced (powered off)";

/** Why a site takes no part in the cluster, or null if it does. */
export function absenceOf(site: PodSiteSnapshot, { faults }: PodSnapshot): Absence | null {
  if (site.isUnreachable) return "unreachable";
  if (site.stoppedBy) return site.stoppedBy === "fencing" ? "fenced (powered off)" : "down";
  if (siteCondition(faults, site.id).paused) return "paused";
  if (site.isReconnecting) return "reconnecting";
  if (site.status === "asleep") return "asleep";
  if (site.status !== "dead") return null;
  return site.incarnation === 0 ? "not connected" : "down";
}

/** Describes the cut links between sites, or returns null if there are none. */
export function describeCutLinks({ sites, faults }: PodSnapshot): string | null {
  if (faults.links.length === 0) return null;
  const cut = sites.flatMap((a, i) =>
    sites
      .slice(i + 1)
      .filter((b) => isSevered(faults, a.id, b.id) || isSevered(faults, b.id, a.id))
      .map((b) => `${a.city}–${b.city}`),
  );
  if (cut.length === 0) return null;
  return cut.length === 1 ? `The ${cut[0]} link is cut.` : `${cut.length} links are cut.`;
}
