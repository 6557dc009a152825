/** Which tests run when. The runners' own configurations assign the files to projects. */

import { longRunFlags } from "./support/node-flags";

export type Step = {
  readonly name: string;
  /** Arguments for Node itself: the shims in `node_modules/.bin` cannot be spawned on Windows. */
  readonly args: readonly string[];
};
export type Suites = Readonly<Record<string, readonly Step[]>>;

export const reportOf = (name: string) => `${process.cwd()}/test-results/${name}.xml`;
const projects = (...names: readonly string[]) => names.map((name) => `--project=${name}`);

export function vitest(name: string, args = projects(name)): Step {
  const output = ["--reporter=dot", "--reporter=junit", `--outputFile.junit=${reportOf(name)}`];
  return {
    name,
    args: ["node_modules/vitest/vitest.mjs", "run", "-c", "tests/vitest.config.ts", ...output, ...args],
  };
}

export function playwright(name: string, args = projects(name)): Step {
  return {
    name,
    args: ["node_modules/@playwright/test/cli.js", "test", "-c", "tests", "--reporter=list,junit", ...args],
  };
}

const script = (name: string, ...args: readonly string[]): Step => ({
  name,
  args: ["--import", "tsx", ...args],
});
const bundled = (name: string, ...args: readonly string[]): Step => ({
  name,
  args: [...longRunFlags, "lib/cli/run-bundled.js", ...args],
});

export const build = script("build", "server/build/package.ts");
const seeds = vitest("seeds", projects("sim", "mocked"));
const lessons = vitest("lessons");
const systems = vitest("systems");
const stories = (half: 1 | 2) =>
  playwright(`stories-${half}`, [...projects("windows", "stories"), `--shard=${half}/2`]);
const layout = playwright("layout", [...projects("untimed"), "--workers=2"]);
const long = playwright("long", projects("long", "long in windows"));
const timed = playwright("timed-browsers", projects("timed"));

/** `.ci/run` has `code` and `node`, then `seeds` beside `drivers`, and then `smoke`. */
export const suites = {
  code: [
    { name: "types", args: ["node_modules/typescript/bin/tsc", "--incremental", "false"] },
    { name: "lint", args: ["node_modules/@biomejs/biome/bin/biome", "ci", "--error-on-warnings", "."] },
    vitest("architecture"),
  ],
  unit: [vitest("unit")],
  node: [vitest("node", projects("unit", "server"))],
  classes: [vitest("classes")],
  seeds: [seeds],
  drivers: [vitest("drivers", ["tests/server/sqlite-drivers.test.ts", "-t", "each driver opens"])],
  smoke: [build, playwright("smoke", ["--grep=@gate", "--max-failures=1"])],
  sim: [seeds, lessons, systems],
  start: [script("start", "tests/start-up.ts")],
  integration: [
    vitest("integration", projects("integration", "browser")),
    vitest("timed-servers", projects("timed")),
  ],
  e2e: [build, stories(1), stories(2), layout],
  long: [build, long, timed],
} satisfies Suites;

/** Every test and soak, in parts that can run side by side. */
export function fullRunParts(seed: number): Suites {
  const range = (count: number) => `--seeds=${seed}..${seed + count - 1}`;
  return {
    core: [...suites.code, ...suites.node, ...suites.classes, seeds],
    lessons: [lessons],
    systems: [systems],
    soaks: [
      // `core` plays the first seeds of each row.
      script("sim-soak", "tests/soak/sim.ts", `--seeds=${seed + 1_000}..${seed + 1_099}`),
      bundled("soak-claims", "tests/soak/claims.ts", range(1_000)),
      bundled("soak-oracle", "tests/soak/oracle.ts", range(1_000)),
      bundled("soak-merges", "tests/soak/merges.ts", range(50)),
      bundled("soak-class", "tests/soak/class.ts", range(20)),
      bundled("soak-class-turnover", "tests/soak/class.ts", "--turnover", range(10)),
      bundled("soak-class-open", "tests/soak/class.ts", "--no-lesson", range(200)),
      script("soak-server", "tests/soak/server.ts", `--seed=${seed}`),
    ],
    // It takes too long to share a part with the other soaks.
    lecture: [bundled("soak-lecture", "tests/soak/lecture.ts", `--seed=${seed}`)],
    wifi: [bundled("wifi-budget", "tests/bench/cli.ts", "hall:air")],
    servers: [...suites.start, ...suites.integration, build, timed],
    "stories-1": [build, stories(1)],
    "stories-2": [build, stories(2)],
    acts: [build, long],
    layout: [build, layout],
    windows: [build, playwright("windows", projects("wine"))],
  };
}
