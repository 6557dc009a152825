import { spawn } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { constants, setPriority, tmpdir } from "node:os";
import { join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { print } from "../lib/tools/print";
import { ensureChromium, ensureFirefox, ensureHeadlessShell } from "./ensure-browsers";
import { ensureServers } from "./ensure-servers";

/** What one step of the suite came to. A step that could not run at all is one failure with its own name. */
type Tally = { readonly passed: number; readonly failures: readonly string[] };
/** How a step runs a program: shown as it goes, or out of the way of the others. */
type Runs = (
  program: string,
  args: readonly string[],
  env?: Readonly<Record<string, string>>,
) => Promise<boolean>;
type Step = {
  readonly name: string;
  readonly run: (runs: Runs) => Promise<Tally>;
};
type Suite = {
  readonly steps: readonly Step[];
  /** They compute and have no hurry, so they take the time that the steps spend waiting, one after the other. */
  readonly beside?: readonly Step[];
};

const reports = mkdtempSync(join(tmpdir(), "faultline-tests-"));
const bin = (name: string) => join("node_modules", ".bin", name);

/** Runs a program; true when it exits 0. Given a `log`, it writes there and lets everybody else go first. */
function start(log: number | null): Runs {
  return (program, args, env = {}) =>
    new Promise((resolve) => {
      const output = log ?? "inherit";
      const stdio = ["ignore", output, output] as const;
      const child = spawn(program, args, { stdio: [...stdio], env: { ...process.env, ...env } });
      if (log !== null && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
      child.once("error", () => resolve(false));
      child.once("exit", (status) => resolve(status === 0));
    });
}

function command(name: string, program: string, ...args: string[]): Step {
  const run = async (runs: Runs) =>
    (await runs(program, args)) ? { passed: 1, failures: [] } : { passed: 0, failures: [name] };
  return { name, run };
}

/** A runner that writes a JSON report, which is believed only together with its exit status. */
function counted(
  name: string,
  run: (runs: Runs, report: string) => Promise<boolean>,
  read: (report: string) => Tally,
): Step {
  return {
    name,
    async run(runs) {
      const report = join(reports, `${name.replaceAll(" ", "-")}.json`);
      const succeeded = await run(runs, report);
      const { passed, failures } = readTally(report, read);
      const silent = failures.length === 0 && (!succeeded || passed === 0);
      return { passed, failures: silent ? [`${name} did not run to its end`] : failures };
    },
  };
}

function readTally(report: string, read: (report: string) => Tally): Tally {
  try {
    return read(readFileSync(report, "utf8"));
  } catch {
    return { passed: 0, failures: [] };
  }
}

function vitest(name: string, ...args: string[]): Step {
  const all = ["run", "--config", "tests/vitest.config.ts", "--root", ".", ...args];
  return counted(
    name,
    (runs, report) =>
      runs(bin("vitest"), [...all, "--reporter=default", "--reporter=json", `--outputFile.json=${report}`]),
    (text) => {
      const { numPassedTests, testResults }: VitestReport = JSON.parse(text);
      const failures = testResults
        .filter((file) => file.status === "failed")
        .flatMap(({ name: path, assertionResults }) => {
          const failed = assertionResults.filter((test) => test.status === "failed");
          const file = relative(".", path);
          return failed.length === 0
            ? [file]
            : failed.map((test) => told(`${file} › ${test.fullName}`, test.failureMessages[0]));
        });
      return { passed: numPassedTests, failures };
    },
  );
}

/** A failure with the beginning of its reason, for whoever has only the end of a log. */
function told(name: string, reason = ""): string {
  return `${name}\n${stripVTControlCharacters(reason)
    .replaceAll(/\n\s*\n/g, "\n")
    .slice(0, 900)}`;
}

/** Only what is read of the reports. */
type VitestReport = {
  readonly numPassedTests: number;
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages: readonly string[];
    }[];
  }[];
};
type Stories = {
  readonly suites?: readonly Stories[];
  readonly specs: readonly {
    readonly file: string;
    readonly title: string;
    readonly tests: readonly {
      readonly status: string;
      readonly results: readonly { readonly errors: readonly { readonly message: string }[] }[];
    }[];
  }[];
};
type PlaywrightReport = {
  readonly stats: { readonly expected: number };
  readonly suites: readonly Stories[];
};

/** One that passed only when it was tried again has failed too. */
function failedStories({ suites = [], specs }: Stories): string[] {
  const failed = specs.filter(({ tests }) => tests.some(({ status }) => /unexpected|flaky/.test(status)));
  return [
    ...failed.map(({ file, title, tests }) =>
      told(`${file} › ${title}`, tests[0]?.results[0]?.errors[0]?.message),
    ),
    ...suites.flatMap(failedStories),
  ];
}

