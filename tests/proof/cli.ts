import { parseArgs } from "node:util";
import { print, reportInputError } from "../../lib/cli/print";
import { err, ok, type Result } from "../../lib/kernel/result";
import { readAttempt } from "../../lib/teaching/challenge/attempt";
import { challenges } from "../../lib/teaching/challenge/bundled/all";
import { type Challenge, maxMoves } from "../../lib/teaching/challenge/schema";
import { prove } from "./proof";

const usage = `npm run sim:prove -- [--challenge ID]… [--depth N|par]

Plays every sequence of moves against each challenge and each of its fixes, and compares the wins with the
challenge's file. Prints one JSON line per cluster. The complete proof takes several minutes.

  --challenge ID  prove only this challenge; may be repeated
  --depth N|par   stop at N moves (default ${maxMoves}), or at par; a claim that holds has no par and is proved in full

Exit status: 0 success, 1 a file disagrees with the simulator, 2 invalid input.
`;

const options = {
  challenge: { type: "string", multiple: true },
  depth: { type: "string", default: String(maxMoves) },
  help: { type: "boolean", short: "h" },
} as const;

function parse(args: string[]) {
  try {
    return ok(parseArgs({ args, options }).values);
  } catch (error) {
    return err(`command line: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function select(ids: readonly string[] | undefined): Result<readonly Challenge[], string> {
  const failure = ids?.map((id) => readAttempt(id, [])).find((read) => !read.ok);
  return failure ?? ok(challenges.filter(({ id }) => ids?.includes(id) ?? true));
}

function main(argv: string[]): number {
  const args = parse(argv);
  if (!args.ok) return reportInputError(args.error);
  const { challenge: ids, depth, help } = args.value;
  if (help) {
    print(usage);
    return 0;
  }
  if (depth !== "par" && !(/^[1-9]$/.test(depth) && Number(depth) <= maxMoves))
    return reportInputError(`--depth: expected "par" or a number from 1 to ${maxMoves}`);
  const selected = select(ids);
  if (!selected.ok) return reportInputError(selected.error);
  let status = 0;
  for (const challenge of selected.value) {
    for (const fix of [null, ...challenge.fixes]) {
      const proof = prove(challenge, fix, depth === "par" ? (challenge.par ?? maxMoves) : Number(depth));
      print(`${JSON.stringify({ challenge: challenge.id, fix: fix?.id ?? null, ...proof })}\n`);
      if (proof.problems.length > 0) status = 1;
    }
  }
  return status;
}

process.exitCode = main(process.argv.slice(2));
