import { isDecidedBySites, usesLeases, votersOf, writesOffline } from "../protocol/deciders";
import { siteCondition } from "../protocol/faults";
import type { SiteId } from "../protocol/ids";
import type { PodObservation } from "./pod-snapshot";

/**
 * True if the cluster may be accepting writes with the help of sites that the server cannot hear. They keep their
 * direct links, so their silence alone proves no outage.
 */
export function mayWriteUnseen(
  { coordinator: { view }, running, reports, faults }: PodObservation,
  silent: readonly SiteId[],
): boolean {
  const { cluster, primary } = view;
  if (silent.length === 0) return false;
  if (writesOffline(cluster)) return true;
  const isSound = (site: SiteId) => !siteCondition(faults, site).paused && !faults.isolated.includes(site);
  const unseen = silent.filter(isSound);
  const witnesses = [...running].filter((site) => isSound(site) && !unseen.includes(site));
  const needsLease = cluster.mode === "active-passive" && !isDecidedBySites(cluster) && usesLeases(cluster);
  if (witnesses.length === 0) return unseen.length > 1 && !needsLease;
  // The relay cannot reach an unseen site, so only a direct link shows that it is still there.
  const isHeard = (site: SiteId) =>
    witnesses.some((witness) =>
      reports
        .get(witness)
        ?.links.some(({ to, status, via }) => to === site && status === "up" && via !== "relay"),
    );
  if (isDecidedBySites(cluster) && unseen.some((site) => site === primary && isHeard(site))) return true;
  const voters = votersOf(view);
  const unseenShare = unseen.filter((site) => voters.includes(site)).length / voters.length;
  if (cluster.mode === "active-passive")
    return cluster.failover === "votes" && unseenShare > 0.5 && unseen.some((site) => site === primary);
  // With a majority in sight, the wait for its election is an outage, even before a follower notices it.
  const needsUnseen = cluster.mode === "quorum" ? unseen.length > 0 : unseenShare >= 0.5;
  return needsUnseen && witnesses.some((site) => reports.get(site)?.cannotWrite === null);
}
