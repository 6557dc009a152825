import { expect, test } from "vitest";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { cities } from "../../lib/cluster/presets/cities";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";

const [cutMs, healMs, endMs] = [4_000, 12_000, 18_000];

const under = (merge: string) => ({ mode: "active-active", merge });

type Setup = {
  /** The interval in which all cities write, often enough to conflict. */
  readonly writing: readonly [number, number];
  readonly size?: number;
  readonly cluster?: object;
  readonly mix?: object;
  readonly faults?: readonly object[];
};

/** Runs a partition and returns the loss reasons shown to students and on the projector. */
function explainLosses({
  writing: [fromMs, toMs],
  size = 2,
  cluster = under("lww"),
  mix = { increment: 1 },
  faults = [],
}: Setup) {
  const room = cities.slice(0, size);
  const sites = room.map(({ id }) => id);
  const plan = planOf({
    name: "reasons",
    seed: 1,
    durationMs: endMs,
    sites,
    network: { delayMs: 80 },
    cluster,
    traffic: sites.map((site, i) => ({
      session: `${site}.1`,
      site,
      everyMs: 300,
      fromMs: fromMs + 30 * i,
      toMs,
      mix,
      keys: ["votes"],
    })),
    timeline: [
      ...faults,
      {
        atMs: cutMs,
        do: "partition",
        groups: [sites.slice(0, size / 2), [...sites.slice(size / 2), "coordinator"]],
      },
      { atMs: healMs, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const watch = createPodWatch(room);
  for (const event of runPlan(plan.value, { detail: "outline", checks: [] }).events) watch.add(event);
  const losses = watch.losses(endMs);
  const reasons = losses.map(({ why }) => why);
  return {
    losses,
    reasons,
    kinds: [...new Set(reasons.map(({ kind }) => kind))],
    ...watch.act(endMs).result,
  };
}

test("attributes the losing side's votes to the other side, not to its own later votes", () => {
  const {
    reasons,
    kinds,
    writes: { cause },
  } = explainLosses({ writing: [cutMs + 500, healMs - 500] });
  expect(reasons).toHaveLength(24);
  expect(kinds).toEqual(["other-side"]);
  expect(cause).toMatch(/wrote later/);
});

test.each([
  ["before", [1_000, cutMs - 500]],
  ["after", [healMs + 2_000, endMs - 2_000]],
] as const)("does not blame a partition for conflicts %s it", (_, writing) => {
  const {
    kinds,
    writes: { cause },
  } = explainLosses({ writing });
  expect(kinds).toEqual(["overwritten"]);
  expect(cause).toMatch(/concurrent/);
});

test("states the partition's share when most losses are chance conflicts", () => {
  const {
    reasons,
    writes: { cause },
  } = explainLosses({ writing: [0, cutMs + 1_000] });
  const across = reasons.filter(({ kind }) => kind === "other-side");
  expect(cause).toBe(`Frankfurt wrote later, which lost ${across.length}. The rest were concurrent writes`);
});

test("does not claim that a side wrote later when its clock is merely fast", () => {
  const faults = [{ atMs: 500, do: "clock", site: "mumbai", skewMs: 5_000 }];
  const { reasons } = explainLosses({ writing: [cutMs + 500, healMs - 500], faults });
  const older = reasons.filter((why) => "theirsMs" in why && why.theirsMs < why.mineMs - 10);
  expect(older.length).toBeGreaterThan(0);
  for (const why of older) expect(why).toMatchObject({ kind: "overwritten", by: "mumbai", aheadMs: 5_000 });
});

test.each([
  ["a CRDT", { put: 1 }, under("crdt")],
  ["a revision tree", { increment: 1 }, under("revision-tree")],
  ["the count of updates", { increment: 1 }, { preset: "couchbase-xdcr" }],
])("does not blame last-write-wins for writes that %s dropped in a partition", (_, mix, cluster) => {
  const {
    kinds,
    writes: { cause },
  } = explainLosses({ writing: [cutMs + 500, healMs - 500], cluster, mix });
  expect(kinds).toEqual(["rule"]);
  expect(cause).not.toMatch(/last-write-wins/);
});

test.each([
  ["increment", under("lww")],
  ["increment", { preset: "cassandra-one" }],
  ["put", { preset: "cassandra-one" }],
])("never attributes a lost %s to its own city's next write: %o", (f, cluster) => {
  const { losses } = explainLosses({ writing: [0, healMs], mix: { [f]: 1 }, cluster, size: 6 });
  expect(losses.length).toBeGreaterThan(10);
  expect(losses.filter(({ savedBy, why }) => "by" in why && (why.by ?? savedBy) === savedBy)).toEqual([]);
});

/** The primary and two more of six cities are partitioned from the coordinator beyond the failure timeout. */
const partitionedPrimary = {
  size: 6,
  cluster: { preset: "postgres-async", fencing: [] },
  writing: [cutMs, healMs],
} as const;

test("counts replicas that were rewound after the heal", () => {
  const {
    reasons,
    writes: { cause },
  } = explainLosses(partitionedPrimary);
  expect(reasons.at(0)).toMatchObject({ kind: "not-copied", leader: "mumbai", copies: 2 });
  expect(cause).toMatch(/^\w+ took over without them, so every copy was discarded$/);
});

test("does not blame a disk lost before the write was made", () => {
  const faults = [
    { atMs: 300, do: "crash", site: "mumbai", disk: "lost" },
    { atMs: 500, do: "restart", site: "mumbai" },
  ];
  expect(explainLosses({ ...partitionedPrimary, faults }).kinds).toEqual(["not-copied"]);
});

test("names a resumed city that incremented a stale total", () => {
  const faults = [
    { atMs: 200, do: "pause", site: "mumbai" },
    { atMs: 3_500, do: "resume", site: "mumbai" },
  ];
  const {
    writes: { cause },
  } = explainLosses({ writing: [0, 3_400], faults });
  expect(cause).toMatch(/^Mumbai wrote later without seeing them/);
});

test("blames a single server's lost disk, whichever site acknowledged the vote", () => {
  const faults = [
    { atMs: 13_000, do: "configure", cluster: { preset: "single" } },
    { atMs: 17_000, do: "crash", site: "mumbai", disk: "lost" },
  ];
  const { losses } = explainLosses({ writing: [1_000, 2_000], cluster: under("crdt"), faults });
  expect(new Set(losses.map(({ savedBy }) => savedBy)).size).toBe(2);
  for (const { why } of losses) expect(why).toMatchObject({ kind: "disk-lost", site: "mumbai" });
});
