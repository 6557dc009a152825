import { describe, expect, test } from "vitest";
import type { Likelihood, StandardFault } from "../../lib/cluster/presets/reference-faults";
import { standardFaults } from "../../lib/cluster/presets/reference-faults";
import { must } from "../../lib/kernel/assert";
import { underPreset } from "../../lib/simulator/playback/scripts";
import { servedSteps } from "../../lib/simulator/playback/time";
import { type WhatIfRow, whatIf } from "../../lib/simulator/playback/what-if";
import {
  cities,
  type Expectation,
  type Range,
  type SystemFamily,
} from "../../lib/simulator/scenario/expected/expected";
import { isFullRun, seedRange } from "../support/seeds";
import { durationMs, servedWindowMs, standardFaultScenario, untilMs } from "./standard-faults";

/** At least two for each fault, since one late election is tolerated. Fresh seeds would exceed that by chance. */
const seeds = seedRange(isFullRun ? 100 : 40, 1);
/** Each seed runs one fault in twenty. All faults with 100 seeds take an hour (`FAULTLINE_SHARES=1`). */
const shares = Number(process.env.FAULTLINE_SHARES ?? 20);

/** Tests presets against their expected behaviour under each fault. Called from several files, to run in parallel. */
export function testExpectations(kinds: readonly SystemFamily[]): void {
  const all = kinds.flatMap(({ presets, ...kind }) => presets.map((name) => ({ ...kind, name })));
  describe.each(all.map((each, place) => ({ ...each, place })))("$name", (each) => {
    test.each(standardFaults.map((accident, i) => ({ accident, i })))("$accident", ({ accident, i }) => {
      const expected = each.expects[accident];
      const [mismatches, late, quiet]: [string[], string[], string[]] = [[], [], []];
      let played = 0;
      for (const seed of seeds) {
        if ((seed + standardFaults.length * each.place + i) % Math.min(shares, seeds.length) !== 0) continue;
        played += 1;
        const row = simulateFault(each.name, accident, seed);
        const isQuiet = expected.lost === "yes" && row.lostWrites === 0;
        if (isQuiet) quiet.push(`seed ${seed}: no write lost`);
        const kept = dataMismatches(
          row,
          isQuiet ? { ...expected, lost: "perhaps" } : expected,
          each.conflicts,
        );
        mismatches.push(...kept.map((what) => `seed ${seed}: ${what}`));
        const served = availabilityMismatches(row, expected);
        if (served.length > 0) late.push(`seed ${seed}: ${served.join(", ")}`);
      }
      // Occasionally the clients of a partitioned primary only read, so nothing is lost.
      if (quiet.length > played / 10) mismatches.push(...quiet);
      // A few runs in a hundred have several split votes in a row.
      if (each.isElected !== true || late.length > Math.max(1, played / 20)) mismatches.push(...late);
      expect(mismatches).toEqual([]);
    });
  });
}

/** The "What if?" row for a preset and a fault. */
function simulateFault(preset: string, accident: StandardFault, seed: number): WhatIfRow {
  const row = whatIf(underPreset(standardFaultScenario(accident, seed), preset), preset);
  if (!row.ok) throw new Error(`${preset}: ${row.error}`);
  return row.value;
}

/** How many cities were served shortly before everything was repaired. */
function servedBefore({ served }: Pick<WhatIfRow, "served">): number {
  const stepAt = (ms: number) => Math.floor((ms / durationMs) * servedSteps);
  const steps = served.slice(stepAt(untilMs - servedWindowMs), stepAt(untilMs));
  const share = steps.reduce((sum, each) => sum + each, 0) / must(steps.length, "some steps");
  return Math.round(share * cities.length);
}

function availabilityMismatches(row: WhatIfRow, { served, downS, worstS }: Expectation): readonly string[] {
  const inRange = (name: string, value: number, [least, most]: Range) =>
    value >= least && value <= most ? [] : [`${name} ${value}, not ${least} to ${most}`];
  return [
    ...inRange("cities served", servedBefore(row), served),
    ...inRange("s nobody could write", row.downMs / 1000, downS),
    ...inRange(`s without service in ${row.worstCity}`, row.worstMs / 1000, worstS),
  ];
}

function dataMismatches(row: WhatIfRow, { lost, stale }: Expectation, conflicts: boolean): readonly string[] {
  const isLikely = (name: string, count: number, likely: Likelihood) =>
    likely === "perhaps" || count > 0 === (likely === "yes") ? [] : [`${name} ${count}, not ${likely}`];
  return [
    ...isLikely("lost writes", row.lostWrites, lost),
    ...isLikely("old reads", row.staleReads, stale),
    ...isLikely("conflicts", row.conflicts, conflicts ? "yes" : "no"),
  ];
}
