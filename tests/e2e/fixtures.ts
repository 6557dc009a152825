import { test as base } from "@playwright/test";
import { type LabServer, startLabServer } from "./lab-server";

/**
 * Playwright's `test` with a lab server that tests may kill and restart. Each test creates its own labs, so a
 * worker's tests share one server. After a failure Playwright starts a new worker, and so a new server.
 */
export const test = base.extend<{ closeContexts: null }, { server: LabServer }>({
  // Playwright closes only its own context. Seats in other contexts would keep running and slow down later tests.
  closeContexts: [
    async ({ browser }, use) => {
      await use(null);
      await Promise.all(browser.contexts().map((context) => context.close()));
    },
    { auto: true },
  ],
  server: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the parameter list.
    async ({}, use) => {
      const server = await startLabServer();
      await use(server);
      await server.close();
    },
    { scope: "worker" },
  ],
});
