import { canonicalJson } from "../../lib/kernel/json";
import {
  bundleMinimalScenario,
  type Demonstration,
  demonstrations,
  fastNetwork,
  type MinimalScenario,
} from "../../lib/simulator/scenario/bundled/smallest";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import type { Property } from "../../lib/simulator/verify/invariants";
import { anomalyClass, type Symptom, shrink } from "../../lib/simulator/verify/shrink";
import type { GuaranteeRow, Violable } from "../swarm/row";
import { swarmScenario } from "../swarm/swarm";
import { verifyScenario, verifySeed, violableSwarm } from "../swarm/verify";

/** Number of failing seeds to shrink; the smallest result is used. */
const seedsToShrink = 3;

/** An expected violation in the table of guarantees, with the id of its bundled scenario. */
export type ExpectedViolation = {
  readonly id: string;
  readonly row: GuaranteeRow;
  readonly violable: Violable;
};

/** A row's expected violations. Repeats of a property get a numeric suffix. */
export function expectedViolationsOf(row: GuaranteeRow): readonly ExpectedViolation[] {
  const kind = row.name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/-$/, "");
  return row.violable.map((violable, i) => {
    const before = row.violable.slice(0, i).filter(({ property }) => property === violable.property).length;
    const suffix = before === 0 ? "" : `-${before + 1}`;
    return { id: `${kind}-not-${violable.property}${suffix}`, row, violable };
  });
}

/** Null if no scenario expectation can demonstrate the property. */
function demonstrationOf(property: Property): Demonstration | null {
  return property in demonstrations ? (property as Demonstration) : null;
}

/** Finds and shrinks a counterexample; null if no seed within the limit produces one. */
export function findMinimalScenario(expected: ExpectedViolation): MinimalScenario | null {
  const { property, within } = expected.violable;
  const swarm = violableSwarm(expected.row, expected.violable);
  const symptom = symptomOf(expected);
  let best: MinimalScenario | null = null;
  let found = 0;
  for (let seed = 1; seed <= within && found < seedsToShrink; seed += 1) {
    if (verifySeed(swarm, seed, [property]).violations.length === 0) continue;
    const shrunk = shrink(swarmScenario(swarm, seed), symptom);
    if (shrunk === null) continue;
    found += 1;
    const next = toMinimalScenario(roundDuration(shrunk.scenario, symptom));
    if (best === null || sizeOf(next) < sizeOf(best)) best = next;
  }
  return best;
}

/** Symptom: the property is violated with at least the row's minimum sites, and the bundled expectation detects it. */
function symptomOf({ id, row, violable: { property } }: ExpectedViolation): Symptom {
  const what = demonstrationOf(property);
  return (scenario) => {
    if (what === null || scenario.sites.length < row.swarm.sites[0]) return null;
    const bundled = bundleMinimalScenario({
      id,
      of: row.name,
      shows: what,
      found: toMinimalScenario(scenario),
    }).scenario;
    const { run, violations } = verifyScenario(bundled, [property]);
    const [violation] = violations;
    if (violation === undefined || run.report.expect.some(({ ok }) => !ok)) return null;
    return anomalyClass(violation, scenario);
  };
}

/** Rounds the duration up if that preserves the symptom. */
function roundDuration(scenario: ScenarioInput, symptom: Symptom): ScenarioInput {
  const lengths = [1000, 100].map((step) => Math.ceil(scenario.durationMs / step) * step);
  const candidates = lengths.map((durationMs) => ({ ...scenario, durationMs }));
  return candidates.find((candidate) => symptom(candidate) === symptom(scenario)) ?? scenario;
}

function toMinimalScenario(scenario: ScenarioInput): MinimalScenario {
  const { seed = 1, cluster, sites, durationMs, network = fastNetwork, traffic, timeline } = scenario;
  const isFast = canonicalJson(network) === canonicalJson(fastNetwork);
  return {
    seed,
    cluster,
    sites,
    durationMs,
    ...(!isFast && { network }),
    ...(traffic !== undefined && traffic.length > 0 && { traffic }),
    ...(timeline !== undefined && timeline.length > 0 && { timeline }),
  };
}

function sizeOf(scenario: MinimalScenario): number {
  return JSON.stringify(scenario).length;
}
