import { expect, test } from "vitest";
import { checkNames as checks } from "../../lib/protocol/report";
import { planOf } from "../../lib/scenario/plan";
import { runPlan } from "../../lib/sim/run";
import { guaranteeRows } from "../../lib/verify/guarantees";
import { swarmScenario } from "../../lib/verify/swarm/swarm";
import { liveMetricsOf, reportMetricsOf } from "./live-metrics";

const seeds = [1, 2, 3, 4];

function planFor(row: (typeof guaranteeRows)[number], seed: number) {
  const plan = planOf(swarmScenario(row.swarm, seed));
  if (!plan.ok) throw new Error(plan.error.expected);
  return plan.value;
}

/** Deep-freezes a message so that any later mutation throws. */
function freeze(value: unknown): void {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return;
  Object.freeze(value);
  for (const member of Object.values(value)) freeze(member);
}

test.each(guaranteeRows)(
  "$name: results do not depend on message encoding, trace detail, earlier runs or live counting",
  (row) => {
    for (const seed of seeds) {
      const plan = planFor(row, seed);
      const { report, events, isSettled } = runPlan(plan, { checks });
      expect(liveMetricsOf(plan.sites, events)).toEqual(reportMetricsOf(report));
      // An outline trace omits events that reports do not need. Freezing also catches mutation of sent messages.
      const inspect = (_from: unknown, _to: unknown, message: unknown) => freeze(message);
      const outline = runPlan(plan, { detail: "outline", checks, inspect });
      const { messages, bytes } = report.metrics;
      const metrics = { ...outline.report.metrics, messages, bytes };
      expect({ ...outline.report, metrics, digest: report.digest }).toEqual(report);
      expect(outline.isSettled).toBe(isSettled);
      // A second full run in this process also detects state leaking between runs.
      expect(runPlan(plan, { frames: "encoded", checks: [] }).report.digest).toBe(report.digest);
    }
  },
);
