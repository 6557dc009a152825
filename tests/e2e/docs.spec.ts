import { expect } from "@playwright/test";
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
  await nav.getByText("Contents").click();
  await nav.getByRole("list", { name: "Students" }).getByRole("link", { name: "Systems compared" }).click();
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

test("a link to a moved section redirects, and Back skips the old page", async ({ server, page }) => {
  await page.goto(`${server.origin}/docs`);
  await page.goto(`${server.origin}/docs/operating#upgrade`, { waitUntil: "commit" });
  await expect(page).toHaveURL(`${server.origin}/docs/backup#upgrade`);
  await expect(page.locator("h2#upgrade")).toBeInViewport();
  await page.goBack();
  await expect(page).toHaveURL(`${server.origin}/docs`);
});

test("without JavaScript, a moved section shows a link to its new page", async ({ server, browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(`${server.origin}/docs/scripting#http`);
  await page.getByRole("link", { name: "This section has moved" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("HTTP API");
  await page.close();
});
