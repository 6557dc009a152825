import { print } from "../../lib/cli/print";
import { guaranteeRows } from "../swarm/guarantees";
import { type ExpectedViolation, expectedViolationsOf, findMinimalScenario } from "./smallest";

const usage = `npm run sim:smallest -- WORD...
  For each scenario id that contains one of the words, finds a seed that violates its property, shrinks the run
  and prints it in the format of lib/simulator/scenario/bundled/smallest.json. Each id takes seconds to minutes.
`;

/** Validates every word first, so that a typo fails before a long search. */
function main(words: readonly string[]): number {
  const cells = guaranteeRows.flatMap(expectedViolationsOf);
  const unmatched = words.find((word) => !cells.some(({ id }) => id.includes(word)));
  if (words.length === 0 || unmatched !== undefined) {
    const ids = cells.map(({ id }) => `  ${id}\n`).join("");
    process.stderr.write(`${unmatched ?? "command line"}: expected part of one of these ids\n${usage}${ids}`);
    return 2;
  }
  return printSmallest(cells.filter(({ id }) => words.some((word) => id.includes(word))));
}

function printSmallest(cells: readonly ExpectedViolation[]): number {
  let status = 0;
  for (const cell of cells) {
    const found = findMinimalScenario(cell);
    if (found === null) {
      process.stderr.write(`${cell.id}: no seed up to ${cell.violable.within} violates the property\n`);
      status = 1;
    } else {
      const { id, row, violable } = cell;
      print(`${JSON.stringify({ id, of: row.name, shows: violable.property, found })},\n`);
    }
  }
  return status;
}

process.exitCode = main(process.argv.slice(2));
