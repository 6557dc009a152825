/**
 * Does what Vitest and Playwright cannot do for themselves: runs them with the type checker and the linter, and
 * prints one tally. Arguments are suites. After `--files`, test files replace the suites.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { normalize, resolve } from "node:path";
import { filesUnder } from "./architecture/files";
import { spawnInBackground } from "./background";

type Step = {
  readonly name: string;
  /** Arguments for Node itself: the shims in `node_modules/.bin` cannot be spawned on Windows. */
  readonly args: readonly string[];
  /** `background` takes the processor time that later steps leave idle. `alone` runs after all the others. */
  readonly mode?: "background" | "alone";
};

const reportOf = (name: string) => `${process.cwd()}/test-results/${name}.xml`;
const projects = (...names: readonly string[]) => names.map((name) => `--project=${name}`);

function vitest(name: string, args = projects(name)): Step {
  const output = ["--reporter=dot", "--reporter=junit", `--outputFile.junit=${reportOf(name)}`];
  return {
    name,
    args: ["node_modules/vitest/vitest.mjs", "run", "-c", "tests/vitest.config.ts", ...output, ...args],
  };
}

function playwright(name: string, args = projects(name)): Step {
  return {
    name,
    args: ["node_modules/@playwright/test/cli.js", "test", "-c", "tests", "--reporter=list,junit", ...args],
  };
}

const build = { name: "build", args: ["--import", "tsx", "server/build/package.ts"] };
const oneAtATime = (...names: readonly string[]) => [...projects(...names), "--workers=1"];

const suites: Readonly<Record<string, readonly Step[]>> = {
  code: [
    {
      name: "types",
      args: ["node_modules/typescript/bin/tsc", "--incremental", "false"],
      mode: "background",
    },
    {
      name: "lint",
      args: ["node_modules/@biomejs/biome/bin/biome", "ci", "--error-on-warnings", "."],
      mode: "background",
    },
    vitest("architecture"),
  ],
  unit: [vitest("unit")],
  node: [vitest("node", projects("unit", "server"))],
  sim: [{ ...vitest("sim", projects("sim", "mocked")), mode: "background" }],
  integration: [
    vitest("integration", projects("integration", "browser")),
    { ...vitest("timed-servers", projects("timed")), mode: "alone" },
  ],
  e2e: [build, playwright("stories", projects("windows", "stories")), playwright("untimed")],
  long: [
    build,
    playwright("long", oneAtATime("long", "long in windows")),
    { ...playwright("timed-browsers", oneAtATime("timed")), mode: "alone" },
  ],
  start: [{ name: "start", args: ["--import", "tsx", "tests/start-up.ts"] }],
};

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
  const inPlaywright = [build, playwright("specs", ["--workers=1", ...specs, ...flags])];
  return others.length === 0 ? inPlaywright : [inVitest, ...inPlaywright];
}

function stepsFor(args: readonly string[]): readonly Step[] {
  const at = args.includes("--files") ? args.indexOf("--files") : args.length;
  if (args.length > at + 1) return stepsForFiles(args.slice(at + 1));
  const names = args.slice(0, at);
  if (names.length === 0 || names.some((name) => !Object.hasOwn(suites, name)))
    refuse(`Expected one or more of these suites: ${Object.keys(suites).join(", ")}`);
  return [...new Set(names.flatMap((name) => suites[name] ?? []))];
}

async function run({ name, args, mode }: Step) {
  const report = reportOf(name);
  rmSync(report, { force: true });
  const startMs = performance.now();
  const env = { ...process.env, PLAYWRIGHT_JUNIT_OUTPUT_FILE: report };
  const child =
    mode === "background"
      ? spawnInBackground(args)
      : spawn(process.execPath, args, { stdio: ["ignore", "inherit", "inherit"], env });
  const [exitCode] = await once(child, "close");
  return { name, tookMs: performance.now() - startMs, outcomes: outcomesOf(name, exitCode === 0) };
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

const steps = stepsFor(process.argv.slice(2));
const running: ReturnType<typeof run>[] = [];
for (const step of steps.filter(({ mode }) => mode !== "alone")) {
  running.push(run(step));
  if (step.mode !== "background") await running.at(-1);
}
const results = await Promise.all(running);
for (const step of steps.filter(({ mode }) => mode === "alone")) results.push(await run(step));

const outcomes = results.flatMap((result) => result.outcomes);
const count = (status: string) => outcomes.filter((each) => each.status === status).length;
// Failures are repeated here because a CI log may keep only its end.
for (const { name, status } of outcomes) if (status !== "passed") console.log(`${status}: ${name}`);
console.log(`\n${results.map(({ name, tookMs }) => `${name} ${Math.round(tookMs / 1000)} s`).join(", ")}`);
console.log(`${count("passed")} passed, ${count("failed")} failed, ${count("skipped")} skipped`);
process.exitCode = count("failed") === 0 ? 0 : 1;
