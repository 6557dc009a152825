import { expect } from "@playwright/test";
import { test } from "./fixtures";

// What a browser leaves of a 1366 × 768 screen.
test.use({ viewport: { width: 1366, height: 650 } });

test("full-window pages fit a small laptop without scrolling", async ({ page, server }) => {
  const buttons = {
    "/": "Join",
    "/solo?lesson=taster": "Why?",
    "/lesson": "Start with my class",
    "/merge?exercise=cart": "Run tests",
    "/challenges/async-data-loss": "Hint",
  };
  for (const [path, name] of Object.entries(buttons)) {
    await page.goto(`${server.origin}${path}`);
    await expect(page.getByRole("button", { name, exact: true }), path).toBeInViewport({ ratio: 0.99 });
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight), path).toBe(650);
  }
});

test("every city's menu in the sandbox is shown whole", async ({ page, server }) => {
  await page.goto(`${server.origin}/solo`);
  for (const city of ["Frankfurt", "Montréal", "Lagos", "Mumbai", "Tokyo"]) {
    await page.getByRole("button", { name: new RegExp(`^${city},`) }).press("Enter");
    await expect(page.getByRole("region", { name: `Faults for ${city}` })).toBeInViewport({ ratio: 0.99 });
  }
});
