import { availableParallelism } from "node:os";
import { playwright } from "@vitest/browser-playwright";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { headlessShell } from "./find-chromium.ts";
import { root } from "./root.ts";

/** These start Chromium, Redis or nginx, handle hundreds of sockets or long traces, or play lessons in real time. */
const integration = [
  "tests/contract/{lab-store,progress-format,released-merge,released-seats,released-server}.test.ts",
  "tests/server/{deploy,hall-seating,lesson,long-trace,peers,storage}.test.ts",
  "tests/unit/session/{changed-clock,class,seat}.test.ts",
];
/** These run in real time, and wait more than they compute. */
const realTime = ["tests/{server,contract,unit/session}/**/*.test.ts", "tests/unit/net/page.test.ts"];
const failover = "tests/server/failover.test.ts";
/** These replace modules, so they cannot share them with other files. */
const mocked = [
  "tests/sim/rules.test.ts",
  "tests/server/banner.test.ts",
  "tests/unit/runtime/compression.test.ts",
];
const corpus = "tests/unit/corpus.test.ts";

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
      // With the default of 16 MB, a fifth of a simulation's time goes into garbage collection.
      execArgv: ["--max-semi-space-size=64"],
      ...test,
    },
  };
}

export default defineConfig({
  root,
  resolve: { alias: { "@": root } },
  test: {
    // By default Vitest leaves one core idle, which is half of a two-core machine.
    maxWorkers: availableParallelism(),
    coverage: { include: ["{app,lib,server}/**/*.{ts,tsx}"], reporter: ["text-summary", "html"] },
    // Generous timeouts, meant to catch hangs but not slow machines.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { interval: 20, timeout: 180_000 } },
    projects: [
      inNode("architecture", { include: ["tests/architecture/**/*.test.ts"] }),
      inNode("unit", {
        include: ["tests/{unit,golden}/**/*.test.ts", "tests/sim/invariants-*.test.ts"],
        exclude: [...realTime, ...mocked, corpus],
        env: { FAULTLINE_SEEDS: process.env.FAULTLINE_SEEDS ?? "3" },
      }),
      inNode("server", { include: realTime, exclude: [...integration, ...mocked, failover] }),
      inNode("sim", { include: ["tests/{property,sim}/**/*.test.ts", corpus], exclude: mocked }),
      inNode("mocked", { include: mocked, isolate: true }),
      inNode("integration", { include: integration }),
      inNode("failover", { include: [failover] }),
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
