import { must } from "../../lib/kernel/assert";
import { createHeap } from "../../lib/kernel/heap";
import { type Plan, planOf } from "../../lib/simulator/scenario/plan";
import { runPlan, simulate } from "../../lib/simulator/sim/run";
import { guaranteeRows } from "../swarm/guarantees";
import { swarmScenario } from "../swarm/swarm";
import { cpuMs, emit, ratio, round } from "./results";

const seeds = 300;
/** JIT warm-up is excluded, because real runs of 10,000 seeds last minutes. */
const warmMs = 5_000;
const watch = { detail: "outline", checks: [] } as const;
const modes = ["single", "async", "consensus", "quorum R+W>N", "active-active lww"].map((name) =>
  must(
    guaranteeRows.find((row) => row.name === name),
    `a row called ${name}`,
  ),
);

/** Seeds per second in each mode, including reports, and events per second against a bare event loop. */
export async function benchSim(): Promise<void> {
  for (const row of modes) {
    const plans = Array.from({ length: seeds }, (_, seed) => {
      const plan = planOf(swarmScenario(row.swarm, seed));
      if (!plan.ok) throw new Error(plan.error.expected);
      return plan.value;
    });
    warm(plans);
    const reportedMs = cpuMs(() => {
      for (const plan of plans) runPlan(plan, watch);
    });
    let events = 0;
    let pending = 1;
    const ms = cpuMs(() => {
      for (const plan of plans) {
        const stats = simulate(plan, watch).world.schedule.count();
        events += stats.events;
        pending = Math.max(pending, stats.peakPending);
      }
    });
    const perSecond = Math.round((events / ms) * 1000);
    bareLoop(events, pending);
    const bare = Math.round((events / cpuMs(() => bareLoop(events, pending))) * 1000);
    const line = { bench: "sim", n: seeds, notes: `${row.name}; one core, warm, trace off, without checks` };
    emit({ ...line, metric: "seeds per second", value: round((seeds / reportedMs) * 1000), unit: "1/s" });
    emit({
      ...line,
      metric: "events per second",
      value: perSecond,
      unit: "1/s",
      baseline: bare,
      ratio: ratio(perSecond, bare),
    });
  }
}

function warm(plans: readonly Plan[]): void {
  const endAt = performance.now() + warmMs;
  for (let i = 0; performance.now() < endAt; i += 1)
    runPlan(must(plans[i % plans.length], "some plans"), watch);
}

/** Baseline: the same binary heap at its peak size, with events that only schedule the next one. */
function bareLoop(events: number, pending: number): void {
  const heap = createHeap<{ readonly at: number; readonly order: number; readonly run: () => void }>(
    (a, b) => a.at < b.at || (a.at === b.at && a.order < b.order),
  );
  let now = 0;
  let order = 0;
  const scheduleNext = () => {
    order += 1;
    heap.push({ at: now + ((order * 7919) % 1009), order, run: scheduleNext });
  };
  for (let i = 0; i < pending; i += 1) scheduleNext();
  for (let i = 0; i < events; i += 1) {
    const next = heap.pop();
    if (next === undefined) return;
    now = next.at;
    next.run();
  }
}
