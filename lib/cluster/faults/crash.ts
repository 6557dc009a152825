import { type Fault, withSite } from "./fault";
import { siteClause } from "./wording";

/** Kills a site's process, optionally losing its disk. */
export const crash: Fault<"crash"> = {
  description:
    "Stops the site abruptly. With `graceful`, a primary first releases its lease, as it does when its tab is closed.",
  effect: "interrupts",
  inject: null,
  actionLabel({ site, disk, graceful }, name) {
    if (disk === "lost") return `Destroy ${name(site)}’s disk`;
    return graceful ? `Shut ${name(site)} down` : `Crash ${name(site)}`;
  },
  timelineLabel: ({ site }, name) => `${name(site)} crashed`,
  clause: (verb, name) => siteClause("crash", verb.disk === "lost" ? "with disk loss" : "")(verb, name),
  announcement: ({ site, disk }, name) =>
    `${name(site)} crashed ${disk === "lost" ? "and lost its disk" : "with its disk intact"}`,
};

export const restart: Fault<"restart"> = {
  description: "Restarts the site from the data on its disk.",
  effect: "repairs",
  inject: null,
  actionLabel: ({ site }, name) => `Restart ${name(site)}`,
  timelineLabel: ({ site }, name) => `${name(site)} restarted`,
  clause: siteClause("restart"),
  announcement: ({ site }, name) => `${name(site)} restarted`,
};

/** Stalls a site, like swapping or a long GC pause. With `forMs` it resumes automatically. */
export const pause: Fault<"pause"> = {
  description: "Pauses the site's process. Incoming messages queue up and its clock keeps running.",
  effect: "interrupts",
  inject: (faults, { site }) => withSite(faults, site, { paused: true }),
  repair: (site, { paused }) => (paused ? { do: "resume", site } : null),
  actionLabel: ({ site }, name) => `Pause ${name(site)}`,
  timelineLabel: ({ site }, name) => `${name(site)} paused`,
  clause: siteClause("pause"),
  announcement: ({ site }, name) => `${name(site)} is paused`,
};

export const resume: Fault<"resume"> = {
  description: "Resumes a paused site, which then processes its queued messages.",
  effect: "repairs",
  inject: (faults, { site }) => withSite(faults, site, { paused: false }),
  actionLabel: ({ site }, name) => `Resume ${name(site)}`,
  timelineLabel: ({ site }, name) => `${name(site)} resumed`,
  clause: siteClause("resume"),
  announcement: ({ site }, name) => `${name(site)} is no longer paused`,
};
