import { everySiteWrites } from "@/lib/protocol/deciders";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { spellCount } from "../results/result-text";
import { absenceOf } from "./absence";
import { currentPrimariesOf } from "./primaries";

/** Null unless several primaries accept writes. Until one gives way, it is not known whose writes will be lost. */
export function describeSplitBrain(pod: PodSnapshot): string | null {
  if (everySiteWrites(pod.view.cluster.mode)) return null;
  const primaries = currentPrimariesOf(pod);
  const { length } = pod.sites.filter(
    (site) => primaries.includes(site.id) && site.cannotWrite === null && absenceOf(site, pod) === null,
  );
  return length > 1 ? `${spellCount(length)} primaries at once.` : null;
}

/** While two primaries accept writes, it is not yet known whose will be discarded. */
export function lostLabelOf(pod: PodSnapshot | null): string {
  return pod?.figures.lostWrites && describeSplitBrain(pod) ? "lost or at risk" : "lost";
}
