import { votersOf } from "@/lib/protocol/deciders";
import { cityOf, listOf } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";

export const blackoutText = "The lab server lost contact with the students’ sites.";

/** The sites that the situation's reason names. */
export function sitesInReason({ sites, situation }: SeatPod): SeatPod["sites"] {
  return sites.filter(({ id }) => situation.reason?.sites.includes(id));
}

/** Names the first few, so that a large class still fits on one line. */
export function nameSites(sites: readonly SiteId[]): string {
  const names = sites.map(cityOf);
  return listOf(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} other sites`] : names);
}

export function describeSeedWait({ situation: { reason } }: SeatPod): string | null {
  if (reason?.kind !== "awaiting-seed") return null;
  return `Waiting for ${nameSites(reason.sites)}, which may have the latest data.`;
}

/** Why nobody can write. Null if somebody can, or no reason is known. */
export function describeOutageReason(pod: SeatPod, ownSite?: string): string | null {
  const { is, reason } = pod.situation;
  const [site] = sitesInReason(pod);
  if (is !== "outage") return null;
  switch (reason?.kind) {
    case "blackout":
      return blackoutText;
    case "balancer":
      return "The load balancer is down.";
    case "no-majority": {
      const { length } = reason.sites;
      const voters = `${length} of the ${votersOf(pod.view).length} voters`;
      return pod.sides.length > 0
        ? `No quorum: no side has more than ${voters}.`
        : `No quorum: ${voters} ${length === 1 ? "is" : "are"} responding.`;
    }
    case "restoring":
      return `${site?.city} is restoring its backup.`;
    case "suspected":
      return `${site?.id === ownSite ? "Your" : `${site?.city}’s`} heartbeats are not arriving.`;
    case "failover-pending":
      return pod.waitingFor;
    case "no-site":
      return "No site is responding.";
    case "side-blocked": {
      const side = pod.sides.find(({ cities }) => site && cities.includes(site.id));
      return `${side?.name}: ${side?.why}`;
    }
    case "refusing":
      return site?.presence === "paused"
        ? `${site.city} cannot handle requests.`
        : (site?.cannotWrite ?? null);
    default:
      return describeSeedWait(pod);
  }
}
