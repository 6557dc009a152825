import { describe, expect, test } from "vitest";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import type { ClusterMode } from "../../lib/protocol/cluster";
import { checkNames } from "../../lib/protocol/report";
import type { SimOptions } from "../../lib/simulator/sim/pod";
import { judgeScenario } from "../oracle/in-simulator";
import { firstSeed, isFullRun, swarmSeeds } from "../support/seeds";
import { guaranteeRows } from "../swarm/guarantees";
import type { GuaranteeRow, Violable } from "../swarm/row";
import { swarmScenario } from "../swarm/swarm";
import { violableSwarm } from "../swarm/verify";
import {
  expectCoherentIncidents,
  expectReplayMatchesData,
  expectSameInFullDetail,
  expectSummariesLoseNothing,
} from "./run-checks";

/** Deep-freezes a message so that any later mutation throws. */
function freeze(value: unknown): void {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return;
  Object.freeze(value);
  for (const member of Object.values(value)) freeze(member);
}

const isReplayable = ({ name, swarm }: GuaranteeRow) =>
  name.startsWith("active-active") && !name.endsWith("certify") && swarm.core === null;

/** Plays a seed once, and gives the run to every check. Cross-checks make a seed nine times dearer, so few get them. */
async function checkSeed(row: GuaranteeRow, seed: number): Promise<void> {
  const isCompared = seed - firstSeed < (isFullRun ? 4 : 1);
  const options: SimOptions = isCompared
    ? { checks: checkNames, inspect: (_from, _to, message) => freeze(message) }
    : {};
  const { plan, run, violations, finding } = judgeScenario(
    swarmScenario(row.swarm, seed),
    row.holds,
    options,
  );
  expect([...violations, ...finding.faults]).toEqual([]);
  expectCoherentIncidents(run);
  if (!isCompared) return;
  expectSameInFullDetail(plan, run);
  if (isReplayable(row)) expectReplayMatchesData(run);
  await expectSummariesLoseNothing(run);
}

/** Tests the guarantee rows of the given modes. Called from several files, to run in parallel. */
export function testGuarantees(...modes: readonly ClusterMode[]): void {
  const rows = guaranteeRows.filter((row) => modes.includes(modeOf(row)));
  describe.each(rows)("$name", (row: GuaranteeRow) => {
    test.each(swarmSeeds(row))(
      "its guarantees hold, and the oracle agrees with its counts, with seed %i",
      (seed) => checkSeed(row, seed),
    );

    test.each(row.violable)("a swarm finds a violation of $property", (violable: Violable) => {
      const swarm = violableSwarm(row, violable);
      const isFound = (seed: number) => {
        const { violations, finding } = judgeScenario(swarmScenario(swarm, seed), [violable.property]);
        expect(finding.faults, `seed ${seed}`).toEqual([]);
        return violations.length > 0;
      };
      const found = Array.from({ length: violable.within }, (_, i) => i + 1).find(isFound);
      expect(found, `no seed up to ${violable.within} shows it`).toBeDefined();
    });
  });
}

function modeOf({ name, swarm }: GuaranteeRow): ClusterMode {
  const cluster = resolveCluster(swarm.cluster);
  if (!cluster.ok) throw new Error(`${name}: ${cluster.error.expected}`);
  return cluster.value.mode;
}
