import { describe, expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import {
  type Accident,
  accidentOf,
  accidents,
  cities,
  durationMs,
  type Expectation,
  type Kind,
  type Likely,
  lookedAtMs,
  type Range,
  untilMs,
} from "../../lib/scenario/expected/expected";
import { underPreset } from "../../lib/tools/solo/scripts";
import { servedSteps } from "../../lib/tools/solo/time";
import { type WhatIfRow, whatIf } from "../../lib/tools/solo/what-if";

const seeds = Number(process.env.FAULTLINE_SEEDS ?? 100);
/** Each seed runs one fault in twenty. All faults with 100 seeds take an hour (`FAULTLINE_SHARES=1`). */
const shares = Number(process.env.FAULTLINE_SHARES ?? 20);

/** Tests presets against their expected behaviour under each fault. Called from several files, to run in parallel. */
export function testExpectations(kinds: readonly Kind[]): void {
  const all = kinds.flatMap(({ presets, ...kind }) => presets.map((name) => ({ ...kind, name })));
  describe.each(all.map((each, place) => ({ ...each, place })))("$name", (each) => {
    test.each(accidents.map((accident, i) => ({ accident, i })))("$accident", ({ accident, i }) => {
      const expected = each.expects[accident];
      const [surprises, late, quiet]: [string[], string[], string[]] = [[], [], []];
      let played = 0;
      for (let seed = 1; seed <= seeds; seed += 1) {
        if ((seed + accidents.length * each.place + i) % Math.min(shares, seeds) !== 0) continue;
        played += 1;
        const row = befalls(each.name, accident, seed);
        const isQuiet = expected.lost === "yes" && row.lostWrites === 0;
        if (isQuiet) quiet.push(`seed ${seed}: no write lost`);
        const kept = keptUnlike(row, isQuiet ? { ...expected, lost: "perhaps" } : expected, each.conflicts);
        surprises.push(...kept.map((what) => `seed ${seed}: ${what}`));
        const served = servedUnlike(row, expected);
        if (served.length > 0) late.push(`seed ${seed}: ${served.join(", ")}`);
      }
      // Occasionally the clients of a partitioned primary only read, so nothing is lost.
      if (quiet.length > played / 10) surprises.push(...quiet);
      // A few runs in a hundred have several split votes in a row.
      if (each.isElected !== true || late.length > Math.max(1, played / 20)) surprises.push(...late);
      expect(surprises).toEqual([]);
    });
  });
}

/** The "What if?" row for a preset and a fault. */
function befalls(preset: string, accident: Accident, seed: number): WhatIfRow {
  const row = whatIf(underPreset(accidentOf(accident, seed), preset), preset);
  if (!row.ok) throw new Error(`${preset}: ${row.error}`);
  return row.value;
}

/** How many cities were served shortly before everything was repaired. */
function servedBefore({ served }: Pick<WhatIfRow, "served">): number {
  const stepAt = (ms: number) => Math.floor((ms / durationMs) * servedSteps);
  const steps = served.slice(stepAt(untilMs - lookedAtMs), stepAt(untilMs));
  const share = steps.reduce((sum, each) => sum + each, 0) / must(steps.length, "some steps");
  return Math.round(share * cities.length);
}

function servedUnlike(row: WhatIfRow, { served, downS, worstS }: Expectation): readonly string[] {
  const inRange = (name: string, value: number, [least, most]: Range) =>
    value >= least && value <= most ? [] : [`${name} ${value}, not ${least} to ${most}`];
  return [
    ...inRange("cities served", servedBefore(row), served),
    ...inRange("s nobody could write", row.downMs / 1000, downS),
    ...inRange(`s without service in ${row.worstCity}`, row.worstMs / 1000, worstS),
  ];
}

function keptUnlike(row: WhatIfRow, { lost, stale }: Expectation, conflicts: boolean): readonly string[] {
  const isLikely = (name: string, count: number, likely: Likely) =>
    likely === "perhaps" || count > 0 === (likely === "yes") ? [] : [`${name} ${count}, not ${likely}`];
  return [
    ...isLikely("lost writes", row.lostWrites, lost),
    ...isLikely("old reads", row.staleReads, stale),
    ...isLikely("conflicts", row.conflicts, conflicts ? "yes" : "no"),
  ];
}
