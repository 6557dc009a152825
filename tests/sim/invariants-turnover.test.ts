import { describe, expect, test } from "vitest";
import { verifySeed } from "@/lib/simulator/verify/soak";
import { turnoverRows } from "@/lib/simulator/verify/turnover-rows";
import { swarmSeeds } from "../support/seeds";

describe.each(turnoverRows)("$name", (row) => {
  test.each(swarmSeeds(row))("its guarantees hold with seed %i", (seed) => {
    expect(verifySeed(row.swarm, seed, row.holds).violations).toEqual([]);
  });
});
