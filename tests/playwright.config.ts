import { defineConfig } from "@playwright/test";
import { findChromium, flags, headlessShell } from "./find-chromium";

const executablePath = findChromium();
/** The browser as people have it, where only the tab in front draws at its full pace. */
const windows = { ...(executablePath === null ? {} : { executablePath }), args: flags };
/** What a class meets that opens its tabs in one window, or comes by a plain address of the room's network. */
const inWindows = ["e2e/lesson.spec.ts", "e2e/readme.spec.ts", "e2e/network.spec.ts"];
/** Whole acts and lessons, and stories of several systems, are played by themselves (`npm run e2e:long`). */
const long = /@long/;

const stories = ["e2e/**/*.spec.ts", "a11y/**/*.spec.ts"];

/**
 * End-to-end stories. Each spec starts its own server (see `e2e/lab-server.ts`), so that one may
 * kill and restart it.
 */
export default defineConfig({
  testDir: ".",
  projects: [
    { name: "windows", testMatch: inWindows, grepInvert: long, use: { launchOptions: windows } },
    { name: "stories", testMatch: stories, testIgnore: inWindows, grepInvert: long },
    { name: "long in windows", testMatch: inWindows, grep: long, use: { launchOptions: windows } },
    { name: "long", testMatch: stories, testIgnore: inWindows, grep: long },
  ],
  // Emptied at the start, while other tests may have files beside it.
  outputDir: "../test-results/stories",
  timeout: 120_000,
  expect: { timeout: 20_000 },
  // A story waits for detectors and lessons more than it works, so two side by side disturb neither.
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
