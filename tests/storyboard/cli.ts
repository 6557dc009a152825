/** `npm run storyboard`: plays a lesson with a simulated class, and shows every screen in order. */

import { parse } from "node:path";
import { parseArgs } from "node:util";
import { readLesson, seedsOf } from "@/lib/cli/command-line";
import { print, reportInputError, warn } from "@/lib/cli/print";
import { err, ok } from "@/lib/kernel/result";
import { limits } from "@/lib/protocol/limits";
import { seatings } from "../soak/class/seating";
import { findChromium } from "../support/find-chromium";
import { playBoards } from "./play";
import { saveSheets } from "./sheet";
import { linesOf } from "./text";

const usage =
  "Usage: npm run storyboard -- LESSON [--students N] [--seating even|uneven|none] [--seed N] [--act ID] [--optional] [--text]";
const options = {
  students: { type: "string", default: "5" },
  seating: { type: "string", default: "none" },
  seed: { type: "string" },
  act: { type: "string", multiple: true },
  optional: { type: "boolean", default: false },
  help: { type: "boolean", default: false },
  text: { type: "boolean", default: false },
} as const;

function readArguments() {
  try {
    return ok(parseArgs({ options, allowPositionals: true }));
  } catch (error) {
    return err(`${String(error instanceof Error ? error.message : error).split(/\.\s/)[0]}. ${usage}`);
  }
}

async function main(): Promise<number> {
  const args = readArguments();
  if (!args.ok) return reportInputError(args.error);
  const {
    values: flags,
    positionals: [name, extra],
  } = args.value;
  if (flags.help) {
    print(`${usage}\n`);
    return 0;
  }
  if (name === undefined || extra !== undefined) return reportInputError(usage);
  const lesson = readLesson(name);
  if (!lesson.ok) return reportInputError(lesson.error.replace(/^--lesson /, ""));
  const seeds = seedsOf(flags.seed, undefined);
  if (!seeds.ok) return reportInputError(seeds.error);
  const students = Number(flags.students);
  if (!/^\d+$/.test(flags.students) || students < 1 || students > limits.studentsPerLesson)
    return reportInputError(`--students: expected a whole number from 1 to ${limits.studentsPerLesson}`);
  const seating = seatings.find((each) => each === flags.seating);
  if (seating === undefined) return reportInputError(`--seating: expected one of ${seatings.join(", ")}`);
  const ids = lesson.value.acts.map(({ id }) => id);
  if (flags.act?.some((id) => !ids.includes(id)))
    return reportInputError(`--act: expected one of ${ids.join(", ")}`);
  if (!flags.text && findChromium() === null)
    return reportInputError(
      "Contact sheets need Chromium. Install it, set FAULTLINE_CHROMIUM, or use --text.",
    );

  const seed = seeds.value?.from ?? 1;
  const boards = await playBoards({
    lesson: lesson.value,
    students,
    seating,
    seed,
    acts: flags.act,
    includesOptional: flags.optional,
    onWarning: warn,
  });
  if (flags.text) {
    for (const board of boards) for (const line of await linesOf(board)) print(`${JSON.stringify(line)}\n`);
  } else await saveSheets(parse(name).name, boards, (file) => print(`${file}\n`));
  return 0;
}

process.exitCode = await main();
