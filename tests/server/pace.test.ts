import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createPace } from "../../server/lab/broadcast";

const restMs = 200;
/** Jitter adds up to 25% to each interval. */
const longestRestMs = restMs * 1.25;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function createWall() {
  let pictures = 0;
  const pace = createPace(
    { soonestMs: restMs, mostMs: restMs },
    () => {
      pictures += 1;
    },
    (error) => expect(error).toBeNull(),
  );
  /** Requests a broadcast every 10 ms and returns how many were sent. */
  function during(ms: number, when: "early" | "in turn"): number {
    const before = pictures;
    for (let atMs = 0; atMs < ms; atMs += 10) {
      pace.tell(when);
      vi.advanceTimersByTime(10);
    }
    return pictures - before;
  }
  return { ...pace, during };
}

test("an urgent update is sent at once, even just after a routine one", () => {
  const wall = createWall();
  wall.during(1_000, "in turn");
  // Try every offset within a slot.
  for (let n = 0; n < 25; n += 1) {
    expect(wall.during(10, "early")).toBe(1);
    wall.during(2 * longestRestMs + n * 10, "in turn");
  }
  wall.close();
});

test("urgent updates borrow the next slot, so the overall rate is unchanged", () => {
  const wall = createWall();
  wall.during(1_000, "in turn");
  expect(wall.during(10, "early")).toBe(1);
  expect(wall.during(restMs - 20, "in turn")).toBe(0);
  const pictures = wall.during(10_000, "early");
  expect(pictures).toBeGreaterThanOrEqual(10_000 / longestRestMs - 1);
  expect(pictures).toBeLessThanOrEqual(10_000 / restMs + 2);
  wall.close();
});

test("an idle room is refreshed one second after its last broadcast", () => {
  const tellAll = vi.fn();
  const pace = createPace({ soonestMs: restMs, mostMs: restMs }, tellAll, vi.fn());
  vi.advanceTimersByTime(100);
  pace.now();
  vi.advanceTimersByTime(999);
  expect(tellAll).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(1);
  expect(tellAll).toHaveBeenCalledTimes(2);
  pace.close();
});
