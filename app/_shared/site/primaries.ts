import { isDecidedBySites } from "@/lib/protocol/deciders";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";
import { isSiteRunning } from "@/lib/protocol/view";

type Pod = Pick<SeatPod, "sides" | "view"> & { readonly sites: Readonly<SeatPod["sites"]> };

/**
 * The current primaries: those of each side during a partition, otherwise the one in the coordinator's view. The
 * sites' own roles are the last resort, because an isolated site may still believe that it is primary.
 */
export function currentPrimariesOf(pod: Pod): readonly string[] {
  const sides = pod.sides;
  if (sides.length > 0) return sides.flatMap(({ leaders }) => leaders);
  const claimants = selfAppointedIn(pod);
  if (claimants.length > 0) return claimants;
  if (pod.view.primary !== null) return [pod.view.primary];
  return pod.sites.filter(({ role, status }) => role === "primary" && status !== "empty").map(({ id }) => id);
}

/** Under Sentinel and VRRP several sites can act as primary, although the view has room for only one. */
function selfAppointedIn({ view: { cluster }, sites }: Pod): readonly string[] {
  if (cluster.mode !== "active-passive" || !isDecidedBySites(cluster)) return [];
  const claimants = sites.filter(
    (site) => site.role === "primary" && isSiteRunning(site) && !site.isUnreachable,
  );
  // A crashed primary stays `suspect`, with its last role, until enough monitors confirm the failure.
  const heard = claimants.filter(({ status }) => status !== "suspect");
  return (heard.length > 0 ? heard : claimants).map(({ id }) => id);
}
