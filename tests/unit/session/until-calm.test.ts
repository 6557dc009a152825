import { expect, test } from "vitest";
import { untilCalm } from "../../../lib/session/seat/site";

/** The time at which a page counts as responsive if its timers run `busyMs(now)` late. */
function calmAfter(busyMs: (now: number) => number): number {
  let now = 0;
  let calmAt: number | null = null;
  const due: { readonly at: number; readonly run: () => void }[] = [];
  const later = (ms: number, run: () => void) => {
    due.push({ at: now + ms, run });
    return () => {};
  };
  untilCalm({ now: () => now, after: later }, () => {
    calmAt = now;
  });
  for (let next = due.shift(); next !== undefined && calmAt === null; next = due.shift()) {
    now = next.at + busyMs(next.at);
    next.run();
  }
  return calmAt ?? Number.POSITIVE_INFINITY;
}

test("an idle page is responsive within 350 ms", () => {
  expect(calmAfter(() => 5)).toBeLessThan(350);
});

test("a short lull does not make a busy page responsive", () => {
  const pausing = (now: number) => (now < 2000 && now % 400 < 250 ? 150 : 0);
  expect(calmAfter(pausing)).toBeGreaterThan(2000);
  expect(calmAfter(pausing)).toBeLessThan(2700);
});

test("stops waiting for a permanently busy page after 5 s", () => {
  expect(calmAfter(() => 300)).toBeGreaterThanOrEqual(5000);
  expect(calmAfter(() => 300)).toBeLessThan(5400);
});
