import { defineConfig, type PlaywrightTestConfig } from "@playwright/test";
import { chromiumFlags, findChromium, headlessShell } from "./support/find-chromium";
import { root } from "./support/root";
import { isFullRun } from "./support/seeds";

const executablePath = findChromium();
/** Full Chromium, which throttles background tabs. */
const fullChromium = { ...(executablePath === null ? {} : { executablePath }), args: chromiumFlags };
/** Specs that need full Chromium: several tabs in one window, or a plain-HTTP LAN origin. */
const fullChromiumSpecs = ["e2e/separate-tabs.spec.ts", "e2e/network.spec.ts"];
/** Whole acts or many presets. */
const long = /@long/;
/** These depend on an upper bound on real time, so they need an idle machine. */
const timed = /@timed/;
/** These keep a core busy but run no cluster, so they alone may run two at a time. */
const untimed = /@untimed/;

/** These run Windows' Node under Wine. */
const wine = /@wine/;

/** Slow variants of a path that another test covers. */
const skipped = isFullRun ? [] : [/@full/];

const allSpecs = ["e2e/**/*.spec.ts", "a11y/**/*.spec.ts"];
const inWindows = { testMatch: fullChromiumSpecs, use: { launchOptions: fullChromium } };
const headless = {
  testMatch: allSpecs,
  testIgnore: fullChromiumSpecs,
  // Without a GPU, animations take much of a page's processor time. The specs in full Chromium keep them.
  use: { contextOptions: { reducedMotion: "reduce" } as const },
};

const projects: NonNullable<PlaywrightTestConfig["projects"]> = [
  { name: "windows", ...inWindows, grepInvert: [long, timed] },
  { name: "stories", ...headless, grepInvert: [long, timed, untimed, wine] },
  {
    name: "untimed",
    ...headless,
    grep: untimed,
    fullyParallel: true,
    timeout: 2_400_000,
    use: { ...headless.use, trace: "off" },
  },
  { name: "long", ...headless, grep: long },
  { name: "long in windows", ...inWindows, grep: long },
  { name: "wine", ...headless, grep: wine, timeout: 1_200_000 },
  { name: "timed", ...headless, grep: timed },
];

/** End-to-end tests. There is no `webServer`: fixtures start the servers, so that tests can kill and restart them. */
export default defineConfig({
  testDir: ".",
  // Playwright empties a project's folder while other projects may be writing results.
  projects: projects.map((project) => ({
    ...project,
    grepInvert: [project.grepInvert ?? [], skipped].flat(),
    outputDir: `${root}test-results/${project.name}`,
  })),
  // Generous timeouts, meant to catch hangs but not slow machines.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  // A tab that is starved of processor time misses its heartbeats, which causes a real failover.
  workers: 1,
  retries: 0,
  forbidOnly: true,
  reporter: "list",
  use: {
    launchOptions: headlessShell(),
    // Otherwise a missing button is awaited until the whole test times out.
    actionTimeout: 120_000,
    // Snapshots and video would slow every tab. For those, run the test again with `--trace on`.
    trace: { mode: "retain-on-failure", screenshots: false, snapshots: false },
    screenshot: "only-on-failure",
  },
});
