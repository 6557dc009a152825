/** `npm run soak:class`: plays a lesson with unruly classes in virtual time. */
import { parseArgs } from "node:util";
import { readLesson, seedsOf } from "@/lib/cli/command-line";
import { print, reportInputError } from "@/lib/cli/print";
import { err, ok } from "@/lib/kernel/result";
import { playOpenClass } from "./class/open-class";
import { maxStudents, minStudentsFor, playClass } from "./class/play";
import type { Verdict } from "./class/teacher";

const usage =
  "Usage: npm run soak:class -- [--lesson ID] [--seeds A..B | --seed N] [--students N] [--server-faults] [--turnover] [--no-lesson] [--story]";
const options = {
  lesson: { type: "string", default: "hands-on" },
  seeds: { type: "string" },
  seed: { type: "string" },
  students: { type: "string" },
  "server-faults": { type: "boolean", default: false },
  turnover: { type: "boolean", default: false },
  "no-lesson": { type: "boolean", default: false },
  story: { type: "boolean", default: false },
} as const;

function readFlags() {
  try {
    return ok(parseArgs({ options }).values);
  } catch (error) {
    return err(`${error instanceof Error ? error.message : error}\n${usage}`);
  }
}

/** The share of runs for which `labelOf` is not null, in total and by label. */
function shareLine(
  title: string,
  runs: readonly Verdict[],
  labelOf: (run: Verdict) => string | null,
): string {
  if (runs.length === 0) return "";
  const labels = runs.flatMap((run) => labelOf(run) ?? []).sort();
  const share = ({ length }: readonly string[]) => `${((100 * length) / runs.length).toFixed(1)}%`;
  const parts = [...new Set(labels)].map(
    (label) => `, ${label} ${share(labels.filter((each) => each === label))}`,
  );
  return `${title}: ${labels.length} of ${runs.length} (${share(labels)})${parts.join("")}\n`;
}

function summaryOf(runs: readonly Verdict[], acts: readonly string[]): string {
  const reason = (run: Verdict) => run.inconclusive;
  const first = runs.filter(({ hasSlip, isRerun }) => !hasSlip && !isRerun);
  return [
    shareLine("Inconclusive first runs", first, reason),
    ...acts.map((id) =>
      shareLine(
        `  ${id}`,
        first.filter(({ act }) => act === id),
        reason,
      ),
    ),
    shareLine(
      "Inconclusive reruns",
      runs.filter(({ hasSlip, isRerun }) => !hasSlip && isRerun),
      reason,
    ),
    shareLine(
      "Inconclusive after a stray button",
      runs.filter(({ hasSlip }) => hasSlip),
      reason,
    ),
  ].join("");
}

async function soakOpenClasses(from: number, to: number, onStory?: (line: string) => void): Promise<number> {
  let broken = 0;
  let promised = 0;
  for (let seed = from; seed <= to; seed += 1) {
    const played = await playOpenClass(seed, onStory);
    promised += played.promised;
    if (played.violations.length > 0) broken += 1;
    for (const line of played.violations) print(`seed ${seed}, ${played.preset}: ${line}\n`);
  }
  print(
    `No lesson: ${broken} of ${to - from + 1} classes broke an invariant. ${promised} writes had to survive.\n`,
  );
  return broken > 0 ? 1 : 0;
}

async function main(): Promise<number> {
  const flags = readFlags();
  if (!flags.ok) return reportInputError(flags.error);
  const { story, "server-faults": hasServerFaults, turnover: hasTurnover } = flags.value;
  const lesson = readLesson(flags.value.lesson);
  if (!lesson.ok) return reportInputError(lesson.error);
  const seeds = seedsOf(flags.value.seed, flags.value.seeds);
  if (!seeds.ok) return reportInputError(seeds.error);
  const students = flags.value.students === undefined ? undefined : Number(flags.value.students);
  const least = minStudentsFor(lesson.value);
  if (students !== undefined && !(Number.isInteger(students) && students >= least && students <= maxStudents))
    return reportInputError(`--students: expected a whole number from ${least} to ${maxStudents}`);

  const { from, to } = seeds.value ?? { from: 1, to: 20 };
  const onStory = story ? (line: string) => print(`${line}\n`) : undefined;
  if (flags.value["no-lesson"]) return soakOpenClasses(from, to, onStory);
  const runs: Verdict[] = [];
  let broken = 0;
  for (let seed = from; seed <= to; seed += 1) {
    const played = await playClass({
      lesson: lesson.value,
      seed,
      students,
      hasServerFaults,
      hasTurnover,
      onStory,
    });
    runs.push(...played.verdicts);
    if (played.violations.length > 0) broken += 1;
    for (const line of played.violations) print(`seed ${seed}, ${played.students} students: ${line}\n`);
  }
  print(`${flags.value.lesson}: ${broken} of ${to - from + 1} classes broke an invariant.\n`);
  print(
    summaryOf(
      runs,
      lesson.value.acts.map(({ id }) => id),
    ),
  );
  return broken > 0 ? 1 : 0;
}

process.exitCode = await main();
