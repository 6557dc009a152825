import { expect, test } from "vitest";
import { createJudge } from "../../lib/history/writes/judge";
import { planOf } from "../../lib/scenario/plan";
import { runPlan } from "../../lib/sim/run";
import { machines, network } from "../../lib/tools/invariants";
import { switchScenario } from "./switches";

/** Everybody adds elements of his own to one set, so its last value says which saved writes are gone. */
function additions(seed: number) {
  const scenario = switchScenario(seed, [...network, ...machines], ({ name }) => name !== "couchdb");
  const traffic = (scenario.traffic ?? []).map((each) => ({
    ...{ ...each, everyMs: Math.max(400.013, each.everyMs) },
    ...{ mix: { add: 1 }, keys: ["k"] },
  }));
  const plan = planOf({ ...scenario, traffic, settleMs: 90_000 });
  if (!plan.ok) throw new Error(plan.error.expected);
  return runPlan(plan.value, { detail: "outline", checks: [] });
}

test.each([
  ["a second primary lacked what the seed has", 3],
  ["a write that never reached the seed had overwritten the seed's value elsewhere", 35],
  ["an element was only in a sibling that the next system had no place for", 69],
  ["an element was in such a sibling and in the one that went on", 1769],
])("after a change of system, lost is what the set lacks, though %s (chain %i)", (_, seed) => {
  const { report, events } = additions(seed);
  const left = Object.values(report.final).find(({ role }) => role === "primary")?.keys.k as unknown[];
  const gone = report.ops.filter(({ status, arg }) => status === "ok" && !left.includes(arg));
  const wall = createJudge();
  for (const event of events) wall.add(event);
  const named = wall.lost().map(({ op }) => op);
  expect(gone.length).toBeGreaterThan(0);
  expect(named.sort()).toEqual(gone.map(({ id }) => id).sort());
  expect(report.metrics.lostWrites).toBe(gone.length);
});
