import { siteCondition } from "../../protocol/faults";
import { formatCount } from "../../protocol/format";
import { type Fault, withSite } from "./fault";
import { siteClause } from "./wording";

const maxSkewMs = 86_400_000;

/** "2 s ahead", "0.5 s behind". */
const describeSkew = (ms: number) => `${Math.abs(ms) / 1000} s ${ms < 0 ? "behind" : "ahead"}`;

/** Clock fault: `skewMs` sets the offset from true time, `jumpMs` adds to it, `driftPpm` changes the rate. */
export const clock: Fault<"clock"> = {
  description:
    "Makes a clock inaccurate: `skewMs` sets its offset, `jumpMs` steps it once, and `driftPpm` changes its rate in parts per million. Timeouts and leases are affected only by drift.",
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
  timelineLabel: ({ site }, name) => `${name(site)}’s clock`,
  clause(verb, name) {
    const { skewMs, jumpMs = 0, driftPpm } = verb;
    const seconds = Math.abs((skewMs ?? 0) + jumpMs) / 1000;
    const isJump = skewMs === undefined && jumpMs !== 0;
    const offset = isJump ? `a clock jump of ${seconds} s` : `${seconds} s of clock skew`;
    return siteClause("get", seconds === 0 && driftPpm ? "a drifting clock" : offset)(verb, name);
  },
  announcement({ site, skewMs, jumpMs, driftPpm }, name) {
    const subject = `${name(site)}’s clock`;
    if (jumpMs !== undefined) return `${subject} jumped ${describeSkew(jumpMs)}`;
    if (skewMs) return `${subject} is ${describeSkew(skewMs)} from now on`;
    if (driftPpm) return `${subject} drifts`;
    return `${subject} ${skewMs === 0 ? "is correct again" : "no longer drifts"}`;
  },
};

/** A slow disk: every flush takes at least `delayMs`. */
export const disk: Fault<"disk"> = {
  description:
    "Makes each disk flush take at least `delayMs`. A Raft leader sends nothing while it waits, as in etcd. 0 restores normal speed from the next flush.",
  effect: "slows",
  inject: (faults, { site, delayMs }) => withSite(faults, site, { diskDelayMs: delayMs }),
  repair: (site, { diskDelayMs }) => (diskDelayMs > 0 ? { do: "disk", site, delayMs: 0 } : null),
  actionLabel: ({ site }, name) => `Slow ${name(site)} down`,
  timelineLabel: ({ site }, name) => `${name(site)}’s disk`,
  clause: siteClause("slow", "down"),
  announcement: ({ site, delayMs }, name) =>
    `${name(site)}’s disk ${delayMs > 0 ? `takes ${delayMs} ms per write` : "is back to full speed"}`,
};

/** A slow replica: limits the replicated entries applied per second. */
export const apply: Fault<"apply"> = {
  description:
    "Limits how many replicated writes an active-passive replica applies per second. Other modes are not affected. `null` removes the limit.",
  effect: "slows",
  inject: (faults, { site, opsPerSec }) => withSite(faults, site, { applyPerSec: opsPerSec }),
  repair: (site, { applyPerSec }) => (applyPerSec !== null ? { do: "apply", site, opsPerSec: null } : null),
  actionLabel: ({ site }, name) => `Slow ${name(site)} down`,
  clause: siteClause("slow", "down"),
  announcement: ({ site, opsPerSec }, name) =>
    opsPerSec === null
      ? `${name(site)} applies writes at full speed again`
      : `${name(site)} applies at most ${formatCount(opsPerSec, "write")} per second`,
};
