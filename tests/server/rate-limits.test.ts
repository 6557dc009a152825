import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createRateLimits, type RateLimits } from "@/server/rate-limits";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const attempts = {
  "new labs": (limits, address) => limits.mayCreate(address),
  seats: (limits, address) => limits.mayClaim(address),
  async "wrong codes"(limits, address) {
    const isAllowed = await limits.mayLookUp(address, null);
    await limits.recordFailure(address);
    return isAllowed;
  },
  async floods(limits, seat) {
    const isAllowed = limits.mayConnect(seat);
    if (isAllowed) limits.recordFlood(seat);
    return isAllowed;
  },
} satisfies Record<string, (limits: RateLimits, from: string) => Promise<boolean>>;

test.each([
  ["new labs", 7, 3_600],
  ["seats", 5_000, 60],
  ["wrong codes", 60, 60],
  ["floods", 1, 15],
] as const)("%s are limited to %i in %i s", async (kind, count, seconds) => {
  const limits = createRateLimits(7);
  const attempt = (from = "one") => attempts[kind](limits, from);
  for (let n = 0; n < count; n += 1) expect(await attempt()).toBe(true);
  vi.advanceTimersByTime(1_000 * seconds - 1);
  expect([await attempt(), await attempt("another")]).toEqual([false, true]);
  vi.advanceTimersByTime(2);
  expect(await attempt()).toBe(true);
});
