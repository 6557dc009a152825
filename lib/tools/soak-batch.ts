import type { ScenarioInput } from "../scenario/schema";
import type { Seeds } from "./command-line";
import type { PromiseRow, Property } from "./invariants";
import { brokenProperty, expectationOf, shrink } from "./shrink";
import { judgeSeed } from "./soak";
import { swarmScenario } from "./swarm/swarm";

/** A guarantee violated by one seed. The property is `assertion` if the run threw. */
export type Broken = {
  readonly row: string;
  readonly seed: number;
  readonly property: Property | "assertion";
  readonly what: string;
  /** A minimal reproduction; null if none was requested or found. */
  readonly scenario: ScenarioInput | null;
};

/** Runs a range of seeds for one row and returns the violations, minimised if `shrinks` is set. */
export function soakBatch(row: PromiseRow, { from, to }: Seeds, shrinks: boolean): readonly Broken[] {
  const broken: Broken[] = [];
  for (let seed = from; seed <= to; seed += 1) {
    try {
      for (const { property, what } of judgeSeed(row.swarm, seed, row.holds).violations) {
        const scenario = shrinks ? smallestOf(row, seed, property) : null;
        broken.push({ row: row.name, seed, property, what, scenario });
      }
    } catch (thrown) {
      const what = thrown instanceof Error ? thrown.message : String(thrown);
      broken.push({ row: row.name, seed, property: "assertion", what, scenario: null });
    }
  }
  return broken;
}

function smallestOf(row: PromiseRow, seed: number, property: Property): ScenarioInput | null {
  const shrunk = shrink(swarmScenario(row.swarm, seed), brokenProperty(property));
  if (shrunk === null) return null;
  return { ...shrunk.scenario, expect: expectationOf(property) };
}
