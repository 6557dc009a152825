import { readFileSync } from "node:fs";
import { constants, gunzipSync } from "node:zlib";
import type { Problem } from "../cluster/presets/problem";
import { err, ok, type Result } from "../kernel/result";
import { limits } from "../protocol/limits";
import { restoreSettings } from "../protocol/restore/settings";
import { decodeFile } from "../simulator/formats/parse/decode";
import { readValueOf } from "../simulator/formats/parse/document";
import { isGzip, maxDecompressedBytes } from "../simulator/formats/parse/text";
import { type Plan, planOf, planSizeProblem } from "../simulator/scenario/plan";
import type { ScenarioInput } from "../simulator/scenario/schema";
import { bundledLessons, lessonNamed } from "../teaching/lesson/bundled/all";
import { parseLessonYaml } from "../teaching/lesson/files/lesson-yaml";
import { lessonOf } from "../teaching/lesson/read";
import type { Lesson } from "../teaching/lesson/schema";
import { pathOf } from "./typed-values";

/** Reads a text file, decompressing gzip even if it is truncated. Errors are user-facing. */
export function readText(file: string): Result<string, string> {
  try {
    const bytes = readFileSync(pathOf(file));
    const allowTruncated = { maxOutputLength: maxDecompressedBytes, finishFlush: constants.Z_SYNC_FLUSH };
    return decodeFile(isGzip(bytes) ? gunzipSync(bytes, allowTruncated) : bytes);
  } catch (thrown) {
    const code = thrown instanceof Error && "code" in thrown ? String(thrown.code) : String(thrown);
    if (code === "ERR_BUFFER_TOO_LARGE")
      return err(`expected at most ${maxDecompressedBytes / 1e6} MB after decompression`);
    return err(`expected a readable file (${code})`);
  }
}

/** An inclusive range of seeds. */
export type Seeds = { readonly from: number; readonly to: number };

/** Parses `--seed N` or `--seeds A..B`; null if neither is given. */
export function seedsOf(one: string | undefined, range: string | undefined): Result<Seeds | null, string> {
  if (one !== undefined && range !== undefined) {
    return err("command line: expected either --seed or --seeds");
  }
  if (one !== undefined) {
    const seed = seedOf(one);
    return seed === null
      ? err("--seed: expected a whole number from 0 to 4294967295")
      : ok({ from: seed, to: seed });
  }
  if (range === undefined) return ok(null);
  const [from, to, more] = range.split("..").map(seedOf);
  return from == null || to == null || more !== undefined || to < from
    ? err("--seeds: expected A..B, two whole numbers from 0 to 4294967295 with A <= B")
    : ok({ from, to });
}

function seedOf(text: string): number | null {
  if (!/^[0-9]{1,10}$/.test(text)) return null;
  const seed = Number(text);
  return seed < 2 ** 32 ? seed : null;
}

/** Reads a scenario from a JSON or YAML file; an error is one line with the file, the path and what was expected. */
export function readScenario(file: string): Result<Plan, string> {
  const read = loadScenarioFile(file);
  return read.ok ? ok(read.value.plan) : read;
}

/** Validates a scenario file and returns it as written, without defaults. */
export function readScenarioInput(file: string): Result<ScenarioInput, string> {
  const read = loadScenarioFile(file);
  return read.ok ? ok(read.value.input) : read;
}

function loadScenarioFile(
  file: string,
): Result<{ readonly plan: Plan; readonly input: ScenarioInput }, string> {
  const value = parseFile(file);
  if (!value.ok) return value;
  if (isLessonLike(value.value))
    return err(`${file}: $: found a lesson, expected a scenario: play it on its own with --lesson`);
  const toError = (problem: Problem) => err(problemLine(file, problem));
  const plan = planOf(value.value);
  if (!plan.ok) return toError(plan.error);
  const problem = planSizeProblem(plan.value);
  // Safe cast: `planOf` has validated the value.
  return problem === null ? ok({ plan: plan.value, input: value.value as ScenarioInput }) : toError(problem);
}

export const problemLine = (file: string, { path, expected }: Problem) =>
  `${file}: ${path}: ${oneLine(expected)}`;

const isLessonLike = (value: unknown) => Object.keys(Object(value)).some((key) => /^acts?$/i.test(key));

/** Other names are not opened, because a pipe can be read only once. */
export function isLessonFile(file: string): boolean {
  if (!/\.(json|ya?ml)(\.gz)?$/i.test(file)) return false;
  const parsed = parseFile(file);
  return parsed.ok && isLessonLike(parsed.value);
}

const isJsonFile = (file: string) => /\.json(\.gz)?$/i.test(file);

/** Reads JSON or YAML; an error is one line with the file and what was expected. */
export function parseFile(file: string): Result<unknown, string> {
  const text = readText(file);
  const value = text.ok ? readValueOf(text.value, isJsonFile(file)) : text;
  return value.ok ? ok(restoreSettings(value.value)) : err(`${file}: $: ${oneLine(value.error)}`);
}

export function oneLine(text: string): string {
  return text.replace(/\s+/g, " ").slice(0, 500);
}

/** A bundled lesson by its id, or one from a JSON or YAML file; an error is one line. */
export function readLesson(name: string, onWarning?: (line: string) => void): Result<Lesson, string> {
  const bundled = lessonNamed(name);
  if (bundled !== null) return ok(bundled);
  if (!/[./]/.test(name)) {
    const known = bundledLessons.map(({ id }) => id).join(", ");
    return err(`--lesson ${name}: expected a file, or one of ${known}`);
  }
  const parsed = parseLessonFile(name);
  if (!parsed.ok) return err(`${name}: $: ${oneLine(parsed.error)}`);
  const lesson = lessonOf(parsed.value.value);
  if (!lesson.ok) return err(problemLine(name, lesson.error));
  for (const warning of parsed.value.warnings) onWarning?.(problemLine(name, warning));
  return lesson;
}

function parseLessonFile(
  file: string,
): Result<{ readonly value: unknown; readonly warnings: readonly Problem[] }, string> {
  const text = readText(file);
  if (!text.ok) return text;
  if (Buffer.byteLength(text.value) > limits.lessonBytes)
    return err(`expected a lesson of at most ${limits.lessonBytes / 1024} KB`);
  if (!isJsonFile(file)) return parseLessonYaml(text.value);
  const json = readValueOf(text.value, true);
  return json.ok ? ok({ value: json.value, warnings: [] }) : json;
}
