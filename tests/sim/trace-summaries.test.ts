import { expect, test } from "vitest";
import { readRecording } from "../../lib/formats/histories/read-histories";
import { inCausalOrder } from "../../lib/history/causal-order";
import { createPodWatch } from "../../lib/history/pod-watch";
import { createSpaceTime } from "../../lib/history/space-time/space-time";
import { createTraceExpander } from "../../lib/history/summaries/expand";
import { must } from "../../lib/kernel/assert";
import { canonicalJson } from "../../lib/kernel/json";
import { isOutsider } from "../../lib/protocol/ids";
import type { TraceEvent } from "../../lib/protocol/trace";
import { cities } from "../../lib/scenario/cities";
import { planOf } from "../../lib/scenario/plan";
import { runPlan } from "../../lib/sim/run";
import { guaranteeRows } from "../../lib/verify/guarantees";
import { verifySeed } from "../../lib/verify/soak";
import { upload } from "./trace-upload";

const seeds = Number(process.env.FAULTLINE_SEEDS ?? 2);
const nameOf = ({ site, e }: TraceEvent) => `${site} ${e}`;
/** A summary keeps the logical clocks of its first event only. */
const withoutClocks = (events: readonly TraceEvent[]) =>
  events.map(({ vc: _vc, hlc: _hlc, ...rest }) => canonicalJson(rest));
const withoutMessages = (events: readonly TraceEvent[]) => events.filter((event) => !("msg" in event));

function verdictsOf(events: readonly TraceEvent[]) {
  const watch = createPodWatch(cities);
  for (const event of events) watch.add(event);
  const nowMs = 1_000_000;
  const { mechanisms, evidence: _, ...act } = watch.act(nowMs);
  return { figures: watch.figures(), act, mechanisms: mechanisms(), losses: watch.losses(nowMs) };
}

test.each(guaranteeRows)(
  "summaries lose nothing, despite lost batches and a silent site: $name",
  async (row) => {
    for (let seed = 1; seed <= seeds; seed += 1) {
      const events = withoutMessages(verifySeed(row.swarm, seed, []).run.events);
      const silent = seed % 2 === 0 ? events.find(({ kind }) => kind === "append")?.site : undefined;
      const { recorded, received, stored } = await upload(events, { seed, lossPct: 10, silent });
      const originals = new Map(recorded.map((event) => [nameOf(event), event]));
      const full = received.map((event) => originals.get(nameOf(event)) ?? event);
      const reread = stored.flatMap(createTraceExpander());

      expect(received.filter(({ site }) => !isOutsider(site)).length, `seed ${seed}`).toBe(recorded.length);
      expect(withoutClocks(received), `seed ${seed}`).toEqual(withoutClocks(full));
      expect(withoutClocks(reread), `seed ${seed}`).toEqual(withoutClocks(full));
      expect(verdictsOf(reread), `seed ${seed}`).toEqual(verdictsOf(full));
    }
  },
);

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
  return { sites, report, ...(await upload(withoutMessages(events))) };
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
  const { losses } = verdictsOf(events);
  expect(losses.length).toBe(report.metrics.lostWrites);

  const diagram = createSpaceTime(cities.slice(0, sites.length));
  for (const event of events) diagram.add(event);
  const { op } = must(losses[0], "a lost vote");
  const { strokes, lifecycles } = diagram.slice({ fromMs: 0, toMs: 8_000, ops: [op], areLost: true });
  const gone = must(lifecycles[0]?.gone, "the event that overwrote it");
  expect(lifecycles[0]?.copies).toBe(sites.length - 1);
  expect(strokes.filter(({ weight }) => weight === "own")).toMatchObject([
    { to: gone.node, arrival: { atMs: gone.atMs } },
  ]);
});
