import { availableParallelism } from "node:os";
import { playwright } from "@vitest/browser-playwright";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { headlessShell } from "./support/find-chromium.ts";
import { longRunFlags, shortRunFlags } from "./support/node-flags.ts";
import { root } from "./support/root.ts";
import { firstSeed } from "./support/seeds.ts";

/** These start other programs, handle hundreds of sockets or long traces, or run traffic in real time. */
const integration = [
  "tests/contract/{lab-store,progress-format,released-merge,released-seats,released-server}.test.ts",
  "tests/server/{capacity,deploy,fewer-sites,hall-seating,lesson,long-trace,peers,storage,subscribers,trace}.test.ts",
  "tests/server/{backup,blackout,bots-restart,full-disk,rest,sqlite-drivers}.test.ts",
  "tests/unit/tab/{changed-clock,class,failing-storage}.test.ts",
];
/** These run in real time, and wait more than they compute. */
const realTime = ["tests/{server,contract,unit/tab}/**/*.test.ts", "tests/unit/cluster/net/page.test.ts"];
/** These assert an upper bound on real time, so nothing else may run beside them. */
const timed = [
  "tests/server/{failover,kill,slow-network}.test.ts",
  "tests/contract/swallowed-websocket.test.ts",
  "tests/unit/tab/seat.test.ts",
];
/** These replace or reload modules, which needs Vite's module runner and a process for each file. */
const mocked = [
  "tests/contract/released-drafts.test.ts",
  "tests/sim/rules.test.ts",
  "tests/server/banner.test.ts",
  "tests/unit/cluster/runtime/compression.test.ts",
];
/** Too slow for the gate, at five seconds or more each. Most play whole classes. */
const classes = [
  "tests/contract/released-classes.test.ts",
  "tests/server/{act-result,comparison,lecture-path,offline-outage}.test.ts",
  "tests/server/{one-cluster,operators,outage-clock,polls,recap,receipts,restart,seats,server-lost}.test.ts",
  "tests/server/{absent-students,map-paths,second-fault,storyboard,write-task}.test.ts",
  "tests/server/{aisle,half-the-room,joint-faults,new-disks,prediction-marks,predictions,unusual-outcome,what-if*}.test.ts",
  "tests/server/{commentary,durations,endings,hang-up,late-upload,live-report,offline-text,tiles}.test.ts",
  "tests/server/{overlapping-faults,phones-in-a-split,recovery-results,report-rounds}.test.ts",
  "tests/server/{server-outage,since-fault,store-outage,try-page}.test.ts",
  "tests/server/{experiments,lost-write-count,student-text}.test.ts",
  "tests/unit/cluster/engine/heal.test.ts",
  "tests/unit/app/{learn/challenges/playback,shared/map/geometry,shared/map/large-classes}.test.ts",
  "tests/unit/{missing-programs,simulator/verify/guarantees,teaching/compare/compare}.test.ts",
];
/** Too slow for the gate: these play every act, exercise or design. */
const lessons = [
  "tests/golden/learn.test.ts",
  "tests/sim/{choices,controls,design-briefs,exercise,large-class,lectures-storyboard,load-screens}.test.ts",
  "tests/sim/{act-statements,restless-class,storyboard,timelines,unruly-classes,verdicts}.test.ts",
  "tests/unit/app/{learn/challenges/hand-ins,teach/lesson/lesson}.test.ts",
];
/** Too slow for the gate: these play every preset, setting, planted bug or documented example. */
const systems = [
  "tests/property/site-failover.test.ts",
  "tests/server/cli.test.ts",
  "tests/sim/{bundled,calm,capacity,check-cli,cli,deciders,examples,expected-*,late-traces,live-switches}.test.ts",
  "tests/sim/{long-partition,measured,mechanisms,messages,mutants,outages,routing-and-failback,settings}.test.ts",
  "tests/sim/{act-result,fault-results,one-rule,pictures,refused-steps,split-brain-and-vectors}.test.ts",
  "tests/sim/{standbys,switches,unruly-class-regressions,unruly-turnover,values,why-pictures}.test.ts",
  "tests/unit/corpus.test.ts",
];
/** Too slow for the gate, at half a minute or more each: these check screens and results against a ledger. */
const ledgers = [
  "tests/server/{agreement,certain-receipts,claims,full-room-merge,merge-ledger,unruly-class,voting-apart}.test.ts",
  "tests/sim/{downtime,holdings,incidents,joint-faults,lost-write-count,unruly-open-lab}.test.ts",
  "tests/unit/simulator/playback/downtime.test.ts",
];

