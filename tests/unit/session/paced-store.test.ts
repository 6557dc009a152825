import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createPacedStore } from "../../../lib/session/paced-store";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A store of two numbers, of which only `news` is worth telling at once, and what its listener was told when. */
function watched() {
  const source = { news: 0, gauge: 0 };
  const store = createPacedStore(
    () => ({ ...source }),
    (shown, built) => shown.news !== built.news,
  );
  const startMs = performance.now();
  const told: { atMs: number; news: number; gauge: number }[] = [];
  store.subscribe(() => told.push({ atMs: performance.now() - startMs, ...store.get() }));
  const move = (name: keyof typeof source) => {
    source[name] += 1;
    store.touch();
  };
  return { store, told, move };
}

test("what happens within a frame is told once, and until then the store gives the same object", () => {
  const { store, told, move } = watched();
  const first = store.get();
  for (let n = 0; n < 100; n += 1) move("news");
  expect(store.get()).toBe(first);
  vi.runAllTimers();
  expect(told).toEqual([{ atMs: 16, news: 100, gauge: 0 }]);
});

test("a flood of news is told every 50 ms", () => {
  const { told, move } = watched();
  for (let ms = 0; ms < 200; ms += 1) {
    move("news");
    vi.advanceTimersByTime(1);
  }
  expect(told.map(({ atMs }) => atMs)).toEqual([16, 66, 116, 166]);
});

test("what is no news is told once a second, and its last value is not forgotten", () => {
  const { told, move } = watched();
  for (let beat = 0; beat < 15; beat += 1) {
    move("gauge");
    vi.advanceTimersByTime(100);
  }
  vi.runAllTimers();
  expect(told).toEqual([
    { atMs: 1000, news: 0, gauge: 10 },
    { atMs: 2000, news: 0, gauge: 15 },
  ]);
});

test("what is told is never older than the last change: a text box would take back the letter just typed", () => {
  const { told, move } = watched();
  move("gauge");
  vi.advanceTimersByTime(995);
  move("news");
  vi.runAllTimers();
  expect(told).toEqual([{ atMs: 1000, news: 1, gauge: 1 }]);
});

test("who asks for a fresh value gets every change, news or not", () => {
  const { store, told, move } = watched();
  move("gauge");
  expect(store.fresh()).toEqual({ news: 0, gauge: 1 });
  expect(told).toEqual([]);
  move("news");
  expect(store.fresh()).toEqual({ news: 1, gauge: 1 });
  vi.runAllTimers();
  expect(told).toEqual([{ atMs: 0, news: 1, gauge: 1 }]);
});

test("a closed store tells nothing more", () => {
  const { store, told, move } = watched();
  move("gauge");
  store.fresh();
  move("news");
  store.close();
  move("news");
  vi.runAllTimers();
  expect(told).toEqual([]);
});
