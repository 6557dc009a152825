import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { print } from "../../lib/cli/print";
import { pathOf } from "../../lib/cli/typed-values";
import { readSoakArgs, type SoakArgs, usage } from "./sim/args";
import type { SoakFailure } from "./sim/batch";
import { type Batch, runBatches } from "./sim/pool";
import { saveJson } from "./sim/save-json";

const progressIntervalMs = 10_000;
/** Seeds per batch: at most about a second of work. */
const batchSeeds = 10;

async function main(argv: readonly string[]): Promise<number> {
  const args = readSoakArgs(argv);
  if (!args.ok) {
    process.stderr.write(`${args.error}\n`);
    return 2;
  }
  if (args.value !== "help") return soak(args.value);
  print(usage);
  return 0;
}

async function soak(args: SoakArgs): Promise<number> {
  const { minutes, cores, folder } = args;
  if (folder !== null) mkdirSync(pathOf(folder), { recursive: true });
  const startedAt = performance.now();
  let runs = 0;
  let violations = 0;
  const printProgress = () => {
    const seconds = (performance.now() - startedAt) / 1000;
    printLine({
      runs,
      seconds: roundToTenth(seconds),
      seedsPerSecond: roundToTenth(runs / seconds),
      cores,
      violations,
    });
  };
  const timer = setInterval(printProgress, progressIntervalMs);
  const batches = batchesOf(args);
  const isOver = () => performance.now() - startedAt >= minutes * 60_000;
  await runBatches(
    cores,
    () => (isOver() ? null : (batches.next().value ?? null)),
    ({ seeds: { from, to } }, failures) => {
      const isFirst = runs === 0;
      runs += to - from + 1;
      violations += failures.length;
      for (const each of failures) report(each, folder);
      if (isFirst) printProgress();
    },
  );
  clearInterval(timer);
  printProgress();
  return violations === 0 ? 0 : 1;
}

/** Interleaves the rows so that a soak stopped early has still covered all of them. */
function* batchesOf({ rows, seeds, runs, folder }: SoakArgs): Generator<Batch, undefined> {
  let runsLeft = runs;
  for (let from = seeds.from; from <= seeds.to && runsLeft > 0; from += batchSeeds) {
    for (const [i, row] of rows.entries()) {
      const share = Math.ceil(runsLeft / (rows.length - i));
      const count = Math.min(batchSeeds, seeds.to - from + 1, share);
      runsLeft -= count;
      if (count > 0) yield { row, seeds: { from, to: from + count - 1 }, shouldShrink: folder !== null };
    }
  }
  return undefined;
}

/** Prints a violation with commands to reproduce it, and saves its minimal scenario if there is one. */
function report(
  { row, seed, property, what, scenario, invariants }: SoakFailure,
  folder: string | null,
): void {
  const replay = `npm run sim:soak -- --row '${row}' --seed ${seed}`;
  if (folder === null || scenario === null) {
    printLine({ row, seed, property, what, replay });
    return;
  }
  const name = `${row}-${seed}-${property}`.toLowerCase().replace(/[^a-z0-9]+/g, "-");
  const file = saveJson(join(folder, name), scenario);
  const smallest = `npm -s run sim -- '${file}' --invariants ${invariants.join(",")}`;
  printLine({ row, seed, property, what, replay, smallest });
}

function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}

function printLine(line: object): void {
  print(`${JSON.stringify(line)}\n`);
}

process.exitCode = await main(process.argv.slice(2));
