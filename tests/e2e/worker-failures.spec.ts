import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";

const failures = [
  {
    name: "fails to load",
    message: /failed to load|simulation failed\./,
    inject: () => {
      window.Worker = class extends Worker {
        constructor() {
          super("/missing.js");
        }
      };
    },
  },
  {
    name: "throws",
    message: /The simulation failed/,
    inject: () => {
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (message) {
        post.call(this, { ...message, request: null });
      };
    },
  },
];

const pages: readonly (readonly [path: string, button?: string])[] = [
  ["/solo"],
  ["/solo?lesson=taster"],
  ["/replay", "Watch a sample class"],
  ["/lesson"],
  ["/merge", "Run tests"],
  ["/challenges/async-data-loss"],
  ["/challenges/read-heavy", "Attack my design"],
];

const press = (page: Page, name: string) => page.getByRole("button", { name }).click();

for (const { name, message, inject } of failures) {
  test(`each page shows an error if its Worker ${name}`, async ({ page, server }) => {
    await page.addInitScript(inject);
    for (const [path, button] of pages) {
      await page.goto(`${server.origin}${path}`);
      if (button !== undefined) await press(page, button);
      await expect(page.getByText(message).first(), path).toBeVisible();
    }
  });
}

test("What if? says that results are missing if its Workers fail to load", async ({ page, server }) => {
  let workers = 0;
  // The first Worker is the sandbox's own.
  await page.route(/turbopack-worker/, (route) => (++workers > 1 ? route.abort() : route.continue()));
  await page.goto(`${server.origin}/solo`);
  await press(page, "What if?");
  await expect(page.getByText(/missing.*failed to load/)).toBeVisible();
});
