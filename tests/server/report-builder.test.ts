import { expect, test } from "vitest";
import { inCausalOrder } from "@/lib/analysis/history/causal-order";
import { replayOf } from "@/lib/analysis/history/writes/replay";
import { reportOf } from "@/lib/analysis/results/report";
import { must } from "@/lib/kernel/assert";
import { findBundledScenario } from "@/lib/simulator/scenario/bundled/all";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";
import { createReportBuilder } from "@/server/report/judge";

test.each(["write-that-vanished", "a6-lww-lost-update"])(
  "the report of %s does not depend on the clocks that the builder drops",
  (name) => {
    const plan = planOf(must(findBundledScenario(name), name).scenario);
    if (!plan.ok) throw new Error(plan.error.expected);
    const run = runPlan(plan.value, { checks: [] });
    const { scenario, seed, config, virtualMs } = run.report;
    const known = { scenario, seed, config, virtualMs, sites: [], authority: null };
    const builder = createReportBuilder();
    builder.read(run.events.map((event) => `${JSON.stringify(event)}\n`).join(""));
    const built = JSON.parse(builder.report({ ...known, tracedUntilMs: virtualMs, extraFields: {} }));

    const events = inCausalOrder(run.events);
    const whole = reportOf({ ...known, events, digest: built.digest, isProvisional: true });
    expect(whole.ops).not.toEqual([]);
    expect(built).toEqual({ ...whole, ...replayOf(events, config), expect: [] });
  },
);
