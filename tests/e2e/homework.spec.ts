import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { dataLossSolution, linkWith, unionCode } from "../submissions";
import { test } from "./fixtures";

test("homework is set, moved to a phone, handed in and reviewed", async ({ page, server }) => {
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  await page.setViewportSize({ width: 360, height: 740 });
  const work = {
    challenges: { "async-data-loss": dataLossSolution },
    exercises: { trip: { versions: [unionCode], solved: true } },
  };
  await page.goto(`${await linkWith(work, server.origin)}).`);
  await press("Add to my progress");

  await press("Set homework");
  await page.getByLabel("Asynchronous replication", { exact: true }).check();
  await page.getByLabel("Grow-only set (G-Set)").check();
  await page.goto(await page.getByLabel("Homework link (2 selected)").inputValue());
  await expect(page.getByRole("heading", { name: "2 of 2 solved" })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);

  await press("Share progress");
  await page.getByLabel("Your name").fill("=<b>Ada</b>");
  await expect(page.getByLabel("Progress link")).toHaveValue(/#progress/);
  const link = await page.getByLabel("Progress link").inputValue();
  await press("Close");

  await page.getByRole("link", { name: "Review homework" }).click();
  await expect(page.getByRole("link", { name: "Back to the homework set" })).toBeVisible();
  const falseClaim = await linkWith({
    name: "Bo",
    exercises: { trip: { versions: ["function merge(a, b) { return b; }"], solved: true } },
  });
  await page.getByLabel("Students’ links").fill(`Cy: ${link.slice(0, -20)}\nMine is ${link}.\n${falseClaim}`);
  await press("Review");
  await expect(page.locator("tbody tr")).toHaveText(
    [/Cy.*damaged/, /=<b>Ada<\/b>2 of 2/, /Bo0 of 2.*Not solved/],
    { timeout: 60_000 },
  );
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  const [download] = await Promise.all([page.waitForEvent("download"), press("Download CSV")]);
  expect(readFileSync(await download.path(), "utf8")).toMatch(/\n'=<b>Ada<\/b>,.*,2,0,2,Solved,Solved,/);
});
