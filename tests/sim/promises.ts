import { describe, expect, test } from "vitest";
import type { ClusterMode } from "../../lib/protocol/cluster";
import { resolveCluster } from "../../lib/scenario/cluster";
import type { PromiseRow, Violable, Violation } from "../../lib/tools/invariants";
import { promiseRows } from "../../lib/tools/promises";
import { judgeSeed, violableSwarm } from "../../lib/tools/soak";
import { expectToldLive } from "./judge-live";

/** `npm test` runs only the first few seeds, and skips the search for expected violations. */
const few = process.env.FAULTLINE_SEEDS === undefined ? null : Number(process.env.FAULTLINE_SEEDS);

/** Tests the guarantee rows of the given modes. Called from several files, to run in parallel. */
export function testPromises(...modes: readonly ClusterMode[]): void {
  const rows = promiseRows.filter((row) => modes.includes(modeOf(row)));
  describe.each(rows)("$name", (row: PromiseRow) => {
    const seeds = few ?? row.seeds;
    test(`its guarantees hold in ${seeds} seeds`, () => {
      const broken: (Violation & { readonly seed: number })[] = [];
      for (let seed = 1; seed <= seeds; seed += 1) {
        const { violations, run } = judgeSeed(row.swarm, seed, row.holds);
        expectToldLive(run, seed);
        for (const violation of violations) broken.push({ seed, ...violation });
      }
      expect(broken).toEqual([]);
    });

    test.each(few === null ? row.violable : [])(
      "a swarm finds a violation of $property",
      (violable: Violable) => {
        const swarm = violableSwarm(row, violable);
        const isFound = (seed: number) => {
          const { violations, run } = judgeSeed(swarm, seed, [violable.property]);
          expectToldLive(run, seed);
          return violations.length > 0;
        };
        const found = Array.from({ length: violable.within }, (_, i) => i + 1).find(isFound);
        expect(found, `no seed up to ${violable.within} shows it`).toBeDefined();
      },
    );
  });
}

function modeOf({ name, swarm }: PromiseRow): ClusterMode {
  const cluster = resolveCluster(swarm.cluster);
  if (!cluster.ok) throw new Error(`${name}: ${cluster.error.expected}`);
  return cluster.value.mode;
}
