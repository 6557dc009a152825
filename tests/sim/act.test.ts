import { expect, test } from "vitest";
import { measuresOf } from "../../lib/analysis/results/measures";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import type { TraceEvent } from "../../lib/protocol/trace";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";

const north = ["london", "helsinki", "montreal", "beijing"];
const south = ["lima", "lagos", "nairobi"];
const sites = [...north, ...south];

/** Simulates a class voting at staggered intervals for 16 s and returns the act's results. */
function play(
  cluster: object,
  timeline: readonly object[],
  at: "site" | "route",
  network: object = { delayMs: 2, jitterMs: 1 },
  lateMs = 0,
) {
  const traffic = sites.map((site, i) => ({
    session: `${site}.1`,
    site: at === "site" ? site : "route",
    keys: ["votes"],
    everyMs: 830 + 41 * i,
    fromMs: 100 + 97 * i,
    toMs: south.includes(site) ? 16_000 : 15_000,
    mix: { increment: 5, get: 1 },
  }));
  const plan = planOf({
    name: "act",
    durationMs: 20_000,
    settleMs: 15_000,
    sites,
    cluster,
    network,
    traffic,
    timeline,
  });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  const { events, report } = runPlan(plan.value);
  const watch = createPodWatch(plan.value.sites);
  const comesAt = ({ kind, atMs }: TraceEvent) => (kind === "fault" ? atMs : atMs + lateMs);
  for (const event of events.toSorted((a, b) => comesAt(a) - comesAt(b))) watch.add(event);
  const { result } = watch.act(report.virtualMs);
  return { result, measures: measuresOf(result), report };
}

const sum = (counts: readonly { readonly count: number }[]) =>
  counts.reduce((all, { count }) => all + count, 0);

test("reports losses, cause and failover phases when a partitioned primary crashes", () => {
  const { result, measures, report } = play(
    { preset: "postgres-async" },
    [
      { atMs: 5000, do: "partition", groups: [["london"]] },
      { atMs: 9000, do: "crash", site: "london" },
      { atMs: 17_000, do: "heal" },
      { atMs: 17_000, do: "restart", site: "london" },
    ],
    "route",
  );
  expect(result.writes.lost).toBe(report.metrics.lostWrites);
  expect(result.writes.lost).toBeGreaterThan(20);
  expect(result.writes.lostBy.map(({ site }) => site).sort()).toEqual([...sites].sort());
  expect(sum(result.writes.lostBy)).toBe(result.writes.lost);
  expect(result.writes.cause).toBe("London had not replicated them yet");
  const { noticedMs = 0, decidedMs = 0, savedMs = 0 } = result.outage?.phases ?? {};
  expect(noticedMs + decidedMs + savedMs).toBeCloseTo(result.outage?.downMs ?? Number.NaN);
  expect(result.outage?.downMs).toBeGreaterThan(2000);
  expect(result.outage?.downMs).toBeLessThan(4000);
  expect(measures).toMatchObject({ failovers: 1, downMs: result.outage?.downMs });
  expect(measures.lostShare).toBeCloseTo(result.writes.lost / result.writes.saved);
});

const split = [
  { atMs: 6000, do: "partition", groups: [north, south] },
  { atMs: 17_000, do: "heal" },
];

test("compares three merge rules: last-write-wins keeps the side that voted last", () => {
  const { result, measures, report } = play({ mode: "active-active", merge: "lww" }, split, "site");
  const { merge: { votes: merges = null } = {} } = result;
  expect(result.writes.lost).toBe(report.metrics.lostWrites);
  expect(result.writes.cause).toBe("South wrote later, so last-write-wins kept South’s writes");
  expect(merges?.bySide).toMatchObject([{ name: "North", kept: 0 }, { name: "South" }]);
  const [ofNorth = 0, ofSouth = 0] = merges?.siblings ?? [];
  expect(merges?.crdt).toBe(ofNorth + ofSouth);
  expect(merges?.cast).toBe(ofNorth + ofSouth);
  expect(result.outage).toBeUndefined();
  expect(measures).toMatchObject({ lostBySide: 2, sidesThatSaved: 2, refusedShare: 0 });
});

test("replaying a CRDT run under last-write-wins matches a real last-write-wins run", () => {
  const counted = play({ mode: "active-active", merge: "crdt" }, split, "site").result;
  const overwritten = play({ mode: "active-active", merge: "lww" }, split, "site").result;
  expect(counted).toMatchObject({ writes: { lost: 0, cause: null } });
  expect(counted.merge?.votes).toEqual(overwritten.merge?.votes);
});

