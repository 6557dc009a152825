import { canonicalJson } from "../../kernel/json";
import type { Report } from "../../protocol/report";
import { planOf } from "../scenario/plan";
import type { ScenarioInput } from "../scenario/schema";
import { runPlan } from "../sim/run";
import type { Violation } from "./invariants";
import { passes } from "./shrink/passes";

/** Maximum simulations per shrink. */
const maxAttempts = 3000;

/** Runs a scenario and returns a failure signature, equal only for the same anomaly; null if it passes. */
export type Symptom = (scenario: ScenarioInput) => string | null;

/** The smallest scenario found and the number of simulations used. */
type ShrinkResult = { readonly scenario: ScenarioInput; readonly attempts: number };

/**
 * Minimises a failing scenario while preserving its symptom. Repeats the passes until they reach a fixed point or the
 * attempt limit. Returns null if the scenario does not fail.
 */
export function shrink(scenario: ScenarioInput, symptom: Symptom): ShrinkResult | null {
  const signature = symptom(scenario);
  if (signature === null) return null;
  let attempts = 0;
  const fails = (candidate: ScenarioInput): boolean => {
    if (attempts >= maxAttempts || !planOf(candidate).ok) return false;
    attempts += 1;
    return symptom(candidate) === signature;
  };
  let smallest = scenario;
  for (let before = ""; before !== JSON.stringify(smallest); ) {
    before = JSON.stringify(smallest);
    for (const pass of passes) smallest = pass(smallest, fails);
  }
  const timeline = [...((smallest.timeline ?? []) as { readonly atMs: number }[])].sort(
    (a, b) => a.atMs - b.atMs,
  );
  return { scenario: { ...smallest, timeline }, attempts };
}

/** Symptom: one of the scenario's own expectations fails. */
export function brokenExpectation(scenario: ScenarioInput): string | null {
  const plan = planOf(scenario);
  if (!plan.ok) return null;
  const checks = plan.value.expect.flatMap((each) => ("check" in each ? [each.check] : []));
  return failedExpectation(scenario, runPlan(plan.value, { detail: "outline", checks }).report);
}

/**
 * Normalises a violation message by masking site names, numbers and values. A smaller run reproduces a failure only
 * if its property and normalised message match.
 */
export function anomalyClass({ property, what }: Violation, { sites }: ScenarioInput): string {
  const names = sites.map((site) => (typeof site === "string" ? site : site.id).toLowerCase());
  const words = what
    .replace(/"[^"]*"/g, "#")
    .split(/\s+/)
    .map((word) => (/\d/.test(word) || names.some((name) => word.toLowerCase().includes(name)) ? "#" : word))
    .filter((word, i, all) => word !== "#" || all[i - 1] !== "#");
  return `${property}: ${words.join(" ")}`;
}

/** Signature of the first failed expectation, including the actual verdict for a check; null if all pass. */
function failedExpectation(scenario: ScenarioInput, { expect, checks }: Report): string | null {
  const failed = expect.find(({ ok }) => !ok);
  if (failed === undefined) return null;
  const { expectation, actual } = failed;
  const name = canonicalJson(expectation);
  if (!("check" in expectation)) return name;
  const found = checks.find(({ check }) => check === expectation.check);
  if (found === undefined || actual !== "violated") return `${name}: ${String(actual)}`;
  return `${name}: ${anomalyClass({ property: found.check, what: found.text }, scenario)}`;
}
