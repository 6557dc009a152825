import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { type Seeds, seedsOf } from "../../../lib/cli/command-line";
import { err, ok, type Result } from "../../../lib/kernel/result";
import { soakRows } from "../../swarm/turnover-rows";

export const usage = `npm run sim:soak -- --seeds A..B [--row NAME]... [--turnover] [--runs N] [--minutes N] [--cores N] [--shrink FOLDER]
npm run sim:soak -- --seed N [options]
npm run sim:soak -- --minutes N [options]

Runs randomised fault simulations and prints every invariant violation.

  --seed N, --seeds A..B  run one seed, or an inclusive range
  --runs N                stop after N runs, even if seeds remain; each row plays each seed
  --minutes N             stop after N minutes, even if seeds remain
  --row NAME              test only this cluster configuration (repeatable; default: all)
  --turnover              test only the rows that lose disks, replace sites and change systems
  --cores N               number of CPU cores to use (default: all)
  --shrink FOLDER         save a minimal scenario for each violation

Rows: ${soakRows.map(({ name }) => JSON.stringify(name)).join(", ")}
`;

/** Parsed soak options. `runs` and `minutes` are Infinity if there is no such limit. */
export type SoakArgs = {
  /** Indices into `soakRows`. */
  readonly rows: readonly number[];
  readonly seeds: Seeds;
  readonly runs: number;
  readonly minutes: number;
  readonly cores: number;
  /** Output directory for minimal scenarios; null disables shrinking. */
  readonly folder: string | null;
};

/** Parses the command line. Errors are one-line, user-facing messages. */
export function readSoakArgs(argv: readonly string[]): Result<SoakArgs | "help", string> {
  const parsed = parse(argv);
  if (!parsed.ok) return parsed;
  const { values } = parsed.value;
  if (values.help) return ok("help");
  const seeds = seedsOf(values.seed, values.seeds);
  if (!seeds.ok) return seeds;
  if (seeds.value === null && values.minutes === undefined) {
    return err("command line: expected --seeds A..B, --seed N or --minutes N");
  }
  const minutes = values.minutes === undefined ? Number.POSITIVE_INFINITY : Number(values.minutes);
  if (values.minutes?.trim() === "" || !(minutes > 0)) {
    return err("--minutes: expected a number of minutes above 0");
  }
  const runs = values.runs === undefined ? Number.POSITIVE_INFINITY : Number(values.runs);
  if (values.runs !== undefined && !(Number.isInteger(runs) && runs > 0)) {
    return err("--runs: expected a whole number above 0");
  }
  const cores = Number(values.cores ?? availableParallelism());
  if (!Number.isInteger(cores) || cores < 1 || cores > 256) {
    return err("--cores: expected a whole number from 1 to 256");
  }
  const unknown = values.row?.find((name) => !soakRows.some((row) => row.name === name));
  if (unknown !== undefined) {
    const known = soakRows.map(({ name }) => JSON.stringify(name)).join(", ");
    return err(`--row ${JSON.stringify(unknown)}: expected one of ${known}`);
  }
  const rows = soakRows.flatMap(({ name, swarm }, i) =>
    values.row?.includes(name) === false || (values.turnover && swarm.turnover === undefined) ? [] : i,
  );
  if (rows.length === 0) return err('--row: expected a name that ends in ", turnover" with --turnover');
  const everySeed = { from: 1, to: 2 ** 32 - 1 };
  return ok({ rows, seeds: seeds.value ?? everySeed, runs, minutes, cores, folder: values.shrink ?? null });
}

function parse(argv: readonly string[]) {
  const string = { type: "string" } as const;
  try {
    return ok(
      parseArgs({
        args: [...argv],
        options: {
          seed: string,
          seeds: string,
          runs: string,
          minutes: string,
          cores: string,
          shrink: string,
          row: { type: "string", multiple: true },
          turnover: { type: "boolean" },
          help: { type: "boolean" },
        },
      }),
    );
  } catch (thrown) {
    const [first] = (thrown instanceof Error ? thrown.message : String(thrown)).split("\n");
    return err(`command line: ${first}`);
  }
}
