import { expect, test } from "vitest";
import { createSpaceTime } from "../../lib/analysis/diagrams/space-time/space-time";
import { inCausalOrder } from "../../lib/analysis/history/causal-order";
import { historyOf } from "../../lib/analysis/history/cluster/history";
import { cities } from "../../lib/cluster/presets/cities";
import { must } from "../../lib/kernel/assert";
import { readRecording } from "../../lib/simulator/formats/histories/read-histories";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";
import { guaranteeRows } from "../swarm/guarantees";
import { verifySeed } from "../swarm/verify";
import { expectSummariesLoseNothing, verdictsOf } from "./run-checks";
import { upload } from "./trace-upload";

// `guarantees.ts` checks the summaries of every kind of cluster.
test("summaries lose nothing when a site's clock jumps (rds-multi-az-cluster, seed 10)", async () => {
  const { swarm } = must(
    guaranteeRows.find(({ name }) => name === "rds-multi-az-cluster"),
    "the row",
  );
  await expectSummariesLoseNothing(verifySeed(swarm, 10, []).run);
});

/** Forty votes a second through a partition, however many sites share them. */
async function hallOf(size: number, cluster: object) {
  const sites = cities.slice(0, size).map(({ id }) => id);
  const plan = planOf({
    name: "hall",
    seed: 1,
    durationMs: 5_000,
    settleMs: 3_000,
    sites,
    cluster,
    network: { delayMs: 20, jitterMs: 15 },
    traffic: sites.map((site, i) => ({
      session: `${site}.1`,
      site,
      everyMs: 25 * size,
      fromMs: 25 * i,
      mix: { increment: 1 },
      keys: ["votes"],
    })),
    timeline: [
      { atMs: 3_000, do: "partition", groups: [sites.slice(-2)] },
      { atMs: 4_000, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { events, report } = runPlan(plan.value, { detail: "outline", checks: [] });
  return { sites, report, ...(await upload(events)) };
}

const lww = { mode: "active-active", merge: "lww" };

test.each([lww, { preset: "postgres-async" }, { mode: "consensus" }])(
  "24 sites store a few lines per write, not one each: %o",
  async (cluster) => {
    const { recorded, stored } = await hallOf(24, cluster);
    const count = (lines: readonly { kind: string }[], of: string) =>
      lines.filter(({ kind }) => kind === of).length;
    const writes = count(recorded, "append");
    expect(count(recorded, "apply")).toBeGreaterThan(20 * writes);
    expect(count(stored, "apply") + count(stored, "applied")).toBeLessThan(4 * writes);
  },
);

test("a summarised trace opens, counts the same losses and draws the write that overwrote one", async () => {
  const { sites, report, stored } = await hallOf(14, lww);
  const header = {
    v: "faultline-trace/1",
    lab: null,
    pod: "pod-1",
    seed: 1,
    config: report.config,
    sites,
    startedAt: "",
  };
  const read = readRecording([header, ...stored]);
  if (!read.ok) throw new Error(read.error);
  const events = inCausalOrder(read.value.events);
  const { losses } = verdictsOf(sites, events);
  expect(losses.length).toBe(report.metrics.lostWrites);

  const diagram = createSpaceTime(cities.slice(0, sites.length), historyOf(events));
  for (const event of events) diagram.add(event);
  const { op } = must(losses[0], "a lost vote");
  const { strokes, lifecycles } = diagram.slice({ fromMs: 0, toMs: 8_000, ops: [op], areLost: true });
  const gone = must(lifecycles[0]?.gone, "the event that overwrote it");
  expect(lifecycles[0]?.copies).toBe(sites.length - 1);
  expect(strokes.filter(({ weight }) => weight === "own")).toMatchObject([
    { to: gone.node, arrival: { atMs: gone.atMs } },
  ]);
});
