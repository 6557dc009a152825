import { parseArgs } from "node:util";
import { presets } from "../cluster/presets/all";
import { err, ok, type Result } from "../kernel/result";
import { limits } from "../protocol/limits";
import { type Property, propertyNames } from "../simulator/verify/invariants";
import { type Attempt, readAttempt } from "../teaching/challenge/attempt";
import { briefs, findBrief } from "../teaching/challenge/design/briefs/all";
import type { Brief } from "../teaching/challenge/design/schema";
import { maxMoves } from "../teaching/challenge/schema";
import { isLessonFile, type Seeds, seedsOf } from "./command-line";

/** Parsed arguments of `faultline sim`. */
export type CliArgs =
  | { readonly action: "list" }
  | { readonly action: "schema" }
  | { readonly action: "help" }
  /** Reduce a scenario whose expectation fails to a minimal one. */
  | { readonly action: "shrink"; readonly file: string; readonly seed: number | null }
  | { readonly action: "challenge"; readonly attempt: Attempt }
  | { readonly action: "design"; readonly brief: Brief; readonly file: string; readonly seed: number }
  /** Play a lesson, act by act, with a class of bots. */
  | {
      readonly action: "lesson";
      /** A bundled lesson's id, or a file. */
      readonly lesson: string;
      readonly students: number;
      readonly seeds: readonly number[];
    }
  /** Run the same scenario on several presets. */
  | {
      readonly action: "compare";
      readonly files: readonly string[];
      readonly bundled: readonly string[];
      readonly presets: readonly string[];
    }
  | {
      readonly action: "run";
      readonly files: readonly string[];
      readonly bundled: readonly string[];
      /** Null uses each scenario's own seed. */
      readonly seeds: readonly number[] | null;
      readonly reportFile: string | null;
      readonly traceFile: string | null;
      readonly checkDeterminism: boolean;
      readonly invariants: readonly Property[];
    };

export const usage = `faultline sim FILE… [--seed N | --seeds A..B] [--report FILE] [--trace FILE] [--check-determinism]
faultline sim --scenario NAME [the same options]
faultline sim FILE… --presets all|NAME,NAME…
faultline sim --lesson NAME|FILE [--seed N | --seeds A..B] [--students N]
faultline sim --challenge ID --moves ID,ID… [--fix ID]
faultline sim --brief ID --design FILE [--seed N]
faultline sim --shrink FILE [--seed N]
faultline sim --list | --schema | --help

Runs scenarios (JSON or YAML) in the deterministic simulator and prints one JSON line per run.

  --scenario NAME      run a bundled scenario
  --seed N             override the scenario's random seed
  --seeds A..B         run once for each seed from A to B inclusive
  --report FILE        write the report to a file (single run only)
  --trace FILE         write the event trace to a file (single run only)
  --check-determinism  run twice and compare the trace digests
  --invariants LIST    also check these invariants, as the random tests do
  --presets LIST       run the same scenario on each of these systems
  --lesson NAME|FILE   play a lesson with bots and print one report per act; a FILE needs no flag
  --students N         set the class size for --lesson
  --challenge ID       judge an attempt at a challenge; exits with 0 whether or not it wins
  --moves LIST         play up to ${maxMoves} moves, in order
  --fix ID             play them under this fix, and measure its costs
  --brief ID           search this design brief's faults for a counterexample; exits with 0 either way
  --design FILE        the design to judge: { sites, cluster, layout? }
  --shrink FILE        reduce a failing scenario to a minimal one
  --list               list the presets, lessons, bundled scenarios, challenges and briefs
  --schema             print the JSON Schemas

Exit status: 0 success, 1 a site halted, or an expectation, an invariant or the determinism check failed, 2 invalid input.
From a source checkout: npm -s run sim -- …
`;

const maxSeeds = 1_000_000;

/** Parses the command line. Errors are one-line, user-facing messages. */
export function readArgs(argv: readonly string[]): Result<CliArgs, string> {
  const parsed = parse(argv);
  if (!parsed.ok) return parsed;
  const { values, positionals } = parsed.value;
  if (values.help) return ok({ action: "help" });
  if (values.list) return ok({ action: "list" });
  if (values.schema) return ok({ action: "schema" });
  if ((values.challenge ?? values.moves ?? values.fix) !== undefined)
    return challengeArgs(values, positionals);
  const bundled = values.scenario ?? [];
  const range = seedsOf(values.seed, values.seeds);
  if (!range.ok) return range;
  const seeds = expandSeeds(range.value);
  if (!seeds.ok) return seeds;
  if ((values.brief ?? values.design) !== undefined)
    return designArgs(values, positionals, seeds.value?.[0] ?? 1);
  if (values.invariants !== undefined && (values.shrink ?? values.lesson ?? values.presets) !== undefined)
    return err("command line: expected --invariants without --shrink, --lesson or --presets");
  if (values.shrink !== undefined) {
    if (positionals.length + bundled.length > 0 || values.seeds !== undefined) {
      return err("command line: expected --shrink FILE with no options other than --seed");
    }
    return ok({ action: "shrink", file: values.shrink, seed: seeds.value?.[0] ?? null });
  }
  if (values.lesson !== undefined) return lessonArgs(values, positionals, seeds.value ?? [1]);
  const [file = "", ...others] = positionals;
  if (
    others.length === 0 &&
    !values.presets &&
    !values["check-determinism"] &&
    !values.invariants &&
    isLessonFile(file)
  )
    return lessonArgs({ ...values, lesson: file }, [], seeds.value ?? [1]);
  if (values.students !== undefined) return err("command line: expected --lesson when --students is given");
  if (positionals.length + bundled.length === 0) {
    return err("command line: expected a scenario FILE, --scenario NAME, --lesson NAME, --list or --schema");
  }
  if (values.presets !== undefined) return compareArgs(values.presets, positionals, bundled);
  const runs = (positionals.length + bundled.length) * (seeds.value?.length ?? 1);
  if (runs > 1 && (values.report !== undefined || values.trace !== undefined)) {
    return err("command line: expected a single run with --report or --trace");
  }
  const names = values.invariants?.split(",") ?? [];
  const unknown = names.find((name) => !propertyNames.some((each) => each === name));
  if (unknown !== undefined)
    return err(
      `--invariants: found ${unknown}, expected a comma-separated list from ${propertyNames.join(", ")}`,
    );
  return ok({
    action: "run",
    files: positionals,
    bundled,
    seeds: seeds.value,
    reportFile: values.report ?? null,
    traceFile: values.trace ?? null,
    checkDeterminism: values["check-determinism"] ?? false,
    invariants: propertyNames.filter((each) => names.includes(each)),
  });
}

