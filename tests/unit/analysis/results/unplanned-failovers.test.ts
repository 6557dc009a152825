import { expect, test } from "vitest";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { cities } from "@/lib/cluster/presets/cities";
import type { SiteId } from "@/lib/protocol/ids";
import { detect, fault, type Line, role, traceOf, view } from "../history/events";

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
  expect(result.primaryChanges?.unplanned).toEqual([
    { from: a, to: b },
    { from: b, to: c },
  ]);
});

test("a promotion that is reported late keeps its place in the succession", () => {
  expect(watchOf(...twoTimeouts, [7000, b, role("primary", 2)]).history.succession()).toMatchObject([
    { from: a, to: b },
    { from: b, to: c },
  ]);
});

test("failovers on a network that the lab has slowed are planned", () => {
  const slowed = fault("link", { from: a, to: "coordinator", delayMs: 4000 });
  const { result } = watchOf([1000, "coordinator", slowed], ...twoTimeouts).act(20_000, plan);
  expect(result.primaryChanges?.unplanned ?? []).toEqual([]);
});

const elected = (atMs: number, site: string, epoch: number): readonly Line[] => [
  [atMs, site, role("primary", epoch)],
  [atMs, "coordinator", view(site, epoch)],
];
const injected = (atMs: number, verb: string, site: string): Line => [
  atMs,
  "coordinator",
  fault(verb, { site }),
];

function unplannedAfterCrash(site: string, ...lines: readonly Line[]) {
  const steps = [{ do: "crash", sites: [site as SiteId], fromMs: 1000, toMs: 1000 }];
  const crashPlan = { ...plan, steps, watched: { fromMs: 1000, toMs: 60_000 } };
  return watchOf(injected(1000, "crash", site), ...lines).act(60_000, crashPlan).result.primaryChanges
    ?.unplanned;
}

test("where the sites decide, a failover long after the act's own is unplanned", () => {
  expect(unplannedAfterCrash(a, ...elected(3000, b, 2), ...elected(15_000, c, 3))).toMatchObject([
    { from: b, to: c },
  ]);
});

test("a restarted primary that preempts its successor after a long timeout is planned", () => {
  const lines = [...elected(11_000, b, 2), injected(30_000, "restart", a), ...elected(40_000, a, 3)];
  expect(unplannedAfterCrash(a, ...lines)).toEqual([]);
});

test("an election that waited for crashed followers is planned", () => {
  const leaderless = [injected(1000, "crash", c), [3000, "coordinator", view(null, 1)]] as const;
  expect(
    unplannedAfterCrash(b, ...leaderless, injected(20_000, "restart", b), ...elected(30_000, b, 2)),
  ).toEqual([]);
});
