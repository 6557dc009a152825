import { expect, type Page } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test("a student fails, reloads, breaks the claim and fixes the cluster", async ({ server, page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${server.origin}/challenges/async-data-loss`);
  await expect(page.getByText("up to 4 moves")).toBeVisible();
  await button(page, "Crash Virginia").dblclick();
  const cards = page.getByRole("list", { name: "Moves played" }).getByRole("listitem");
  await expect(cards).toHaveText([/Crash Virginia/]);
  await expect(page.getByText("3 moves left")).toBeVisible();
  await button(page, "Run to the end").press("Enter");
  const verdict = page.getByRole("region", { name: "survived" });
  await expect(verdict).toBeFocused();
  await expect(verdict).toContainText("in 2 moves");

  await button(page, "Edit my moves").click();
  await button(page, "Undo").click();
  await button(page, "Cut the link between Virginia and London").press("Enter");
  const link = page.getByRole("group", { name: "Virginia–London link" });
  await expect(link).toContainText("4 writes from Virginia stopped here");
  await page.reload();
  await expect(link).toContainText("4 writes from Virginia stopped here");
  expect(await axeViolations(page)).toEqual([]);
  await button(page, "Crash Virginia").click();
  await button(page, "Run to the end").click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^4 .*lost/);
  const lost = page.locator("[data-site=virginia] [data-part=lost]");
  await expect(lost.locator("..")).toHaveText("+4 lost (only here)");
  await cards.first().getByRole("button").click();
  await expect(page.locator("[data-site=virginia] [data-part=kept]")).toHaveText("+4");
  await expect(lost).toHaveCount(0);

  await button(page, "Synchronous replication").click();
  await expect(page.getByRole("row", { name: "writes lost" }).getByRole("cell")).toHaveText(["4", "0"]);
  await expect(page.getByRole("cell", { name: "until repaired" })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
});

test("on a phone, a revealed solution is marked and a partial fix meets its counterexample", async ({
  server,
  page,
}) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto(`${server.origin}/challenges/quorum-overlap`);
  await button(page, "Crash London").click();
  await expect(page.locator("[data-site=london]")).toContainText("down");
  await expect(page.getByRole("status").filter({ hasText: "Crash London" })).toBeInViewport({ ratio: 0.95 });

  await page.emulateMedia({ reducedMotion: "reduce" });
  await button(page, "The claim is true").click();
  await expect(page.getByText("can be broken")).toBeVisible();
  await button(page, "Show the solution").click();
  await button(page, "Show it").click();
  await expect(page.getByText("Solution revealed")).toBeVisible();
  await button(page, "R = 2, W = 1").click();
  await button(page, "Watch this attack").click();
  await expect(page.locator("[data-site=virginia]")).toContainText("Address: new");
  await expect(page.getByRole("group", { name: "Virginia–London link" })).toContainText("is cut");
});

test("an unknown challenge leads back to the list", async ({ server, page }) => {
  await page.goto(`${server.origin}/challenges/no-such-challenge`);
  await expect(page.getByRole("link", { name: "See all challenges" })).toHaveAttribute("href", "/challenges");
});
