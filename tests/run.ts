/**
 * Does what Vitest and Playwright cannot do for themselves: runs them with the type checker and the linter, one step
 * at a time, and prints one tally. Arguments are suites. After `--files`, test files replace the suites. After
 * `--full`, they are parts of the full run.
 */

import { spawn, spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, normalize, resolve } from "node:path";
import { filesUnder } from "./architecture/files";
import { build, fullRunParts, playwright, reportOf, type Step, type Suites, suites, vitest } from "./suites";
import { firstSeed, seedCount } from "./support/seeds";

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

/** A filter that matches only specs goes to Playwright. Arguments from the first flag on are passed unchecked. */
function stepsForFiles(args: readonly string[]): readonly Step[] {
  const flagsAt = args.findIndex((arg) => arg.startsWith("-"));
  const filters = flagsAt === -1 ? args : args.slice(0, flagsAt);
  const flags = args.slice(filters.length);
  const files = filesUnder("tests", /\.(test|spec)\.ts$/).map((file) => resolve(file).toLowerCase());
  const specs = filters.filter((filter) => {
    const text = normalize(filter.replace(/(:\d+)+$/, "")).toLowerCase();
    const matches = files.filter((file) => file.includes(text));
    if (matches.length === 0) refuse(`No test file's path contains "${filter}".`);
    return matches.every((file) => file.endsWith(".spec.ts"));
  });
  const others = filters.filter((filter) => !specs.includes(filter));
  const inVitest = vitest("files", [...others, ...flags]);
  const hasSpecs = specs.length > 0 || flags.some((arg) => arg.includes(".spec."));
  if (!hasSpecs) return [inVitest];
  const inPlaywright = [build, playwright("specs", [...specs, ...flags])];
  return others.length === 0 ? inPlaywright : [inVitest, ...inPlaywright];
}

function stepsNamed(names: readonly string[], among: Suites, noun: string): readonly Step[] {
  const expected = `Expected one or more of these ${noun}: ${Object.keys(among).join(", ")}`;
  if (names.length === 0) refuse(expected);
  for (const name of names) if (!Object.hasOwn(among, name)) refuse(`Unknown name "${name}". ${expected}`);
  return [...new Set(names.flatMap((name) => among[name] ?? []))];
}

/** `title` says what a full run tested, and how to repeat it. */
type Plan = {
  readonly steps: readonly Step[];
  readonly env?: Record<string, string>;
  readonly title?: string;
};

function fullRunOf(wanted: readonly string[]): Plan {
  if (seedCount !== undefined) refuse("A full run plays every seed. Unset FAULTLINE_SEEDS.");
  const seed = process.env.FAULTLINE_FIRST_SEED ? firstSeed : randomInt(1_000, 900_000_000);
  const parts = fullRunParts(seed);
  const names = wanted.length > 0 ? wanted : Object.keys(parts);
  const git = spawnSync("git", ["describe", "--always", "--dirty"], { encoding: "utf8" });
  const commit = git.status === 0 ? git.stdout.trim() : "an unknown commit";
  return {
    steps: stepsNamed(names, parts, "parts"),
    env: { FAULTLINE_FULL: "1", FAULTLINE_FIRST_SEED: String(seed) },
    title: `Full run (${names.join(", ")}) of ${commit}, with FAULTLINE_FIRST_SEED=${seed}`,
  };
}

function planFor(args: readonly string[]): Plan {
  if (args[0] === "--full") return fullRunOf(args.slice(1));
  const at = args.includes("--files") ? args.indexOf("--files") : args.length;
  const files = args.slice(at + 1);
  return { steps: files.length > 0 ? stepsForFiles(files) : stepsNamed(args.slice(0, at), suites, "suites") };
}

async function run({ name, args }: Step, settings: Plan["env"]) {
  const report = reportOf(name);
  rmSync(report, { force: true });
  const startMs = performance.now();
  const folder = mkdtempSync(join(tmpdir(), "faultline-run-"));
  const missing = join(folder, "missing-programs.txt");
  const env = {
    ...process.env,
    ...settings,
    PLAYWRIGHT_JUNIT_OUTPUT_FILE: report,
    MISSING_PROGRAMS_FILE: missing,
  };
  const child = spawn(process.execPath, args, { stdio: ["ignore", "inherit", "inherit"], env });
  const [exitCode] = await once(child, "close");
  const outcomes = [...outcomesOf(name, exitCode === 0), ...failuresToInstall(missing)];
  rmSync(folder, { recursive: true });
  return { name, tookMs: performance.now() - startMs, outcomes };
}

function failuresToInstall(list: string) {
  if (!process.env.FAULTLINE_REQUIRE_PROGRAMS || !existsSync(list)) return [];
  const programs = new Set(readFileSync(list, "utf8").trim().split("\n"));
  return [...programs].map((program) => ({ name: `${program} is not installed`, status: "failed" }));
}

function outcomesOf(name: string, hasSucceeded: boolean) {
  const report = reportOf(name);
  const tests = existsSync(report)
    ? readFileSync(report, "utf8").split("<testcase").slice(1).map(outcomeOf)
    : [];
  // A runner can also fail outside any test.
  if (!hasSucceeded && tests.every(({ status }) => status !== "failed"))
    return [...tests, { name, status: "failed" }];
  return tests.length > 0 ? tests : [{ name, status: "passed" }];
}

const entities: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };
const fromXml = (text: string) => text.replace(/&(\w+);/g, (whole, name) => entities[name] ?? whole);

function outcomeOf(testcase: string) {
  const [file, title] = [/ classname="(.*?)"/s, / name="(.*?)"/s].map((field) => field.exec(testcase)?.[1]);
  const failure = /<(?:failure|error)\b[^>]*>(.*?)(?:<\/(?:failure|error)>|$)/s
    .exec(testcase)?.[1]
    ?.slice(0, 1500);
  const status = failure !== undefined ? "failed" : testcase.includes("<skipped") ? "skipped" : "passed";
  return { name: fromXml(`${file}: ${title}${failure ?? ""}`), status };
}

const { steps, env, title } = planFor(process.argv.slice(2));
if (title) console.log(title);
const results: Awaited<ReturnType<typeof run>>[] = [];
for (const step of steps) {
  const result = await run(step, env);
  results.push(result);
  // Without a build, every browser test would wait for its timeout.
  if (step === build && result.outcomes[0]?.status === "failed") break;
}

const outcomes = results.flatMap((result) => result.outcomes);
const count = (status: string) => outcomes.filter((each) => each.status === status).length;
// Failures are repeated here because a CI log may keep only its end.
for (const { name, status } of outcomes) if (status !== "passed") console.log(`${status}: ${name}`);
console.log(`\n${results.map(({ name, tookMs }) => `${name} ${Math.round(tookMs / 1000)} s`).join(", ")}`);
if (title) console.log(title);
console.log(`${count("passed")} passed, ${count("failed")} failed, ${count("skipped")} skipped`);
process.exitCode = count("failed") === 0 ? 0 : 1;
