import { expect } from "@playwright/test";
import { test } from "./fixtures";

test("a user overloads the primary, relieves it with active-active and reloads", async ({ server, page }) => {
  await page.goto(`${server.origin}/solo`);
  const frankfurt = page.getByRole("group", { name: "Frankfurt", exact: true });
  const [capacity, traffic] = [
    page.getByLabel("Capacity of each site"),
    page.getByLabel("Traffic from all clients"),
  ];
  await page.getByRole("button", { name: "Inspect Frankfurt" }).click();
  await page.getByRole("button", { name: "Set a capacity" }).click();
  await capacity.fill("lots");
  await capacity.press("Enter");
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText("from 0.1");
  await capacity.fill("8");
  await traffic.fill("16");
  await page.getByRole("button", { name: "Restart the run" }).click();
  await page.getByRole("button", { name: "Close", exact: true }).click();
  await expect(frankfurt).toHaveText(/\d{3}% load, rejecting requests/);
  await expect(page.getByText("Frankfurt is overloaded")).toBeVisible();

  await page.getByLabel("System", { exact: true }).selectOption("yjs");
  await expect(page.getByText(/Previous run: .* [1-9]\d* of \d+ requests rejected/)).toBeVisible();
  await expect(page.getByText(/This run: .* 0 of \d+ requests rejected/)).toBeVisible();
  await expect(frankfurt).toHaveText(/, \d\d% load\./);

  // The next save is certain to be of this run.
  const saved = page.url();
  await page.waitForURL((url) => url.href !== saved);
  await page.reload();
  await expect(page.getByLabel("System", { exact: true })).toHaveValue("yjs");
  await page.getByRole("button", { name: "Capacity: 8 a second" }).click();
  await expect(traffic).toHaveValue("16");
});
