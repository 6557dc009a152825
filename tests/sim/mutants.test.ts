import { describe, expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import type { Property } from "../../lib/simulator/verify/invariants";
import { gateSeeds } from "../support/seeds";
import { guaranteeRows } from "../swarm/guarantees";
import type { GuaranteeRow } from "../swarm/row";
import { verifySeed, violableSwarm } from "../swarm/verify";
import { activeActiveMutants } from "./mutants/active-active";
import { consensusMutants } from "./mutants/consensus";
import type { Mutant } from "./mutants/plant";
import { primaryReplicaMutants } from "./mutants/primary-replica";
import { quorumMutants } from "./mutants/quorum";

const mutants = [...primaryReplicaMutants, ...consensusMutants, ...quorumMutants, ...activeActiveMutants];

function rowOf({ row }: Mutant): GuaranteeRow {
  return must(
    guaranteeRows.find(({ name }) => name === row),
    `a row named ${row}`,
  );
}

/** The row's guarantees plus the mutant's target, which may belong to another row of the same mode. */
function guaranteesOf(mutant: Mutant): readonly Property[] {
  return [...new Set([...rowOf(mutant).holds, mutant.breaks])];
}

/** The properties violated in one seed, with or without the bug. */
function violatedProperties(mutant: Mutant, seed: number, isPlanted: boolean): readonly Property[] {
  const row = rowOf(mutant);
  const swarm = violableSwarm(row, mutant);
  const judged = verifySeed(
    swarm,
    seed,
    guaranteesOf(mutant),
    isPlanted ? { machines: mutant.machines } : {},
  );
  return judged.violations.map(({ property }) => property);
}

describe.each(mutants)("[$rule] $row: $bug", (mutant: Mutant) => {
  test("is caught by the gate's seeds", () => {
    const { breaks, drags = [] } = mutant;
    const seed = must(
      gateSeeds(rowOf(mutant)).find((each) => violatedProperties(mutant, each, true).includes(breaks)),
      `one of the gate's seeds violates ${breaks}`,
    );
    const violated = violatedProperties(mutant, seed, true);
    // A runtime invariant may also stop the faulty site.
    const allowed: readonly Property[] = [breaks, "rules", ...drags];
    expect(violated.filter((each) => !allowed.includes(each))).toEqual([]);
    // Where a mutant narrows the swarm's faults, this is the gate's run of that scenario on the real code.
    expect(violatedProperties(mutant, seed, false)).toEqual([]);
  });
});

test("every guarantee has a mutant that violates it", () => {
  const all = new Set(guaranteeRows.flatMap(({ holds }) => holds));
  const planted = new Set(mutants.map(({ breaks }) => breaks));
  expect([...all].filter((property) => !planted.has(property))).toEqual([]);
});
