/**
 * Runs the named suites one after another and prints one tally. Which tests exist, and how they run, is in the Vitest
 * and Playwright projects.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { constants, setPriority } from "node:os";

/** Arguments for Node itself: the shims in `node_modules/.bin` cannot be spawned on Windows. */
type Step = {
  readonly name: string;
  readonly args: readonly string[];
  readonly inBackground?: boolean;
  readonly alone?: boolean;
};
type Outcome = {
  readonly name: string;
  readonly status: "passed" | "failed" | "skipped";
  readonly detail?: string | undefined;
};

const reportOf = (name: string) => `${process.cwd()}/test-results/${name}.xml`;
const flags = (projects: readonly string[]) => projects.map((project) => `--project=${project}`);

function vitest(projects: readonly string[], ...more: string[]): Step {
  const name = projects.join("+");
  const output = ["--reporter=default", "--reporter=junit", `--outputFile.junit=${reportOf(name)}`];
  return {
    name,
    args: [
      "node_modules/vitest/vitest.mjs",
      "run",
      "--config=tests/vitest.config.ts",
      "--root=.",
      ...output,
      ...flags(projects),
      ...more,
    ],
  };
}

function playwright(projects: readonly string[], ...more: string[]): Step {
  const args = [
    "node_modules/@playwright/test/cli.js",
    "test",
    "--config=tests/playwright.config.ts",
    "--reporter=list,junit",
  ];
  return { name: projects.join("+"), args: [...args, ...flags(projects), ...more] };
}

const build = { name: "build", args: ["--import", "tsx", "server/build/package.ts"] };

const suites: Readonly<Record<string, readonly Step[]>> = {
  code: [
    { name: "types", args: ["node_modules/typescript/bin/tsc", "-p", ".", "--incremental", "false"] },
    { name: "lint", args: ["node_modules/@biomejs/biome/bin/biome", "ci", "."] },
    vitest(["architecture"]),
  ],
  // These two only compute, so they use the processor time that the suites after them spend waiting.
  unit: [{ ...vitest(["unit"]), inBackground: true }],
  sim: [{ ...vitest(["sim", "mocked"]), inBackground: true }],
  server: [vitest(["server"], "--maxWorkers=3")],
  integration: [vitest(["integration", "browser"], "--maxWorkers=3"), vitest(["failover"])],
  e2e: [build, playwright(["windows", "stories"])],
  // A lesson with eight pages needs the machine to itself.
  long: [build, { ...playwright(["long", "long in windows"], "--workers=1"), alone: true }],
};

async function run({ name, args, inBackground }: Step): Promise<readonly Outcome[]> {
  const report = reportOf(name);
  rmSync(report, { force: true });
  const env = { ...process.env, PLAYWRIGHT_JUNIT_OUTPUT_FILE: report };
  const child = spawn(process.execPath, args, { stdio: ["ignore", "inherit", "inherit"], env });
  if (inBackground && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  const [exitCode] = await once(child, "exit");
  const tests = existsSync(report) ? testsIn(readFileSync(report, "utf8")) : [];
  // A runner can also fail outside any test.
  if (exitCode !== 0 && tests.every(({ status }) => status !== "failed"))
    return [...tests, { name, status: "failed" }];
  return tests.length > 0 ? tests : [{ name, status: "passed" }];
}

function testsIn(junit: string): Outcome[] {
  return junit
    .split("<testcase")
    .slice(1)
    .map((test) => ({
      name: `${/ classname="(.*?)"/s.exec(test)?.[1]}: ${/ name="(.*?)"/s.exec(test)?.[1]}`,
      status: /<(failure|error)\b/.test(test) ? "failed" : test.includes("<skipped") ? "skipped" : "passed",
      detail: /<(?:failure|error)\b[^>]*>(.*?)<\/(?:failure|error)>/s.exec(test)?.[1]?.slice(0, 1500),
    }));
}

const names = process.argv.slice(2);
if (names.length === 0 || !names.every((name) => Object.hasOwn(suites, name))) {
  console.error(`expected one or more of: ${Object.keys(suites).join(", ")}`);
  process.exit(2);
}
mkdirSync("test-results", { recursive: true });
const running: Promise<readonly Outcome[]>[] = [];
for (const step of new Set(names.flatMap((name) => suites[name] ?? []))) {
  if (step.alone) await Promise.all(running);
  running.push(run(step));
  if (!step.inBackground) await running.at(-1);
}
const outcomes = (await Promise.all(running)).flat();
const count = (status: Outcome["status"]) => outcomes.filter((each) => each.status === status).length;
// Failures are repeated here because a CI log may keep only its end.
for (const { name, status, detail = "" } of outcomes)
  if (status !== "passed") console.log(`${status}: ${name}${detail}`);
console.log(`\n${count("passed")} passed, ${count("failed")} failed, ${count("skipped")} skipped`);
process.exitCode = count("failed") === 0 ? 0 : 1;
