/** `npm run soak:oracle`: holds the counts of lost writes against the oracle. */
import { parseArgs } from "node:util";
import { seedsOf } from "@/lib/cli/command-line";
import { print, reportInputError } from "@/lib/cli/print";
import { judgeSeed } from "../oracle/seed";

async function main(): Promise<number> {
  const { values } = parseArgs({ options: { seeds: { type: "string" } } });
  const seeds = seedsOf(undefined, values.seeds);
  if (!seeds.ok) return reportInputError(seeds.error);
  const { from, to } = seeds.value ?? { from: 1, to: 1000 };
  const counts = { contradicted: 0, exact: 0, lossy: 0 };
  for (let seed = from; seed <= to; seed += 1) {
    const { name, finding } = await judgeSeed(seed);
    counts.exact += Number(finding.isExact);
    counts.lossy += Number(finding.lost > 0);
    counts.contradicted += Number(finding.faults.length > 0);
    if (finding.faults.length > 0) print(`${[`Seed ${seed} (${name})`, ...finding.faults].join("\n  ")}\n`);
  }
  const { contradicted, exact, lossy } = counts;
  print(`${contradicted} of ${to - from + 1} runs contradict the oracle. `);
  print(`It decided ${exact} exactly, and proved a loss in ${lossy}.\n`);
  return contradicted > 0 ? 1 : 0;
}

process.exitCode = await main();
