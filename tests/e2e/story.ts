import { test as base } from "@playwright/test";
import { type LabServer, startLabServer } from "./lab-server";

/**
 * A story with a lab server, which it may kill and start again. Stories have labs of their own, so those that one
 * worker runs share the server; after a story that failed there is a new worker, and with it a new server.
 */
export const test = base.extend<{ emptyRoom: null }, { server: LabServer }>({
  // Playwright closes only the context that it has made. A class in contexts of its own would go on running,
  // and take the processor from every later story of this worker.
  emptyRoom: [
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
