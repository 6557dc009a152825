import type { SeatId } from "../../lib/protocol/ids";
import { limits } from "../../lib/protocol/limits";

/** Whether a seat may send one more write through the server. */
export type WriteThrottle = (seat: SeatId) => boolean;

/** Well above any act's write budget, so only scripts meet it. Each of 300 gets one write every 1.25 s. */
const classWritesPerSec = 240;
const burst = 5;
/** Long enough for any share to refill, so forgetting an idle seat gives it nothing extra. */
const idleAfterMs = 10_000;

/**
 * Divides the server's capacity equally among the seats that have tried to write recently, by the generic cell rate
 * algorithm. A refused write costs nothing. As many writers as a pod has sites are never limited, so a script in an
 * otherwise quiet class runs at full speed.
 */
export function createWriteThrottle(now: () => number): WriteThrottle {
  /** Least recently active first. */
  const writers = new Map<SeatId, { dueMs: number; readonly lastMs: number }>();
  return (seat) => {
    const nowMs = now();
    const own = { dueMs: writers.get(seat)?.dueMs ?? nowMs, lastMs: nowMs };
    writers.delete(seat);
    writers.set(seat, own);
    for (const [other, { lastMs }] of writers) {
      if (nowMs - lastMs < idleAfterMs) break;
      writers.delete(other);
    }
    if (writers.size <= limits.sitesPerPod) return true;
    const intervalMs = (1000 * writers.size) / classWritesPerSec;
    if (own.dueMs - nowMs > (burst - 1) * intervalMs) return false;
    own.dueMs = Math.max(own.dueMs, nowMs) + intervalMs;
    return true;
  };
}