function challengeArgs(
  { challenge, moves, fix, ...others }: Values,
  files: readonly string[],
): Result<CliArgs, string> {
  if (challenge === undefined)
    return err("command line: expected --challenge when --moves or --fix is given");
  if (files.length + Object.keys(others).length > 0) {
    return err("command line: expected --challenge with no options other than --moves or --fix");
  }
  const attempt = readAttempt(challenge, moves ? moves.split(",").map((id) => id.trim()) : [], fix);
  if (!attempt.ok) return attempt;
  if (moves !== undefined) return ok({ action: "challenge", attempt: attempt.value });
  const known = attempt.value.challenge.moves.map(({ id }) => id).join(", ");
  return err(`--moves: expected up to ${maxMoves} of ${known}`);
}

function designArgs(
  { brief: id, design: file, seed: _, ...others }: Values,
  files: readonly string[],
  seed: number,
): Result<CliArgs, string> {
  if (id === undefined || file === undefined || files.length + Object.keys(others).length > 0)
    return err("command line: expected --brief ID and --design FILE with no options other than --seed");
  const brief = findBrief(id);
  if (brief === undefined) return err(`--brief: expected one of ${briefs.map(({ id }) => id).join(", ")}`);
  return ok({ action: "design", brief, file, seed });
}

function compareArgs(
  requested: string,
  files: readonly string[],
  bundled: readonly string[],
): Result<CliArgs, string> {
  const known = presets.map(({ name }) => name);
  const names = requested === "all" ? known : requested.split(",");
  const unknownPreset = names.find((name) => !known.includes(name));
  if (unknownPreset !== undefined) {
    return err(
      `--presets: found ${unknownPreset}, expected "all" or a comma-separated list from ${known.join(", ")}`,
    );
  }
  return ok({ action: "compare", files, bundled, presets: names });
}

type Values = {
  readonly brief?: string;
  readonly design?: string;
  readonly seed?: string;
  readonly challenge?: string;
  readonly moves?: string;
  readonly fix?: string;
  readonly lesson?: string;
  readonly students?: string;
  readonly scenario?: readonly string[];
  readonly report?: string;
  readonly trace?: string;
};

function lessonArgs(
  { lesson = "", students = "12", scenario, report, trace }: Values,
  files: readonly string[],
  seeds: readonly number[],
): Result<CliArgs, string> {
  if (files.length > 0 || scenario !== undefined || report !== undefined || trace !== undefined) {
    return err("command line: expected --lesson with no options other than --seed, --seeds or --students");
  }
  const count = Number(students);
  if (!Number.isInteger(count) || count < 1 || count > limits.studentsPerLesson) {
    return err(`--students: expected a number from 1 to ${limits.studentsPerLesson}`);
  }
  return ok({ action: "lesson", lesson, students: count, seeds });
}

function parse(argv: readonly string[]) {
  try {
    return ok(
      parseArgs({
        args: [...argv],
        allowPositionals: true,
        options: {
          seed: { type: "string" },
          seeds: { type: "string" },
          report: { type: "string" },
          trace: { type: "string" },
          scenario: { type: "string", multiple: true },
          "check-determinism": { type: "boolean" },
          lesson: { type: "string" },
          students: { type: "string" },
          invariants: { type: "string" },
          presets: { type: "string" },
          challenge: { type: "string" },
          moves: { type: "string" },
          fix: { type: "string" },
          brief: { type: "string" },
          design: { type: "string" },
          shrink: { type: "string" },
          list: { type: "boolean" },
          schema: { type: "boolean" },
          help: { type: "boolean" },
        },
      }),
    );
  } catch (thrown) {
    const [first] = (thrown instanceof Error ? thrown.message : String(thrown)).split("\n");
    return err(`command line: ${first}`);
  }
}

function expandSeeds(seeds: Seeds | null): Result<readonly number[] | null, string> {
  if (seeds === null) return ok(null);
  const { from, to } = seeds;
  if (to - from >= maxSeeds) return err(`--seeds: expected at most ${maxSeeds} seeds`);
  return ok(Array.from({ length: to - from + 1 }, (_, i) => from + i));
}
