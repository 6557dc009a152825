import { defineConfig } from "@playwright/test";
import { chromiumFlags, findChromium, headlessShell } from "./find-chromium";

const executablePath = findChromium();
/** Full Chromium, which throttles background tabs. */
const fullChromium = { ...(executablePath === null ? {} : { executablePath }), args: chromiumFlags };
/** Specs that need full Chromium: several tabs in one window, or a plain-HTTP LAN origin. */
const fullChromiumSpecs = ["e2e/lesson.spec.ts", "e2e/separate-tabs.spec.ts", "e2e/network.spec.ts"];
/** Tests of whole acts, lessons or many presets run separately (`npm run e2e:long`). */
const long = /@long/;

const allSpecs = ["e2e/**/*.spec.ts", "a11y/**/*.spec.ts"];

/** End-to-end tests. There is no `webServer`: fixtures start the servers, so that tests can kill and restart them. */
export default defineConfig({
  testDir: ".",
  projects: [
    { name: "windows", testMatch: fullChromiumSpecs, grepInvert: long, use: { launchOptions: fullChromium } },
    { name: "stories", testMatch: allSpecs, testIgnore: fullChromiumSpecs, grepInvert: long },
    {
      name: "long in windows",
      testMatch: fullChromiumSpecs,
      grep: long,
      use: { launchOptions: fullChromium },
    },
    { name: "long", testMatch: allSpecs, testIgnore: fullChromiumSpecs, grep: long },
  ],
  // A subfolder, because Playwright empties it while other suites may be writing results.
  outputDir: "../test-results/stories",
  // Generous timeouts, meant to catch hangs but not slow machines.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  // The tests mostly wait on timers, so two can run at once.
  workers: 2,
  retries: 0,
  forbidOnly: true,
  reporter: "list",
  use: {
    launchOptions: headlessShell(),
    trace: "off",
    screenshot: "only-on-failure",
  },
});