function playwright(name: string, ...more: string[]): Step {
  const args = ["test", "--config", "tests/playwright.config.ts", ...more];
  return counted(
    name,
    (runs, report) => runs(bin("playwright"), args, { PLAYWRIGHT_JSON_OUTPUT_NAME: report }),
    (text) => {
      const { stats, suites }: PlaywrightReport = JSON.parse(text);
      return { passed: stats.expected, failures: suites.flatMap(failedStories) };
    },
  );
}

/** Tests in real time, of servers, sockets and tabs: they wait more than they work. */
const live = ["tests/server", "tests/contract", "tests/unit/session", "tests/unit/net/page.test.ts"];
/** It puts other modules in the place of the product's, which nobody else may see. */
const replacing = "tests/sim/rules.test.ts";
/** It promises seconds of several servers at once, which other tests in a hurry would break. */
const failover = "tests/server/failover.test.ts";
/** Test files share their modules, which takes half of the time. */
const shared = "--no-isolate";
const liveArgs = [shared, ...live, `--exclude=${failover}`];
/** Functions of their input alone. */
const pure = [
  "--project=node",
  shared,
  `--exclude=${replacing}`,
  ...live.map((place) => `--exclude=${place}${place.endsWith(".ts") ? "" : "/**"}`),
];

const code: readonly Step[] = [
  command("types", bin("tsc"), "-p", ".", "--incremental", "false"),
  command("lint", bin("biome"), "ci", "."),
];
const build = command("build", bin("tsx"), "server/deploy/package.ts");
const stories = [build, playwright("end to end", "--project=windows", "--project=stories")];
const computing = [vitest("pure", ...pure), vitest("replaced modules", "--project=node", replacing)];
const waiting = vitest(
  "live",
  ...["--project=node", "--project=browser", "--maxWorkers=3"],
  ...liveArgs,
  "tests/browser",
);
const fast = vitest(
  "fast",
  ...pure,
  "--exclude=tests/unit/corpus.test.ts",
  ...["tests/architecture", "tests/unit", "tests/golden", "tests/sim/invariants"],
);
const suites: Readonly<Record<string, Suite>> = {
  code: { steps: [...code, vitest("architecture", "--project=node", "tests/architecture")] },
  unit: { steps: [vitest("live", "--project=node", ...liveArgs)], beside: computing },
  fast: { steps: [...code, fast] },
  e2e: { steps: stories },
  // A lesson with eight pages needs the machine for itself.
  long: {
    steps: [build, playwright("long stories", "--project=long", "--project=long in windows", "--workers=1")],
  },
  // Some steps promise a time. What is beside them gives way to them at once.
  all: {
    steps: [...code, waiting, vitest("failover", "--project=node", failover), ...stories],
    beside: computing,
  },
};

async function main(): Promise<void> {
  const name = process.argv[2] ?? "all";
  const suite = suites[name];
  if (suite === undefined) {
    process.stderr.write(`unknown suite ${name}: expected one of ${Object.keys(suites).join(", ")}\n`);
    process.exit(2);
  }
  // While somebody waits for an answer, ten seeds of every kind of cluster say most of what a hundred would.
  if (name === "fast") process.env.FAULTLINE_SEEDS = "10";
  if (name !== "code" && name !== "fast") {
    ensureChromium({ say: print });
    ensureHeadlessShell({ say: print });
  }
  if (name === "all" || name === "e2e") ensureFirefox({ say: print });
  if (name === "all" || name === "unit" || name === "e2e") ensureServers({ say: print });
  const tallies: Tally[] = [];
  const beside = runBeside(suite.beside ?? []);
  for (const step of suite.steps) {
    print(`\n== ${step.name}\n`);
    const { tally, line } = await timed(step, start(null));
    print(line);
    tallies.push(tally);
  }
  tallies.push(...(await beside));
  rmSync(reports, { recursive: true, force: true });
  const passed = tallies.reduce((sum, tally) => sum + tally.passed, 0);
  const failures = tallies.flatMap((tally) => tally.failures);
  // Thousands of lines came before: who reads only the end must find what to mend.
  for (const failure of failures) print(`\nFAILED ${failure}`);
  print(`\n${passed} passed, ${failures.length} failed\n`);
  process.exit(failures.length === 0 ? 0 : 1);
}

/** What each has to say is shown in one piece at its end. */
async function runBeside(steps: readonly Step[]): Promise<Tally[]> {
  const tallies: Tally[] = [];
  const file = join(reports, "beside.log");
  for (const step of steps) {
    const log = openSync(file, "w");
    const { tally, line } = await timed(step, start(log));
    closeSync(log);
    print(`\n== ${step.name}, beside the others\n${readFileSync(file, "utf8")}${line}`);
    tallies.push(tally);
  }
  return tallies;
}

async function timed(step: Step, runs: Runs): Promise<{ readonly tally: Tally; readonly line: string }> {
  const startedAt = Date.now();
  const tally = await step.run(runs);
  const seconds = ((Date.now() - startedAt) / 1000).toFixed(1);
  const line = `== ${step.name}: ${tally.passed} passed, ${tally.failures.length} failed, ${seconds} s\n`;
  return { tally, line };
}

await main();
