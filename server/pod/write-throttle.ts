import { createWriteShare, type WriteShare } from "../../lib/lesson/write-share";
import type { SeatId } from "../../lib/protocol/ids";

/** Whether a seat may send one more write through the server. */
export type WriteThrottle = (seat: SeatId) => boolean;

/** More than a page allows itself, because the network can bunch up writes that were properly spaced. */
const burst = 5;
/** Long enough for any share to refill, so forgetting an idle seat gives it nothing extra. */
const idleAfterMs = 10_000;

/**
 * Divides the class's write budget among the seats that have tried to write recently. Pages divide it among everyone
 * present, so this is the looser limit, and a script in an otherwise quiet class runs at full speed.
 */
export function createWriteThrottle(now: () => number): WriteThrottle {
  /** Least recently active first. */
  const writers = new Map<SeatId, { readonly share: WriteShare; readonly lastMs: number }>();
  return (seat) => {
    const nowMs = now();
    const share = writers.get(seat)?.share ?? createWriteShare(burst);
    writers.delete(seat);
    writers.set(seat, { share, lastMs: nowMs });
    for (const [other, { lastMs }] of writers) {
      if (nowMs - lastMs < idleAfterMs) break;
      writers.delete(other);
    }
    return share(nowMs, writers.size);
  };
}
