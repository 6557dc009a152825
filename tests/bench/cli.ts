import { spawnSync } from "node:child_process";
import { hasProgram } from "../support/programs";
import { benchAbandoned } from "./abandoned";
import { benchAir } from "./air";
import { benchClass } from "./class";
import { benchEngine } from "./engine";
import { benchExperiments } from "./experiments";
import { benchFailover } from "./failover";
import { benchGrowth } from "./growth";
import { hallParts } from "./hall";
import { benchLeaderCpu, benchPrimaryCpu, benchThrottledLeader } from "./leading-phone";
import { benchLecture } from "./lecture";
import { benchLong } from "./long";
import { benchLossyLink } from "./lossy-link";
import { benchMemory } from "./memory";
import { benchMerge } from "./merge";
import { benchMesh } from "./mesh";
import { benchPage } from "./page";
import { benchReplicate } from "./replicate";
import { benchReport } from "./report";
import { benchScreen } from "./screen";
import { benchCutClass, benchSchool, benchServer } from "./server";
import { benchServers } from "./servers";
import { benchSim } from "./sim";
import { benchFewerSites, benchSlowPrimary } from "./slow-primary";
import { benchSolo } from "./solo";
import { benchStored } from "./stored";
import { benchVerdict } from "./verdict";
import { benchVisitor } from "./visitor";
import { benchWaits } from "./waits/waits";
import { benchHeal, benchWifi } from "./wifi";

type Bench = {
  readonly run: () => Promise<void>;
  /** Needs a production build. */
  readonly needsBuild?: true;
  /** An external program that must be installed. */
  readonly program?: string;
};

/** Each benchmark measures the product and its baseline side by side, in the same run. */
const benches: Readonly<Record<string, Bench>> = {
  mesh: { run: benchMesh },
  replicate: { run: benchReplicate, needsBuild: true },
  failover: { run: benchFailover, needsBuild: true },
  page: { run: benchPage, needsBuild: true },
  sim: { run: benchSim },
  engine: { run: benchEngine },
  wifi: { run: benchWifi },
  heal: { run: benchHeal },
  "slow-primary:kept": { run: benchSlowPrimary, needsBuild: true },
  "slow-primary:fewer": { run: benchFewerSites, needsBuild: true },
  "leading-phone:primary": { run: benchPrimaryCpu, needsBuild: true },
  "leading-phone:leader": { run: benchLeaderCpu, needsBuild: true },
  "leading-phone:throttled": { run: benchThrottledLeader, needsBuild: true },
  "lossy-link": { run: benchLossyLink },
  memory: { run: benchMemory },
  merge: { run: benchMerge },
  growth: { run: benchGrowth },
  server: { run: benchServer, needsBuild: true },
  school: { run: benchSchool, needsBuild: true },
  cut: { run: benchCutClass, needsBuild: true },
  long: { run: benchLong, needsBuild: true },
  lecture: { run: benchLecture },
  report: { run: benchReport, needsBuild: true, program: "prlimit" },
  experiments: { run: benchExperiments },
  abandoned: { run: benchAbandoned },
  stored: { run: benchStored },
  visitor: { run: benchVisitor, needsBuild: true },
  servers: { run: benchServers, program: "redis-server" },
  class: { run: benchClass, needsBuild: true },
  solo: { run: benchSolo },
  verdict: { run: benchVerdict },
  waits: { run: benchWaits, needsBuild: true },
  screen: { run: benchScreen },
  "hall:air": { run: benchAir },
  ...Object.fromEntries(
    Object.entries(hallParts).map(([part, run]) => [`hall:${part}`, { run, needsBuild: true }]),
  ),
};

/** `hall` selects all of its parts, and `hall:cpu` only one. */
const selects = (given: string, name: string) => name === given || name.startsWith(`${given}:`);

async function main(): Promise<number> {
  const names = process.argv.slice(2);
  const unknown = names.find((given) => !Object.keys(benches).some((name) => selects(given, name)));
  if (unknown !== undefined) {
    process.stderr.write(
      `unknown benchmark ${unknown}: expected one of ${Object.keys(benches).join(", ")}\n`,
    );
    return 2;
  }
  const wanted = Object.entries(benches).filter(
    ([name]) => names.length === 0 || names.some((given) => selects(given, name)),
  );
  const runnable = wanted.filter(([name, { program }]) => {
    if (program === undefined || hasProgram(program)) return true;
    process.stderr.write(`${name} was skipped: it needs ${program}, which is not installed.\n`);
    return false;
  });
  if (runnable.some(([, { needsBuild }]) => needsBuild === true)) {
    // Build output goes to stderr: stdout carries only JSON results. On Windows, npm needs a shell.
    const { status } = spawnSync("npm run build", {
      shell: true,
      stdio: ["ignore", process.stderr, "inherit"],
    });
    if (status !== 0) return 2;
  }
  for (const [, { run }] of runnable) await run();
  return runnable.length === wanted.length ? 0 : 2;
}

process.exitCode = await main();
