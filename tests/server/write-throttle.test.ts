import { expect, test } from "vitest";
import type { SeatId } from "../../lib/protocol/ids";
import { createWriteThrottle } from "../../server/pod/write-throttle";

/** Returns a function that plays a minute of tapping and counts each student's admitted writes. */
function createClass() {
  let nowMs = 0;
  const admits = createWriteThrottle(() => nowMs);
  return (students: number, everyMs: (student: number) => number): readonly number[] => {
    let admitted = new Array<number>(students).fill(0);
    for (const endMs = nowMs + 60_000; nowMs < endMs; nowMs += 50)
      admitted = admitted.map(
        (sum, n) => sum + Number(nowMs % everyMs(n) === 0 && admits(`seat-${n}` as SeatId)),
      );
    return admitted;
  };
}

test("300 frantic students share 240 writes a second equally, however fast each taps", () => {
  const tap = createClass();
  tap(300, () => 200);
  expect(new Set(tap(300, () => 200))).toEqual(new Set([48]));
  const mixed = tap(300, (n) => (n < 10 ? 50 : 200));
  expect(Math.max(...mixed) - Math.min(...mixed)).toBeLessThanOrEqual(1);
});

test("a vote every two seconds always gets through, even among frantic students", () => {
  expect(createClass()(300, (n) => (n === 299 ? 2000 : 200)).at(-1)).toBe(30);
});

test("a class of 40 is not limited", () => {
  expect(new Set(createClass()(40, () => 50))).toEqual(new Set([1200]));
});

test("a script runs at full speed once the hall has gone quiet", () => {
  const tap = createClass();
  tap(300, () => 200);
  tap(0, () => 200);
  expect(tap(1, () => 50)).toEqual([1200]);
});
