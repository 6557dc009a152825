import { votersOf } from "../protocol/deciders";
import { siteCondition } from "../protocol/faults";
import type { SiteId } from "../protocol/ids";
import type { PodSnapshot } from "../protocol/lab/snapshot";
import { primaryTerm } from "../protocol/primary-term";
import { type Fault, type NameOf, withSite } from "./fault";

/** Kills a site's process, optionally losing its disk. */
export const crash: Fault<"crash"> = {
  description:
    "Stops the site abruptly. With `graceful`, a primary first releases its lease, as it does when its tab is closed.",
  effect: "interrupts",
  inject: null,
  actionLabel: ({ site, disk }, placeName) =>
    disk === "lost" ? `Destroy ${placeName(site)}’s disk` : `Crash ${placeName(site)}`,
  timelineLabel: ({ site }, nameOf) => `${nameOf(site)} crashed`,
  describeEffect: ({ site }, pod, nameOf) => describeSiteLoss(pod, site, "is down", nameOf),
};

export const restart: Fault<"restart"> = {
  description: "Restarts the site from the data on its disk.",
  effect: "repairs",
  inject: null,
  actionLabel: ({ site }, placeName) => `Restart ${placeName(site)}`,
  timelineLabel: ({ site }, nameOf) => `${nameOf(site)} restarted`,
  describeEffect: ({ site }, _, nameOf) => describeRecovery(site, nameOf),
};

/** Stalls a site, like swapping or a long GC pause. With `forMs` it resumes automatically. */
export const pause: Fault<"pause"> = {
  description: "Pauses the site's process. Incoming messages queue up and its clock keeps running.",
  effect: "interrupts",
  inject: (faults, { site }) => withSite(faults, site, { paused: true }),
  repair: (site, { paused }) => (paused ? { do: "resume", site } : null),
  actionLabel: ({ site }, placeName) => `Pause ${placeName(site)}`,
  timelineLabel: ({ site }, nameOf) => `${nameOf(site)} paused`,
  describeEffect: ({ site }, pod, nameOf) => describeSiteLoss(pod, site, "is paused", nameOf),
};

export const resume: Fault<"resume"> = {
  description: "Resumes a paused site, which then processes its queued messages.",
  effect: "repairs",
  inject: (faults, { site }) => withSite(faults, site, { paused: false }),
  actionLabel: ({ site }, placeName) => `Resume ${placeName(site)}`,
  timelineLabel: ({ site }, nameOf) => `${nameOf(site)} resumed`,
  describeEffect: ({ site }, _, nameOf) => describeRecovery(site, nameOf),
};

function describeRecovery(site: SiteId, nameOf: NameOf): string {
  return `${nameOf(site)} first catches up on the writes it missed.`;
}

function describeSiteLoss(pod: PodSnapshot, site: SiteId, how: string, nameOf: NameOf): string {
  const { view, sites } = pod;
  const city = nameOf(site);
  const { mode, failover, detector } = view.cluster;
  const role = primaryTerm(mode);
  if (sites.length === 1) return `${city} ${how}. It has no replica, so nobody can write until it recovers.`;
  if (mode === "active-active" || mode === "quorum")
    return `${city} ${how}. The other cities keep accepting writes.`;
  if (view.primary !== site) {
    return view.primary === null
      ? `${city} ${how}. There is no ${role}, so nobody can write.`
      : `${city} ${how}. ${nameOf(view.primary)} is still the ${role}. ${describeWriteAvailability(pod)}`;
  }
  if (failover === "manual" || failover === "none")
    return `${city} ${how}. It was the ${role}, so nobody can write until you promote another city.`;
  const seconds = Math.round(detector.timeoutMs / 1000);
  return `${city} ${how}. It was the ${role}, so nobody can write until the failure is detected (about ${seconds} s) and another city takes over.`;
}

/** Explains whether the surviving primary can still accept writes. */
function describeWriteAvailability({ view, sites, faults }: PodSnapshot): string {
  const { mode, ack } = view.cluster;
  if (mode === "consensus") {
    const voters = votersOf(view);
    const left = sites.filter(
      ({ id, status }) => voters.includes(id) && status !== "dead" && !siteCondition(faults, id).paused,
    );
    return 2 * left.length > voters.length
      ? `With ${left.length} of ${voters.length} voters up, it still has a majority, so writes continue.`
      : `With only ${left.length} of ${voters.length} voters up, it has no majority, so nobody can write.`;
  }
  return ack === "off" || ack === "async"
    ? "Replication is asynchronous, so writes continue."
    : "Writes continue once enough other replicas respond.";
}
