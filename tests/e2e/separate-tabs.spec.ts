import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { test } from "./fixtures";
import { openSeat, pressNextUntil, showTakeaway, siteOf } from "./tabs";

/** The manual's numbered steps for playing the first lesson in separate tabs. */
const steps = (
  /id="tabs".*?\n(1\. .*?)\n\n/s.exec(readFileSync("app/docs/teaching.md", "utf8"))?.[1] ?? ""
).split("\n");

/** The first bold text in a step, which must match a button's name. */
function buttonNameIn(step: number): string {
  return /\*\*(.+?)\*\*/.exec(steps[step - 1] ?? "")?.[1] ?? "";
}

function pressStepButton(page: Page, step: number): Promise<void> {
  return page
    .getByRole("button", { name: new RegExp(`\\b${buttonNameIn(step)}\\b`) })
    .first()
    .click();
}

/** Everybody keeps voting, and presses the buttons that the manual names, until `isSeen`. */
async function voteUntil(tabs: readonly Page[], isSeen: () => Promise<boolean>): Promise<void> {
  async function vote(tab: Page): Promise<void> {
    const button = tab
      .getByRole("button", { name: new RegExp(`^(Vote|${buttonNameIn(4)}|${buttonNameIn(5)})$`) })
      .last();
    // Found and clicked in one go, since a background page renders too rarely for Playwright's actionability checks.
    await button.evaluateAll(([found]: HTMLElement[]) => found?.click());
  }
  async function voteAndCheck(): Promise<boolean> {
    await Promise.all(tabs.map(vote));
    return isSeen();
  }
  await expect.poll(voteAndCheck, { timeout: 90_000, intervals: [200] }).toBe(true);
}

test("a failover and a partition work in separate tabs, as the manual describes @full", {
  tag: "@long",
}, async ({ context, page, server }) => {
  expect(steps).toHaveLength(6);
  await page.goto(server.origin);
  await pressStepButton(page, 1);
  const opening = context.waitForEvent("page");
  await page.getByRole("link", { name: "Open the projector" }).click();
  const screen = await opening;
  const tabs: Page[] = [];
  for (const _ of "four") {
    const [tab] = await Promise.all([
      context.waitForEvent("page"),
      page.getByRole("link", { name: buttonNameIn(2) }).click(),
    ]);
    await siteOf(tab);
    tabs.push(tab);
  }
  await expect(screen.getByRole("heading", { name: /^4 sites/ })).toBeVisible();

  async function beginAct(title: string): Promise<void> {
    await expect(page.getByRole("region", { name: "Now" }).getByRole("heading")).toContainText(title);
    await pressNextUntil(page, "Close predictions", "PageDown");
    for (const tab of tabs) await expect(tab.getByText(/Choose one of \d answers/)).toBeVisible();
    await pressStepButton(page, 3);
  }
  const shows = (text: RegExp) => () => screen.getByRole("heading", { name: text }).isVisible();

  await page.bringToFront();
  await pressNextUntil(page, "Ask the question", "PageDown");
  await beginAct("Close the primary’s tab");
  await voteUntil(tabs, shows(/Close your tab now/));
  const primary = must(tabs.shift(), "the first tab");
  await expect(primary.getByRole("heading", { name: "Close this tab" })).toBeVisible();
  await expect(primary).toHaveTitle(/^Close this tab \(\d+ s\) · Mumbai, primary/);
  await expect(primary.locator("link[rel=icon]")).toHaveAttribute("href", /^data:/);
  await expect(primary.getByRole("timer")).toHaveText(/in \d+ s/);
  for (const tab of tabs) {
    await expect(tab.getByText(/Waiting for Mumbai.*shut down/)).toBeVisible();
    await expect(tab.locator("[data-seat-map]")).toContainText("(you)");
  }
  const joinUrl = primary.url().replace(/#.*/, "");
  await primary.close();
  await voteUntil(tabs, shows(/Come back now/));
  for (const tab of tabs)
    await expect(tab.getByText(/took over from Mumbai|You are the primary/).first()).toBeVisible();
  const back = await openSeat(context, joinUrl);
  expect(back.site).toBe("mumbai");
  tabs.push(back.page);
  await expect(screen.getByRole("heading", { level: 1 })).toContainText("Failover took");

  await page.bringToFront();
  await showTakeaway(page, "PageDown");
  await page.getByRole("button", { name: "Half the class goes offline" }).click();
  await beginAct("Half the class goes offline");
  await voteUntil(tabs, shows(/Last-write-wins kept/));
  const hasReceipt = (tab: Page) => tab.getByText(/saved, then lost/).isVisible();
  await expect.poll(async () => Promise.all(tabs.map(hasReceipt))).toContain(true);
});
