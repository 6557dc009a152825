/** `npm run soak:merges`: holds every page's account of a merge against a ledger. */
import { parseArgs } from "node:util";
import { seedsOf } from "@/lib/cli/command-line";
import { print, reportInputError } from "@/lib/cli/print";
import { playMerge } from "../oracle/merge-in-class";

async function main(): Promise<number> {
  const options = { seeds: { type: "string" }, students: { type: "string", default: "60" } } as const;
  const { values } = parseArgs({ options });
  const seeds = seedsOf(undefined, values.seeds);
  if (!seeds.ok) return reportInputError(seeds.error);
  const { from, to } = seeds.value ?? { from: 1, to: 20 };
  let failed = 0;
  for (let seed = from; seed <= to; seed += 1)
    await playMerge(seed, Number(values.students)).catch((error: unknown) => {
      failed += 1;
      print(`Seed ${seed}: ${error instanceof Error ? error.message : error}\n`);
    });
  print(`${failed} of ${to - from + 1} classes saw a page that contradicts the ledger.\n`);
  return failed > 0 ? 1 : 0;
}

process.exitCode = await main();
