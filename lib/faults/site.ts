import { siteCondition } from "../protocol/faults";
import { type Fault, withSite } from "./fault";

const maxSkewMs = 86_400_000;

/** Clock fault: `skewMs` sets the offset from true time, `jumpMs` adds to it, `driftPpm` changes the rate. */
export const clock: Fault<"clock"> = {
  description:
    "Makes a clock inaccurate: `skewMs` sets its offset, `jumpMs` steps it once, and `driftPpm` changes its rate in parts per million.",
  effect: "interrupts",
  inject(faults, { site, skewMs, jumpMs = 0, driftPpm }) {
    const now = siteCondition(faults, site);
    const next = (skewMs ?? now.skewMs) + jumpMs;
    return withSite(faults, site, {
      skewMs: Math.max(-maxSkewMs, Math.min(maxSkewMs, next)),
      driftPpm: driftPpm ?? now.driftPpm,
    });
  },
  repair: (site, { skewMs, driftPpm }) =>
    skewMs !== 0 || driftPpm !== 0 ? { do: "clock", site, skewMs: 0, driftPpm: 0 } : null,
  actionLabel: () => "Skew a clock",
  timelineLabel: ({ site }, nameOf) => `${nameOf(site)}’s clock`,
  describeEffect({ site }, { view, faults }, nameOf) {
    const { skewMs } = siteCondition(faults, site);
    const isByTime = view.cluster.mode !== "active-passive" && view.cluster.merge.startsWith("lww");
    if (skewMs === 0) return `${nameOf(site)}’s clock is correct again.`;
    if (!isByTime) return "No effect on the data: this system does not order writes by timestamp.";
    return skewMs > 0
      ? `Writes from ${nameOf(site)} look newer than they are, so they win conflicts.`
      : `Writes from ${nameOf(site)} look older than they are, so they lose conflicts.`;
  },
};

/** A slow disk: every commit takes at least `delayMs`. */
export const disk: Fault<"disk"> = {
  description: "Slows the disk so that each commit takes at least `delayMs`. 0 restores normal speed.",
  effect: "slows",
  inject: (faults, { site, delayMs }) => withSite(faults, site, { diskDelayMs: delayMs }),
  repair: (site, { diskDelayMs }) => (diskDelayMs > 0 ? { do: "disk", site, delayMs: 0 } : null),
  actionLabel: ({ site }, placeName) => `Slow ${placeName(site)} down`,
  timelineLabel: ({ site }, nameOf) => `${nameOf(site)}’s disk`,
  describeEffect: ({ site }, { view }, nameOf) =>
    view.primary === site
      ? `Every write waits for ${nameOf(site)}'s disk.`
      : `Only writes that wait for ${nameOf(site)} are slower.`,
};

/** A slow replica: limits the replicated entries applied per second. */
export const apply: Fault<"apply"> = {
  description: "Limits how many replicated writes the site applies per second. `null` removes the limit.",
  effect: "slows",
  inject: (faults, { site, opsPerSec }) => withSite(faults, site, { applyPerSec: opsPerSec }),
  repair: (site, { applyPerSec }) => (applyPerSec !== null ? { do: "apply", site, opsPerSec: null } : null),
  actionLabel: ({ site }, placeName) => `Slow ${placeName(site)} down`,
  timelineLabel: () => null,
  describeEffect: ({ site }, _, nameOf) =>
    `Replication lag grows in ${nameOf(site)}, so reads there stay stale for longer.`,
};
