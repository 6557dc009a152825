import { votersOf } from "../protocol/deciders";
import { siteCondition } from "../protocol/faults";
import type { SiteId } from "../protocol/ids";
import type { PodPicture } from "../protocol/lab/picture";
import { type Fault, type NameOf, withSite } from "./fault";

/** A site's process is killed; its disk is kept, or lost with it. */
export const crash: Fault<"crash"> = {
  means:
    "The site stops without warning. With `graceful` a primary first releases its lease, as it does when its tab is closed.",
  ...{ does: "interrupts", inject: null },
  ahead: ({ site, disk }, who) => (disk === "lost" ? `Burn ${who(site)}’s disk` : `Crash ${who(site)}`),
  done: ({ site }, nameOf) => `${nameOf(site)} crashed`,
  follows: ({ site }, pod, nameOf) => afterLoss(pod, site, "is down", nameOf),
};

export const restart: Fault<"restart"> = {
  means: "The site starts again, with the disk that it has.",
  ...{ does: "repairs", inject: null },
  ahead: ({ site }, who) => `Start ${who(site)} again`,
  done: ({ site }, nameOf) => `${nameOf(site)} restarted`,
  follows: ({ site }, _, nameOf) => afterReturn(site, nameOf),
};

/** A site handles nothing, as a process that swaps or collects garbage; with `forMs` it goes on by itself. */
export const pause: Fault<"pause"> = {
  means: "Nothing is handled there; its inbox grows, and time goes on.",
  does: "interrupts",
  inject: (faults, { site }) => withSite(faults, site, { paused: true }),
  repair: (site, { paused }) => (paused ? { do: "resume", site } : null),
  ahead: ({ site }, who) => `Freeze ${who(site)}`,
  done: ({ site }, nameOf) => `${nameOf(site)} frozen`,
  follows: ({ site }, pod, nameOf) => afterLoss(pod, site, "is frozen", nameOf),
};

export const resume: Fault<"resume"> = {
  means: "The site goes on, with what waits in its inbox.",
  does: "repairs",
  inject: (faults, { site }) => withSite(faults, site, { paused: false }),
  ahead: ({ site }, who) => `Wake ${who(site)}`,
  done: ({ site }, nameOf) => `${nameOf(site)} goes on`,
  follows: ({ site }, _, nameOf) => afterReturn(site, nameOf),
};

function afterReturn(site: SiteId, nameOf: NameOf): string {
  return `${nameOf(site)} first learns what it has missed.`;
}

function afterLoss(pod: PodPicture, site: SiteId, how: string, nameOf: NameOf): string {
  const { view, sites } = pod;
  const city = nameOf(site);
  const { mode, failover, detector } = view.cluster;
  if (sites.length === 1)
    return `${city} ${how}, and it was the only one: nobody can write until it is back.`;
  if (mode === "active-active" || mode === "quorum") return `${city} ${how}. Everybody else goes on writing.`;
  if (view.primary !== site) {
    return view.primary === null
      ? `${city} ${how}. Nobody leads, so nobody can write.`
      : `${city} ${how}. ${nameOf(view.primary)} still leads. ${goesOnWords(pod)}`;
  }
  if (failover === "manual" || failover === "none")
    return `${city} ${how}, and it led: nobody can write until you let another city lead.`;
  const seconds = Math.round(detector.timeoutMs / 1000);
  return `${city} ${how}, and it led: nobody can write until it has been missed for about ${seconds} s and another city leads.`;
}

/** Whether a leader that is still there can go on without this city. */
function goesOnWords({ view, sites, faults }: PodPicture): string {
  const { mode, ack } = view.cluster;
  if (mode === "consensus") {
    const voters = votersOf(view);
    const left = sites.filter(
      ({ id, status }) => voters.includes(id) && status !== "dead" && !siteCondition(faults, id).paused,
    );
    return 2 * left.length > voters.length
      ? `${left.length} of the ${voters.length} that decide are left, so writes go on.`
      : `Only ${left.length} of the ${voters.length} that decide are left, so nobody can write.`;
  }
  return ack === "off" || ack === "async"
    ? "It waits for no copy, so writes go on."
    : "Writes go on as soon as enough other copies answer.";
}
