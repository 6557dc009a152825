import { expect, type Locator } from "@playwright/test";
import { shortLesson } from "../support/lessons";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { gotoHydrated, nextButton, openClass, pressNext, showTakeaway, until, waitForMesh } from "./tabs";

/** Presses Tab until the control has focus. */
async function tabTo(control: Locator): Promise<void> {
  await expect(control).toBeEnabled();
  await expect(async () => {
    await control.page().keyboard.press("Tab");
    await expect(control).toBeFocused({ timeout: 50 });
  }).toPass({ intervals: [0], timeout: 10_000 });
}

test("a teacher rehearses an act with bots and the space bar, while a student uses only the keyboard", {
  tag: "@long",
}, async ({ browser, page, server }) => {
  const lab = await createLab(server, { lesson: shortLesson });
  await page.goto(lab.consoleUrl);
  const student = await (await browser.newContext()).newPage();
  await gotoHydrated(student, server.origin);
  await tabTo(student.getByLabel("Lab code"));
  await student.keyboard.type(`${lab.code}\n`);
  await expect(student.getByRole("heading", { level: 1 })).toHaveText(/^You are /);
  await page.getByRole("button", { name: /^Add \d+ bots/ }).click();
  await expect(page.getByText("here, and 10 bots")).toBeVisible();

  const now = page.getByRole("region", { name: "Now" });
  const step = (name: string) => expect(now.locator("[aria-current=step]")).toHaveText(name);
  await pressNext(page);
  await expect(now.getByRole("heading")).toHaveText("1 The primary crashes");
  await step("Predict");
  const answer = student.getByRole("button", { name: "Yes, saved is saved" });
  await tabTo(answer);
  await student.keyboard.press("Enter");
  await expect(answer).toHaveAttribute("aria-pressed", "true");
  await pressNext(page);
  await tabTo(student.getByRole("button", { name: "Vote" }));
  await student.keyboard.press("Enter");
  await expect(student.getByRole("status")).toContainText("Saved");
  await expect(nextButton(page)).toContainText("Do it for them");
  await pressNext(page);
  await step("See");
  await page.getByRole("button", { name: "Show the map" }).click();
  await expect(page.getByRole("button", { name: /leads to|, primary, epoch 2/ }).first()).toBeVisible();
  // A presenter's clicker sends this.
  await pressNext(page, "PageDown");
  await step("Explain");
  await showTakeaway(page);
  await pressNext(page);
  await expect(page.getByRole("list", { name: "Earlier acts" })).toContainText(
    /The primary crashes\s*\d+ [a-z ]+ lost/,
  );
});

test("the partition line previews both sides, and one button heals links, clocks and crashes", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "dynamodb-global-tables", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  const console = await context.newPage();
  await console.goto(lab.consoleUrl);
  const line = console.getByRole("slider", { name: "Partition line" });
  await line.focus();
  await console.keyboard.press("ArrowUp");
  await console.getByRole("button", { name: "Heal everything" }).click();
  await expect(line).toHaveAttribute("aria-valuetext", "not drawn");
  await line.press("ArrowUp");
  await console.keyboard.press("ArrowRight");
  await expect(line).toHaveAttribute("aria-valuetext", /1 city.*2 cities|2 cities.*1 city/);
  await console.getByRole("button", { name: "Partition", exact: true }).click();
  for (const tab of tabs)
    await until(tab, "has lost a link", ({ links }) => links.some((link) => link.status === "cut"));

  await console.getByRole("button", { name: /^Mumbai, / }).click();
  await console.getByRole("button", { name: "Clock +4 s" }).click();
  await expect(console.getByRole("button", { name: "Clock +4 s" })).toHaveAttribute("aria-pressed", "true");
  await console.getByRole("button", { name: "Crash", exact: true }).click();
  await expect(console.getByRole("button", { name: "Crash", exact: true })).toHaveAttribute(
    "aria-pressed",
    "true",
  );
  await console.getByRole("button", { name: "Heal everything" }).click();
  await expect(console.getByRole("status")).toContainText(/Everything is healed|Every site takes writes/);
  await waitForMesh(tabs);
  for (const name of ["Clock +4 s", "Crash"])
    await expect(console.getByRole("button", { name, exact: true })).toHaveAttribute("aria-pressed", "false");
});

test("an act with too few cities says so and offers to add bots", async ({ page, server }) => {
  const lab = await createLab(server, { lesson: "consensus" });
  await page.goto(lab.consoleUrl);
  await command(server, lab, { do: "addBots", count: 3 });
  await expect(page.getByText("3 bots")).toBeVisible();
  await page.getByRole("button", { name: "Two of five crash" }).click();
  const now = page.getByRole("region", { name: "Now" });
  await expect(now).toContainText("designed for 5 sites.");
  await now.getByRole("button", { name: "Add 2 bots" }).click();
  await expect(now).not.toContainText("designed for");
  await page.getByRole("button", { name: "Show the map" }).click();
  await expect(page.getByRole("button", { name: /, (leader|follower), term/ })).toHaveCount(5);
});

test("the space bar works as soon as the console shows Next", async ({ page, server }) => {
  const lab = await createLab(server, { lesson: shortLesson });
  await command(server, lab, { do: "addBots", count: 3 });
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const buttons = [...document.querySelectorAll("button")];
      if (!buttons.some(({ textContent, disabled }) => textContent.startsWith("Next") && !disabled)) return;
      observer.disconnect();
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: " ", bubbles: true }));
    }).observe(document, { childList: true, subtree: true, attributes: true });
  });
  await page.goto(lab.consoleUrl);
  await expect(page.locator("[aria-current=step]")).toHaveText("Predict");
});
