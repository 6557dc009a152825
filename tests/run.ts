/**
 * Does what Vitest and Playwright cannot do for themselves: runs them in turn with the type checker and the linter,
 * and prints one tally. Arguments are suites. After `--files`, test files replace the suites.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { constants, setPriority } from "node:os";

type Step = {
  readonly name: string;
  /** Arguments for Node itself: the shims in `node_modules/.bin` cannot be spawned on Windows. */
  readonly args: readonly string[];
  /** `background` uses only the processor time that later steps leave idle. `alone` waits for such steps. */
  readonly mode?: "background" | "alone";
};

const reportOf = (name: string) => `${process.cwd()}/test-results/${name}.xml`;
const projects = (names: string) => names.split("+").map((name) => `--project=${name}`);

function vitest(name: string, args = projects(name)): Step {
  const output = ["--reporter=default", "--reporter=junit", `--outputFile.junit=${reportOf(name)}`];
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
/** Tests over real sockets mostly wait, so they get more workers than a small machine has cores. */
const waiting = (name: string) => vitest(name, [...projects(name), "--maxWorkers=3"]);

const suites: Readonly<Record<string, readonly Step[]>> = {
  code: [
    {
      name: "types",
      args: ["node_modules/typescript/bin/tsc", "--incremental", "false"],
      mode: "background",
    },
    { name: "lint", args: ["node_modules/@biomejs/biome/bin/biome", "ci", "."], mode: "background" },
    vitest("architecture"),
  ],
  unit: [vitest("unit")],
  node: [waiting("unit+server")],
  sim: [{ ...vitest("sim+mocked"), mode: "background" }],
  integration: [waiting("integration+browser"), vitest("failover")],
  e2e: [build, playwright("windows+stories"), { ...playwright("untimed"), mode: "background" }],
  long: [build, playwright("long"), { ...playwright("long in windows"), mode: "alone" }],
};

function stepsFor(args: readonly string[]): readonly Step[] {
  const at = args.includes("--files") ? args.indexOf("--files") : args.length;
  const files = args.slice(at + 1);
  if (files.some((file) => file.includes(".spec."))) return [build, playwright("files", files)];
  if (files.length > 0) return [vitest("files", files)];
  return args.slice(0, at).flatMap((name) => {
    const steps = suites[name];
    if (steps === undefined) throw new Error(`expected one or more of: ${Object.keys(suites).join(", ")}`);
    return steps;
  });
}

async function run({ name, args, mode }: Step) {
  const report = reportOf(name);
  rmSync(report, { force: true });
  const env = { ...process.env, PLAYWRIGHT_JUNIT_OUTPUT_FILE: report };
  // Through a pipe, a background runner prints plain lines instead of redrawing another runner's progress.
  const output = mode === "background" ? "pipe" : "inherit";
  const child = spawn(process.execPath, args, { stdio: ["ignore", output, "inherit"], env });
  child.stdout?.pipe(process.stdout);
  if (mode === "background" && child.pid !== undefined)
    setPriority(child.pid, constants.priority.PRIORITY_LOW);
  const [exitCode] = await once(child, "close");
  const tests = existsSync(report)
    ? readFileSync(report, "utf8").split("<testcase").slice(1).map(outcomeOf)
    : [];
  // A runner can also fail outside any test.
  if (exitCode !== 0 && tests.every(({ status }) => status !== "failed"))
    return [...tests, { name, status: "failed" }];
  return tests.length > 0 ? tests : [{ name, status: "passed" }];
}

function outcomeOf(testcase: string) {
  const [file, title] = [/ classname="(.*?)"/s, / name="(.*?)"/s].map((field) => field.exec(testcase)?.[1]);
  const failure = /<(?:failure|error)\b[^>]*>(.*?)(?:<\/(?:failure|error)>|$)/s
    .exec(testcase)?.[1]
    ?.slice(0, 1500);
  const status = failure !== undefined ? "failed" : testcase.includes("<skipped") ? "skipped" : "passed";
  return { name: `${file}: ${title}${failure ?? ""}`, status };
}

const running: ReturnType<typeof run>[] = [];
for (const step of new Set(stepsFor(process.argv.slice(2)))) {
  if (step.mode === "alone") await Promise.all(running);
  running.push(run(step));
  if (step.mode !== "background") await running.at(-1);
}
const outcomes = (await Promise.all(running)).flat();
const count = (status: string) => outcomes.filter((each) => each.status === status).length;
// Failures are repeated here because a CI log may keep only its end.
for (const { name, status } of outcomes) if (status !== "passed") console.log(`${status}: ${name}`);
console.log(`\n${count("passed")} passed, ${count("failed")} failed, ${count("skipped")} skipped`);
process.exitCode = count("failed") === 0 ? 0 : 1;
