import { describe, expect, test } from "vitest";
import { guaranteeRows } from "@/tests/swarm/guarantees";
import { swarmScenario } from "@/tests/swarm/swarm";
import { judgeScenario } from "../../../oracle/in-simulator";
import { seedCount, seedRange } from "../../../support/seeds";

describe.each(guaranteeRows)("$name", (row) => {
  // These follow the seeds of `tests/sim/guarantees.ts`, so that none is played twice.
  const ownSeeds = seedRange(3).map((seed) => seed + (seedCount ?? row.seeds));

  test.each(ownSeeds)("its guarantees hold with seed %i", (seed) => {
    const { violations, finding } = judgeScenario(swarmScenario(row.swarm, seed), row.holds);
    expect([...violations, ...finding.faults]).toEqual([]);
  });
});
