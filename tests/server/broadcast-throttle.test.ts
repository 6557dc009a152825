import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createServerClock } from "../../server/clock";
import { createBroadcastThrottle } from "../../server/lab/broadcast";

const intervalMs = 200;
/** Jitter adds up to 25% to each interval. */
const maxIntervalMs = intervalMs * 1.25;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function createTestThrottle() {
  let broadcasts = 0;
  const pace = createBroadcastThrottle(
    createServerClock(),
    { minMs: intervalMs, maxMs: intervalMs },
    () => {
      broadcasts += 1;
    },
    (error) => expect(error).toBeNull(),
  );
  /** Requests a broadcast every 10 ms and returns how many were sent. */
  function during(ms: number, when: "early" | "next-slot"): number {
    const before = broadcasts;
    for (let atMs = 0; atMs < ms; atMs += 10) {
      pace.schedule(when);
      vi.advanceTimersByTime(10);
    }
    return broadcasts - before;
  }
  return { ...pace, during };
}

test("an urgent update is sent at once, even just after a routine one", () => {
  const throttle = createTestThrottle();
  throttle.during(1_000, "next-slot");
  // Try every offset within a slot.
  for (let n = 0; n < 25; n += 1) {
    expect(throttle.during(10, "early")).toBe(1);
    throttle.during(2 * maxIntervalMs + n * 10, "next-slot");
  }
  throttle.close();
});

test("urgent updates borrow the next slot, so the overall rate is unchanged", () => {
  const throttle = createTestThrottle();
  throttle.during(1_000, "next-slot");
  expect(throttle.during(10, "early")).toBe(1);
  expect(throttle.during(intervalMs - 20, "next-slot")).toBe(0);
  const broadcasts = throttle.during(10_000, "early");
  expect(broadcasts).toBeGreaterThanOrEqual(10_000 / maxIntervalMs - 1);
  expect(broadcasts).toBeLessThanOrEqual(10_000 / intervalMs + 2);
  throttle.close();
});

test("an idle room is refreshed one second after its last broadcast", () => {
  const send = vi.fn();
  const pace = createBroadcastThrottle(
    createServerClock(),
    { minMs: intervalMs, maxMs: intervalMs },
    send,
    vi.fn(),
  );
  vi.advanceTimersByTime(100);
  pace.now();
  vi.advanceTimersByTime(999);
  expect(send).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(1);
  expect(send).toHaveBeenCalledTimes(2);
  pace.close();
});
