import { describe, expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import type { PromiseRow, Property } from "../../lib/tools/invariants";
import { promiseRows } from "../../lib/tools/promises";
import { judgeSeed, violableSwarm } from "../../lib/tools/soak";
import { consensusMutants } from "./mutants/consensus";
import { manyWriterMutants } from "./mutants/many-writers";
import { oneWriterMutants } from "./mutants/one-writer";
import type { Mutant } from "./mutants/plant";
import { quorumMutants } from "./mutants/quorum";

const mutants = [...oneWriterMutants, ...consensusMutants, ...quorumMutants, ...manyWriterMutants];

function rowOf({ row }: Mutant): PromiseRow {
  return must(
    promiseRows.find(({ name }) => name === row),
    `a row named ${row}`,
  );
}

/** The row's guarantees plus the mutant's target, which may belong to another row of the same mode. */
function promised(mutant: Mutant): readonly Property[] {
  return [...new Set([...rowOf(mutant).holds, mutant.breaks])];
}

/** The properties violated in one seed, with or without the bug. */
function broken(mutant: Mutant, seed: number, isPlanted: boolean): readonly Property[] {
  const row = rowOf(mutant);
  const swarm = violableSwarm(row, mutant);
  const judged = judgeSeed(swarm, seed, promised(mutant), isPlanted ? mutant.machines : undefined);
  return judged.violations.map(({ property }) => property);
}

describe.each(mutants)("[$rule] $row: $bug", (mutant: Mutant) => {
  test("is caught within the row's standard seeds", () => {
    const { breaks, drags = [] } = mutant;
    const { seeds } = rowOf(mutant);
    const found = Array.from({ length: seeds }, (_, i) => i + 1).find((seed) =>
      broken(mutant, seed, true).includes(breaks),
    );
    expect(found, `no seed up to ${seeds} shows it`).toBeDefined();
    const seed = must(found, "just found");
    // A runtime invariant may also stop the faulty site.
    const dragged: readonly Property[] = [breaks, "rules", ...drags];
    expect(broken(mutant, seed, true).filter((each) => !dragged.includes(each))).toEqual([]);
    expect(broken(mutant, seed, false)).toEqual([]);
  });
});

test("every guarantee has a mutant that violates it", () => {
  const all = new Set(promiseRows.flatMap(({ holds }) => holds));
  const planted = new Set(mutants.map(({ breaks }) => breaks));
  expect([...all].filter((property) => !planted.has(property))).toEqual([]);
});
