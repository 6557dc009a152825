import { expect, test } from "vitest";
import { createJudge } from "../../lib/analysis/history/writes/judge";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import type { ReportOp } from "../../lib/protocol/report";
import { planOf } from "../../lib/simulator/scenario/plan";
import type { Machines } from "../../lib/simulator/sim/pod";
import { type Run, runPlan } from "../../lib/simulator/sim/run";
import { mutateMessages } from "./mutants/plant";

const sites = ["mumbai", "pune", "delhi", "frankfurt", "lima", "tokyo"];
const sides = [sites.slice(0, 3), sites.slice(3)];
const seeds = [1, 2, 3, 4];
const threeCopies: ClusterPatch = { mode: "quorum", quorum: { n: 3, r: 2, w: 2 } };

/** Six students share three keys. Every `everyMs` the next `atOnce` of them write to the same one. */
function classOf(
  cluster: ClusterPatch,
  seed: number,
  { atOnce = 1, everyMs = 250, isCut = false, skewMs = 0 },
  machines?: Machines,
): Run {
  const turns = Array.from({ length: 30 }, (_, turn) => ({ turn, atMs: 1000 + turn * everyMs }));
  const plan = planOf({
    name: "shared keys",
    seed,
    durationMs: 14_000,
    sites,
    cluster,
    timeline: [
      ...(skewMs === 0 ? [] : [{ atMs: 0, do: "clock", site: "lima", skewMs }]),
      ...(isCut ? [{ atMs: 2000, do: "partition", groups: sides }] : []),
      ...turns.flatMap(({ turn, atMs }) =>
        Array.from({ length: atOnce }, (_, i) => {
          // The extra step every fourth turn keeps the writers from cycling in step with the keys.
          const firstWriter = seed + turn * 5 + Math.floor(turn / 4);
          const site = sites[(firstWriter + i) % sites.length] ?? "";
          const op = { f: "put", key: `k${turn % 3}`, value: `${turn}.${i}` };
          return { atMs, do: "op", session: site, site, op };
        }),
      ),
      ...(isCut ? [{ atMs: 10_000, do: "heal" }] : []),
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const run = runPlan(plan.value, { checks: [], ...(machines !== undefined && { machines }) });
  expect(run.report.ledger.unaccounted).toBe(0);
  return run;
}

const conflictsIn = ({ report }: Run) => report.metrics.silentConflicts;

test.each(seeds)("sequential writes never conflict, wherever the replicas are (seed %i)", (seed) => {
  const run = classOf(threeCopies, seed, {});
  expect(run.report.ledger).toMatchObject({ ackedWrites: 30, silentlyLost: 0, erased: 0 });
  expect(conflictsIn(run)).toBe(0);
});

test.each(seeds)("one of two concurrent writes is silently overwritten (seed %i)", (seed) => {
  const run = classOf(threeCopies, seed, { atOnce: 2 });
  expect(run.report.ledger.ackedWrites).toBe(60);
  expect(conflictsIn(run)).toBe(30);
});

test.each(seeds)(
  "E166: with geographic delays, every silently overwritten write overlapped another (seed %i)",
  (seed) => {
    const traffic = sites.map((site, i) => ({
      session: `${site}.1`,
      site,
      keys: ["a", "b", "c"],
      mix: { put: 1 },
      everyMs: 900 + 37 * i,
      fromMs: 1000 + 97 * i,
    }));
    const network = { delayMs: "geographic" };
    const plan = planOf({
      name: "own pace",
      seed,
      durationMs: 20_000,
      sites,
      cluster: threeCopies,
      network,
      traffic,
    });
    if (!plan.ok) throw new Error(plan.error.expected);
    const { events, report } = runPlan(plan.value, { checks: [] });
    const judge = createJudge();
    for (const event of events) judge.add(event);
    const gone = new Set(judge.lost().map(({ op }) => op));
    const lost = report.ops.filter(({ id }) => gone.has(id));
    expect(lost.length).toBe(report.metrics.silentConflicts);
    expect(lost.length).toBeGreaterThan(3);
    const isTogether = (a: ReportOp, b: ReportOp) =>
      a !== b && a.key === b.key && a.callMs <= (b.retMs ?? 0) && b.callMs <= (a.retMs ?? 0);
    expect(lost.filter((op) => !report.ops.some((other) => isTogether(op, other)))).toEqual([]);
  },
);

test("detects a sequential write lost because replicas backdate it", () => {
  const ages = mutateMessages("quorum-write", (message) => ({
    ...message,
    versions: message.versions.map((version) =>
      version.site === "lima" ? { ...version, stamp: version.stamp - 5000 } : version,
    ),
  }));
  const run = classOf(threeCopies, 1, {}, ages);
  const byLima = run.report.ops.filter(({ site }) => site === "lima");
  expect(conflictsIn(run)).toBeGreaterThan(0);
  expect(conflictsIn(run)).toBeLessThanOrEqual(byLima.length);
});

test("a later write that loses to a fast clock counts as a conflict", () => {
  const run = classOf(threeCopies, 1, { skewMs: 2000 });
  expect(conflictsIn(run)).toBeGreaterThan(0);
});

test.each(seeds)("fully replicated writes on both sides of a partition conflict (seed %i)", (seed) => {
  const everybody: ClusterPatch = { mode: "quorum", quorum: { n: 6, r: 1, w: 1 } };
  // For each key, the side that wrote last wins and the other loses its last write.
  expect(conflictsIn(classOf(everybody, seed, { isCut: true }))).toBe(3);
});

test("the conflict count does not depend on the order in which sites report", () => {
  const { events, report } = classOf(threeCopies, 2, { atOnce: 2 });
  for (const last of sites) {
    const judge = createJudge();
    for (const event of events) if (event.site !== last) judge.add(event);
    for (const event of events) if (event.site === last) judge.add(event);
    expect({ last, ...judge.counts() }).toMatchObject({
      last,
      silentConflicts: report.metrics.silentConflicts,
    });
  }
});

test("counts the earlier of two concurrent increments at one coordinator as lost", () => {
  const count = (atMs: number, session: string) =>
    ({ atMs, do: "op", session, site: "mumbai", op: { f: "increment", key: "votes", by: 1 } }) as const;
  const plan = planOf({
    name: "Both read one",
    durationMs: 8_000,
    sites: ["mumbai", "pune", "delhi"],
    cluster: { mode: "quorum", quorum: { n: 3, r: 2, w: 2 } },
    timeline: [count(1_000, "ann"), count(3_000, "ann"), count(3_001, "bob"), count(5_000, "ann")],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { report } = runPlan(plan.value);
  expect(report.final.mumbai?.keys).toEqual({ votes: 3 });
  expect(report.ledger).toMatchObject({ ackedWrites: 4, surviving: 3, silentlyLost: 1, unaccounted: 0 });
});
