import { expect } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";

test("on a phone, the contents menu leads to the comparison table and a system's page", async ({
  server,
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto(`${server.origin}/docs`);
  const title = page.getByRole("heading", { level: 1 });
  const nav = page.getByRole("navigation", { name: "Docs" });
  const pageWidth = () => page.evaluate(() => document.documentElement.scrollWidth);
  await expect(title).toBeInViewport();
  await nav.getByText("Contents", { exact: true }).click();
  await nav.getByRole("list", { name: "Reference" }).getByRole("link", { name: "Systems compared" }).click();
  await expect(title).toHaveText("Systems compared");
  await expect.poll(pageWidth).toBe(320);
  await page
    .getByRole("table", { name: "Systems compared" })
    .getByRole("link", { name: "etcd, Raft" })
    .click();
  await expect(title).toHaveText("etcd, Raft");
  await expect.poll(pageWidth).toBe(320);

  const source = page.locator("main details li").first();
  await expect(source).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(source).toBeVisible();
  await expect(nav).toBeHidden();
});

test("search works from a link and by keyboard, and fits a phone", async ({ server, page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto(`${server.origin}/docs?q=split+brain`);
  const field = page.getByRole("searchbox");
  await expect(page.getByRole("link", { name: "Glossary › Split brain" })).toBeInViewport();
  expect(await axeViolations(page)).toEqual([]);
  await field.fill("z".repeat(90));
  await expect(page.getByRole("status")).toContainText("No results");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await field.press("Escape");
  await expect(page.getByRole("status")).toBeEmpty();
  await field.fill("class report");
  await field.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(page.locator("#report")).toBeInViewport();
  await expect(page.locator("img[src$='report.webp']")).toHaveJSProperty("naturalWidth", 1280);
  await page.goBack();
  await expect(field).toHaveValue("class report");
});

test("a search that could not load says so, and Enter tries again", async ({ server, page }) => {
  await page.route("**/search.json", (route) => route.abort(), { times: 1 });
  await page.goto(`${server.origin}/docs/teaching`);
  await page.getByRole("searchbox").fill("stonith");
  await expect(page.getByRole("status")).toContainText("could not load");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("link", { name: "Glossary › Fencing" })).toBeVisible();
});
