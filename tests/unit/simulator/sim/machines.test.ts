import { expect, test } from "vitest";
import type { JournalRecord } from "../../../../lib/cluster/engine/types";
import { type City, cities } from "../../../../lib/cluster/presets/cities";
import { createSiteClock } from "../../../../lib/cluster/runtime/site-clock";
import { must } from "../../../../lib/kernel/assert";
import { geographicMs } from "../../../../lib/simulator/sim/geography";
import { createSchedule } from "../../../../lib/simulator/sim/schedule";
import { createDisk } from "../../../../lib/simulator/sim/site";

const meta = (epochSeen: number): JournalRecord => ({
  type: "meta",
  meta: { epochSeen, generation: 0, disk: 1, joining: null, history: [], view: null },
});

test("events run in time order, then scheduling order, unless cancelled", () => {
  const schedule = createSchedule();
  const seen: string[] = [];
  const see = (name: string) => () => void seen.push(`${name}@${schedule.nowMs()}`);
  schedule.after(2, see("c"));
  schedule.after(1, see("a"));
  schedule.after(1, () => {
    see("b")();
    schedule.after(0, see("b'"));
  });
  schedule.after(1.5, see("never"))();
  schedule.runUntil(1.75);
  expect(schedule.nowMs()).toBe(1.75);
  schedule.runUntil(5);
  expect(seen).toEqual(["a@1", "b@1", "b'@1", "c@2"]);
});

test("a crash loses only pending commits, and a wiped disk is empty", () => {
  const schedule = createSchedule();
  const disk = createDisk(schedule, () => 1);
  const done: number[] = [];
  disk.write([{ records: [meta(1)], replace: false }], () => void done.push(1));
  schedule.runUntil(1);
  disk.write([{ records: [meta(2)], replace: false }], () => void done.push(2));
  disk.abandon();
  schedule.runUntil(10);
  expect([done, disk.read()]).toEqual([[1], [meta(1)]]);
  disk.write([{ records: [meta(3), meta(4)], replace: true }], () => undefined);
  schedule.runUntil(20);
  expect(disk.read()).toEqual([meta(3), meta(4)]);
  disk.wipe();
  expect(disk.read()).toEqual([]);
});

test("skew shifts only the wall clock, drift changes both clocks' rate, and neither is retroactive", () => {
  const clock = createSiteClock(1000);
  clock.set(100, 2000, 0);
  expect(clock.read(100)).toEqual({ mono: 100, wall: 3100 });
  clock.set(100, 2000, 100_000);
  expect(clock.read(100)).toEqual({ mono: 100, wall: 3100 });
  expect(clock.read(200).mono).toBeCloseTo(210);
  expect(clock.trueDelayMs(110)).toBeCloseTo(100);
  clock.set(200, 0, 0);
  expect(clock.read(300).mono).toBeCloseTo(310);
  expect(clock.read(300).wall).toBeCloseTo(1310);
});

test("geographic delays are symmetric and approximate fibre latency", () => {
  const city = (id: string): City =>
    must(
      cities.find((each) => each.id === id),
      id,
    );
  expect(geographicMs(city("mumbai"), city("pune"))).toBe(1);
  const far = geographicMs(city("london"), city("sydney"));
  expect(far).toBeGreaterThan(80);
  expect(far).toBeLessThan(160);
  expect(geographicMs(city("sydney"), city("london"))).toBe(far);
});
