import type { Now } from "../../lib/cluster/engine/types";
import type { Timing } from "../../lib/cluster/net/timing";
import { createSiteClock } from "../../lib/cluster/runtime/site-clock";
import type { SiteCondition } from "../../lib/protocol/faults";

/** The server's clock, as seen from the bot thread. */
export type BotTime = Timing & { readonly wallMs: () => number };

/** A reading of the server's clock, with its time on the monotonic clock that all threads share. */
export type ClockReading = { readonly wallMs: number; readonly atMs: number };

/** Ms on the one monotonic clock that all threads of a process share. */
export function sharedMs(): number {
  return performance.timeOrigin + performance.now();
}

/** Reconstructs the server's clock in a worker thread from one reading. */
export function createBotTime({ wallMs, atMs }: ClockReading): BotTime {
  return {
    now: () => performance.now(),
    wallMs: () => wallMs + sharedMs() - atMs,
    after(ms, run) {
      const timer = setTimeout(run, Math.max(0, ms));
      return () => clearTimeout(timer);
    },
  };
}

/** A bot site's clock, including injected skew and drift. */
export function createBotClock(time: BotTime) {
  const startedAt = time.now();
  const clock = createSiteClock(0);
  const sinceStart = () => time.now() - startedAt;
  return {
    now(): Now {
      const elapsedMs = sinceStart();
      const { mono, wall } = clock.read(elapsedMs);
      // Only the wall clock includes the time for which the lab has rested.
      return { mono, wall: wall - elapsedMs + time.wallMs() };
    },
    set: ({ skewMs, driftPpm }: SiteCondition) => clock.set(sinceStart(), skewMs, driftPpm),
  };
}
