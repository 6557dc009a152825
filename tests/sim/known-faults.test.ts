/** Seeds that show faults not yet fixed. Each test fails once its fault is: then move it to `regressions.test.ts`. */

import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { guaranteeRows } from "@/lib/verify/guarantees";
import { verifySeed } from "@/lib/verify/soak";
import { expectLiveMatchesReport } from "./judge-live";

function play(row: string, seed: number) {
  const { swarm, holds } = must(
    guaranteeRows.find(({ name }) => name === row),
    row,
  );
  return verifySeed(swarm, seed, holds);
}

test.fails("a key's owners keep running when a partitioned non-owner returns with its siblings", () => {
  expect(play("quorum siblings", 895240676).violations).toEqual([]);
});

test.fails.each([
  ["active-active bounded", 895240658],
  ["active-active crdt, a core healed", 895240652],
])("the live count of lost writes equals the report's (%s, seed %i)", (row, seed) => {
  expectLiveMatchesReport(play(row, seed).run, seed);
});
