import { describe, expect, test } from "vitest";
import type { ClusterMode } from "../../lib/protocol/cluster";
import { resolveCluster } from "../../lib/scenario/cluster";
import { guaranteeRows } from "../../lib/verify/guarantees";
import type { GuaranteeRow, Violable, Violation } from "../../lib/verify/invariants";
import { verifySeed, violableSwarm } from "../../lib/verify/soak";
import { expectLiveMatchesReport } from "./judge-live";

/** `npm test` runs only the first few seeds, and skips the search for expected violations. */
const seedLimit = process.env.FAULTLINE_SEEDS === undefined ? null : Number(process.env.FAULTLINE_SEEDS);

/** Tests the guarantee rows of the given modes. Called from several files, to run in parallel. */
export function testGuarantees(...modes: readonly ClusterMode[]): void {
  const rows = guaranteeRows.filter((row) => modes.includes(modeOf(row)));
  describe.each(rows)("$name", (row: GuaranteeRow) => {
    const seeds = seedLimit ?? row.seeds;
    test(`its guarantees hold in ${seeds} seeds`, () => {
      const broken: (Violation & { readonly seed: number })[] = [];
      for (let seed = 1; seed <= seeds; seed += 1) {
        const { violations, run } = verifySeed(row.swarm, seed, row.holds);
        expectLiveMatchesReport(run, seed);
        for (const violation of violations) broken.push({ seed, ...violation });
      }
      expect(broken).toEqual([]);
    });

    test.each(seedLimit === null ? row.violable : [])(
      "a swarm finds a violation of $property",
      (violable: Violable) => {
        const swarm = violableSwarm(row, violable);
        const isFound = (seed: number) => {
          const { violations, run } = verifySeed(swarm, seed, [violable.property]);
          expectLiveMatchesReport(run, seed);
          return violations.length > 0;
        };
        const found = Array.from({ length: violable.within }, (_, i) => i + 1).find(isFound);
        expect(found, `no seed up to ${violable.within} shows it`).toBeDefined();
      },
    );
  });
}

function modeOf({ name, swarm }: GuaranteeRow): ClusterMode {
  const cluster = resolveCluster(swarm.cluster);
  if (!cluster.ok) throw new Error(`${name}: ${cluster.error.expected}`);
  return cluster.value.mode;
}