test("under consensus only the majority side accepts writes", () => {
  const { measures, result } = play({ preset: "etcd-raft" }, split, "site");
  expect([result.writes.lost, result.merge, result.crash]).toEqual([0, undefined, undefined]);
  expect(result.partition?.sides).toMatchObject([
    { name: "North", canSave: true },
    { name: "South", canSave: false },
  ]);
  expect(measures).toMatchObject({ sidesThatSaved: 1, lostBySide: 0 });
  expect(measures.refusedShare).toBeGreaterThan(0.1);
});

test("lists crashed and paused sites after they recover", () => {
  const { result } = play(
    { preset: "etcd-raft" },
    [
      { atMs: 5000, do: "crash", site: "lima" },
      { atMs: 6000, do: "pause", site: "lagos", forMs: 4000 },
      { atMs: 12_000, do: "restart", site: "lima" },
    ],
    "site",
  );
  expect([result.crash, result.partition]).toEqual([{ sites: ["lima", "lagos"] }, undefined]);
});

test("reports a newer vote that lost to a fast clock", () => {
  const { result } = play(
    { mode: "active-active", merge: "lww" },
    [{ atMs: 5000, do: "clock", site: "lima", skewMs: 3000 }],
    "site",
  );
  const { site, aheadMs, beat } = result.fastClock ?? {};
  expect([site, aheadMs]).toEqual(["lima", 3000]);
  expect(beat?.site).not.toBe("lima");
  const laterMs = (beat?.atMs ?? 0) - (beat?.byMs ?? 0);
  expect(laterMs).toBeGreaterThan(0);
  expect(laterMs).toBeLessThan(3100);
});

test("attributes losses to a clock that jumped back rather than to concurrency", () => {
  const lww = { mode: "active-active", merge: "lww" };
  const { result } = play(lww, [{ atMs: 5000, do: "clock", site: "lima", jumpMs: -5000 }], "site");
  expect(result.writes.lostBy[0]?.site).toBe("lima");
  expect(result.writes.cause).toBe(
    "Lima had a slow clock, so last-write-wins kept older writes over newer ones",
  );
});

test("reports both causes when concurrency loses more writes than a slow clock", () => {
  const back = [{ atMs: 5000, do: "clock", site: "lima", jumpMs: -5000 }];
  const { result } = play({ mode: "active-active", merge: "lww" }, back, "site", { delayMs: 200 });
  const [, cost] =
    /^Lima had a slow clock, which lost (\d+)\. The rest were concurrent/.exec(result.writes.cause ?? "") ??
    [];
  expect(Number(cost)).toBeGreaterThan(0);
  expect(Number(cost)).toBeLessThanOrEqual(
    result.writes.lostBy.find(({ site }) => site === "lima")?.count ?? 0,
  );
});

test("reports a write whose hybrid logical clock advanced past its wall clock", () => {
  const { result } = play(
    { mode: "active-active", merge: "lww-hlc" },
    [{ atMs: 5000, do: "clock", site: "lima", skewMs: 3000 }],
    "site",
  );
  const { beat, learned } = result.fastClock ?? {};
  expect(beat).toBeNull();
  expect(learned?.site).not.toBe("lima");
  const toComeMs = (learned?.seenMs ?? 0) - (learned?.atMs ?? 0);
  expect(toComeMs).toBeGreaterThan(0);
  expect(toComeMs).toBeLessThan(3100);
});

test("attributes fault-free last-write-wins losses over geographic delays to concurrency", () => {
  const lww = { mode: "active-active", merge: "lww" };
  const { result, report } = play(lww, [], "site", { delayMs: "geographic" });
  expect(result.writes.lost).toBeGreaterThan(5);
  expect(result.writes.lost).toBe(report.metrics.lostWrites);
  expect(result.writes.cause).toBe(
    "Sites wrote concurrently, and last-write-wins kept only one write each time",
  );
});

test("a minority leader acknowledges nothing in a 2 s partition, even with a late trace", () => {
  const timeline = [
    { atMs: 6000, do: "partition", groups: [["london", "lima"]] },
    { atMs: 8000, do: "heal" },
  ];
  for (const lateMs of [0, 900]) {
    const { measures } = play({ preset: "etcd-raft" }, timeline, "route", undefined, lateMs);
    expect(measures.sidesThatSaved, `traces ${lateMs} ms late`).toBe(0);
  }
});
