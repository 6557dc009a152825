import type { Seeds } from "../../../lib/cli/command-line";
import type { ScenarioInput } from "../../../lib/simulator/scenario/schema";
import { isGroundTruth, type Property } from "../../../lib/simulator/verify/invariants";
import { shrink } from "../../../lib/simulator/verify/shrink";
import type { GuaranteeRow } from "../../swarm/row";
import { swarmScenario } from "../../swarm/swarm";
import { brokenProperty, expectationOf } from "../../swarm/symptoms";
import { verifySeed } from "../../swarm/verify";

/** A guarantee violated by one seed. The property is `assertion` if the run threw. */
export type SoakFailure = {
  readonly row: string;
  readonly seed: number;
  readonly property: Property | "assertion";
  readonly what: string;
  /** A minimal reproduction; null if none was requested or found. */
  readonly scenario: ScenarioInput | null;
  /** What `sim --invariants` has to check to reproduce it. */
  readonly invariants: readonly Property[];
};

/** Runs a range of seeds for one row and returns the violations, minimised if `shouldShrink` is set. */
export function soakBatch(
  row: GuaranteeRow,
  { from, to }: Seeds,
  shouldShrink: boolean,
): readonly SoakFailure[] {
  const failures: SoakFailure[] = [];
  for (let seed = from; seed <= to; seed += 1) {
    try {
      for (const [i, { property, what }] of verifySeed(row.swarm, seed, row.holds).violations.entries()) {
        // A seed's other violations mostly follow from its first, and shrinking is slow.
        const scenario = shouldShrink && i === 0 ? smallestOf(row, seed, property) : null;
        const invariants = [...new Set([property, ...row.holds.filter(isGroundTruth)])];
        failures.push({ row: row.name, seed, property, what, scenario, invariants });
      }
    } catch (thrown) {
      const what = thrown instanceof Error ? thrown.message : String(thrown);
      failures.push({ row: row.name, seed, property: "assertion", what, scenario: null, invariants: [] });
    }
  }
  return failures;
}

function smallestOf(row: GuaranteeRow, seed: number, property: Property): ScenarioInput | null {
  const shrunk = shrink(
    swarmScenario(row.swarm, seed),
    brokenProperty(property, row.holds.filter(isGroundTruth)),
  );
  if (shrunk === null) return null;
  return { ...shrunk.scenario, name: row.name, expect: expectationOf(property) };
}
