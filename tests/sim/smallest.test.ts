import { describe, expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import { findBundledScenario } from "../../lib/simulator/scenario/bundled/all";
import { type Plan, planOf } from "../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import { type ExpectedViolation, expectedViolationsOf } from "../smallest/smallest";
import { guaranteeRows } from "../swarm/guarantees";
import { verifyScenario, violableSwarm } from "../swarm/verify";

const cells = guaranteeRows.flatMap(expectedViolationsOf);

function planned(scenario: ScenarioInput): Plan {
  const plan = planOf(scenario);
  if (!plan.ok) throw new Error(`${scenario.name}: ${plan.error.path}: ${plan.error.expected}`);
  return plan.value;
}

test("no two violable cells share a scenario", () => {
  expect(cells.map(({ id }) => id)).toEqual([...new Set(cells.map(({ id }) => id))]);
});

describe.each(cells)("$id", ({ id, row, violable }: ExpectedViolation) => {
  test("has a short bundled scenario that reproduces the violation on its row's cluster", () => {
    const { scenario } = must(findBundledScenario(id), `npm run sim:smallest -- ${id} has been bundled`);
    const { cluster } = violableSwarm(row, violable);
    expect(planned(scenario).cluster).toEqual(planned({ ...scenario, cluster }).cluster);
    expect(scenario.sites.length).toBeGreaterThanOrEqual(row.swarm.sites[0]);
    expect(scenario.timeline?.length).toBeLessThan(12);
    const { violations } = verifyScenario(scenario, [violable.property]);
    expect(violations.map(({ property }) => property)).toEqual([violable.property]);
  });
});
