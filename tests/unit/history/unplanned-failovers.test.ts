import { expect, test } from "vitest";
import { createPodWatch } from "@/lib/history/pod-watch";
import { cities } from "@/lib/scenario/cities";
import { detect, fault, type Line, role, traceOf, view } from "./events";

const [a, b, c] = ["mumbai", "tokyo", "lima"];

/** The coordinator times out on a primary that the lab server never misses. */
function timeout(atMs: number, from: string, to: string, epoch: number): readonly Line[] {
  const beats = { oldBeatsMs: [3000], newBeatsMs: [], heartbeatMs: 1000 };
  const handover = { from, cause: "silent", removedMs: 0, ...beats, logs: [] };
  return [
    [atMs, "coordinator", detect(from, "dead")],
    [atMs, "coordinator", { ...view(to, epoch), handover }],
  ];
}

function watchOf(...lines: readonly Line[]) {
  const watch = createPodWatch(cities.filter(({ id }) => [a, b, c].includes(id)));
  for (const event of traceOf([0, "coordinator", view(a, 1)], [1, a, role("primary", 1)], ...lines))
    watch.add(event);
  return watch;
}

const plan = { steps: [], watched: { fromMs: 0, toMs: 20_000 }, missing: [] };
const twoTimeouts = [
  ...timeout(5000, a, b, 2),
  ...timeout(9000, b, c, 3),
  [9010, c, role("primary", 3)],
] as const;

test("on a slow network every failover is listed, even of a site that never heard of its promotion", () => {
  const { result } = watchOf(...twoTimeouts).act(20_000, plan);
  expect(result.failover).toBeUndefined();
  expect(result.unplannedFailovers).toEqual([
    { from: a, to: b, tookMs: 3000, timedOut: true },
    { from: b, to: c, tookMs: 3000, timedOut: true },
  ]);
});

test("a promotion that is reported late keeps its place in the succession", () => {
  expect(watchOf(...twoTimeouts, [7000, b, role("primary", 2)]).primaryChanges()).toMatchObject([
    { before: a, site: b },
    { before: b, site: c },
  ]);
});

test("failovers on a network that the lab has slowed are planned", () => {
  const slowed = fault("link", { from: "*", to: "coordinator", delayMs: 4000 });
  const { result } = watchOf([1000, "coordinator", slowed], ...twoTimeouts).act(20_000, plan);
  expect(result.unplannedFailovers).toBeUndefined();
});
