import { expect, type Page } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";

const button = (page: Page, name: string) => page.getByRole("main").getByRole("button", { name });
const heading = (page: Page) => page.getByRole("heading", { level: 1 });

async function skipTo(page: Page, ...actions: string[]): Promise<void> {
  for (const action of actions) {
    await page.getByRole("slider", { name: "Time" }).press("End");
    await button(page, action).click();
  }
}

test("a reader breaks a cluster on a phone, and the board, result and conclusion agree", {
  tag: "@gate",
}, async ({ page, server }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.origin}/learn/lecture-1#leader-dies`);
  await expect(page.getByRole("figure", { name: "The cluster" }).locator("[data-site]")).toHaveCount(3);
  await button(page, "Yes, saved is saved").click();
  await skipTo(page, "Cut off Mumbai");
  await expect(page.getByText("Your turn")).toBeVisible();
  const votesAt = async (site: string) =>
    Number(/\d+(?=\D*$)/.exec((await page.locator(`[data-site=${site}]`).textContent()) ?? ""));
  const lost = (await votesAt("mumbai")) - (await votesAt("frankfurt"));
  expect(lost).toBeGreaterThan(1);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  expect(await axeViolations(page)).toEqual([]);
  await expect(page.locator("[data-message][data-from=mumbai][data-lost]").first()).toBeAttached();
  await skipTo(page, "Crash Mumbai");
  await page.getByRole("slider", { name: "Time" }).press("End");
  await expect(page.getByRole("main").locator("[aria-current=step]")).toHaveText("See");
  await expect(page.locator("[data-site=mumbai] [data-part=lost]")).toHaveAttribute("data-count", `${lost}`);
  await button(page, "Show the result").click();
  await expect(page.getByText("Your prediction was wrong")).toBeVisible();
  await expect(heading(page)).toContainText(new RegExp(`^${lost} .*gone`));
  await expect(heading(page)).toBeFocused();
  await button(page, "Check your understanding").click();
  await button(page, "About 200").click();
  await expect(page.getByRole("status")).toContainText("Right.");

  await page.getByRole("link", { name: "Conclusion" }).click();
  await page.reload();
  await expect(
    page
      .getByRole("row", { name: /^Asynchronous/ })
      .getByRole("cell")
      .last(),
  ).toHaveText(`${lost}`);
  await expect(page.getByRole("link", { name: /^Finished:/ })).toHaveText(/Asynchronous replication/);
});

test("a choice can be retried, and is explained only once an option has passed", async ({ page, server }) => {
  await page.goto(`${server.origin}/learn/lecture-4#choose-for-a-shop`);
  await button(page, "Consensus with Raft").click();
  await skipTo(page, "Cut off Mumbai", "Heal the network", "Show the result");
  await expect(heading(page)).toHaveText(/Raft.*failed/);
  await expect(page.getByText("not tried")).toHaveCount(3);
  await button(page, "Choose again").click();
  await button(page, "Active-active with a CRDT").click();
  await skipTo(page, "Cut off Mumbai", "Heal the network", "Show the result");
  await expect(page.getByRole("row", { name: /Raft/ })).toContainText(/\d+ refused/);
  await expect(page.getByRole("main")).toContainText("suits a shopping cart");
});

test("a lecture follows the progress made and deleted in another tab", async ({ page, context, server }) => {
  const other = await context.newPage();
  for (const each of [other, page]) {
    await each.goto(`${server.origin}/learn/lecture-1#leader-dies`);
    await button(each, "Yes, saved is saved").click();
  }
  await skipTo(page, "Cut off Mumbai", "Crash Mumbai", "Show the result");
  await button(page, "Check your understanding").click();
  await button(page, "About 200").click();
  const ticks = (on: Page) => on.getByRole("link", { name: /^Finished:/ });
  await expect(ticks(other)).toHaveCount(1);

  // Playwright turns off the back-forward cache, in which a page gets only `pageshow`.
  await page.evaluate(() => {
    localStorage.clear();
    dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
  });
  for (const each of [other, page]) await expect(ticks(each)).toHaveCount(0);
});

test("an active-active act gives each site a row, and its writes move between them", async ({
  page,
  server,
}) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto(`${server.origin}/learn/lecture-3#offline-lww`);
  await expect(page.locator("div[data-site]")).toHaveCount(5);
  await button(page, "Some of them").click();
  await skipTo(page, "Cast 3 votes at Frankfurt");
  await page.waitForFunction(() =>
    document
      .querySelector("[data-message=write]")
      ?.getAnimations()
      .some(({ playState }) => playState === "running"),
  );
});