const loader = `--import=${new URL("./loader/register.js", import.meta.url)}`;
const longRunning = { execArgv: [...longRunFlags, loader] };
/** Coverage is mapped to the sources through Vite's transforms. */
const isCoverage = process.argv.includes("--coverage");

function inNode(
  name: string,
  test: NonNullable<TestProjectInlineConfiguration["test"]>,
): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: {
      name,
      // Sharing modules between test files halves the time.
      isolate: false,
      execArgv: [...shortRunFlags, loader],
      experimental: { viteModuleRunner: isCoverage, nodeLoader: false },
      ...test,
    },
  };
}

/** Vitest starts with the largest files. These are small but take longest, so a run would end on one core. */
const longest = /\/sim\/(bundled|choices|controls|expected-|invariants-|lectures-|outages)/;

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const rank = ({ moduleId }: TestSpecification) => (longest.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  root,
  resolve: { alias: { "@": root } },
  test: {
    // By default Vitest leaves one core idle, which is half of a two-core machine.
    maxWorkers: availableParallelism(),
    coverage: { include: ["{app,lib,server}/**/*.{ts,tsx}"], reporter: ["text-summary", "html"] },
    // Generous timeouts, meant to catch hangs but not slow machines.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { interval: 20, timeout: 60_000 } },
    // Vitest notes each import for watch mode without waiting, so a test file can end first. It ignores the resulting
    // error itself, except on Node 20.
    onUnhandledError: ({ message }) => !message.includes('Closing rpc while "ensureModuleGraphEntry"'),
    provide: { firstSeed },
    setupFiles: ["tests/support/seed-properties.ts"],
    sequence: { sequencer: LongestFirst },
    projects: [
      inNode("architecture", { include: ["tests/architecture/**/*.test.ts"] }),
      inNode("unit", {
        include: ["tests/{unit,golden}/**/*.test.ts"],
        exclude: [...realTime, ...mocked, ...classes, ...lessons, ...systems, ...ledgers],
      }),
      inNode("server", {
        include: realTime,
        exclude: [...integration, ...mocked, ...timed, ...classes, ...systems, ...ledgers],
      }),
      inNode("classes", { include: classes }),
      inNode("sim", {
        include: ["tests/{property,sim}/**/*.test.ts"],
        exclude: [...mocked, ...lessons, ...systems, ...ledgers],
        ...longRunning,
      }),
      { extends: true, test: { name: "mocked", include: mocked, execArgv: shortRunFlags } },
      inNode("lessons", { include: lessons, ...longRunning }),
      inNode("systems", { include: [...systems, ...ledgers], ...longRunning }),
      inNode("integration", { include: integration }),
      // Vitest refuses to run projects with different numbers of workers in one group.
      inNode("timed", { include: timed, fileParallelism: false, sequence: { groupOrder: 1 } }),
      {
        extends: true,
        // Pre-bundled, because discovering them during a test makes Vite reload the page.
        optimizeDeps: {
          include: [
            "yjs",
            "y-webrtc",
            "y-protocols/awareness",
            "socket.io-client",
            "zod",
            "idb",
            "fflate",
            "fast-check",
            "react",
            "react-dom",
            "react-dom/client",
          ],
        },
        test: {
          name: "browser",
          globalSetup: ["tests/browser/stun.ts"],
          include: ["tests/browser/**/*.test.ts"],
          browser: {
            enabled: true,
            connectTimeout: 600_000,
            headless: true,
            screenshotFailures: false,
            provider: playwright({
              launchOptions: headlessShell(),
            }),
            instances: [{ browser: "chromium" }],
          },
        },
      },
    ],
  },
});
