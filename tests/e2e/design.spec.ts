import { expect } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";

test("a student opens a failed run, improves the design and keeps it after a reload", async ({
  server,
  page,
}) => {
  const heading = (name: string) => page.getByRole("heading", { name });
  const site = (name: string) => page.getByRole("checkbox", { name });
  const run = page.getByRole("button", { name: "Test my design" });
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto(`${server.origin}/challenges/read-heavy`);
  await run.click();
  await expect(heading("1 of 4 requirements met")).toBeFocused();
  const failed = page.getByRole("listitem").filter({ hasText: "Failed reads" });
  await expect(failed).toContainText(/Target: at most 2%.*Measured: [\d.]+%/);
  expect(await axeViolations(page)).toEqual([]);
  await failed.getByRole("link", { name: "Open run: London crashes" }).click();
  await expect(page.getByRole("group", { name: "Virginia" })).toBeAttached();
  await page.goBack();

  await site("Dublin").check();
  await site("Frankfurt").check();
  await expect(page.getByRole("main").getByRole("alert")).toContainText("The budget covers 3 sites");
  await expect(run).toBeDisabled();
  await site("Virginia").uncheck();
  await page.getByText("Clients connect to").getByRole("button").last().press("Enter");
  await page.getByRole("radio", { name: "round robin" }).press("Space");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "round robin" })).toBeFocused();
  await run.click();
  await expect(heading("Every requirement is met")).toBeVisible();
  await page.reload();
  await expect(heading("Every requirement is met")).toBeVisible();
});
