/** `npm run soak:claims`: checks what the pages say after random faults. */
import { parseArgs } from "node:util";
import { seedsOf } from "@/lib/cli/command-line";
import { print, reportInputError } from "@/lib/cli/print";
import { randomCase } from "./claims/case";
import { judgeCase } from "./claims/judge";

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    options: { seeds: { type: "string" } },
    allowPositionals: true,
  });
  const seeds = seedsOf(undefined, values.seeds);
  if (!seeds.ok) return reportInputError(seeds.error);
  const { from, to } = seeds.value ?? { from: 1, to: 1000 };
  const isNamed = positionals.length > 0;
  const cases = isNamed ? positionals : Array.from({ length: to - from + 1 }, (_, i) => randomCase(from + i));
  const outages = { explained: 0, "no reason": 0, "not shown": 0 };
  let checked = 0;
  let failed = 0;
  for (const text of cases) {
    const { claims, falseClaims, outage } = await judgeCase(text);
    checked += claims.length;
    if (falseClaims.length > 0) failed += 1;
    if (outage !== null) outages[outage] += 1;
    const lines = [
      ...claims.flatMap((claim) => (isNamed && claim.isTrue ? `true: ${claim.text}` : [])),
      ...falseClaims.map((claim) => `FALSE: ${claim}`),
      ...(outage === null || outage === "explained" ? [] : [`outage: ${outage}`]),
    ];
    if (lines.length > 0) print(`${[text, ...lines].join("\n  ")}\n`);
  }
  print(`${failed} of ${cases.length} runs made a false claim. ${checked} claims were checked.\n`);
  const counts = Object.entries(outages).map(([kind, count]) => `${kind} ${count}`);
  print(`Lasting outages: ${counts.join(", ")}.\n`);
  return failed > 0 ? 1 : 0;
}

process.exitCode = await main();
