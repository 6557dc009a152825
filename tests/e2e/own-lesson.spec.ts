import { readFileSync } from "node:fs";
import { type Browser, expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { gotoHydrated, pressNext, pressNextUntil, showTakeaway, siteOf } from "./tabs";

const simulationWait = { timeout: 120_000 };
const title = "Who leads our café?";

async function openStudentPages(browser: Browser, address: string, count: number): Promise<readonly Page[]> {
  const seats: Page[] = [];
  for (let n = 0; n < count; n += 1) {
    const seat = await (await browser.newContext()).newPage();
    await seat.goto(address);
    await siteOf(seat);
    seats.push(seat);
  }
  return seats;
}

test("a teacher edits a lesson, simulates it, runs it with a class and shares it as a file", {
  tag: "@long",
}, async ({ browser, page, server }) => {
  test.setTimeout(600_000);
  await page.goto(`${server.origin}/lessons`);
  await page.getByText("15 more lessons").click();
  await page.getByRole("button", { name: "Two ways to lose a write" }).click();
  await page.getByRole("link", { name: "Edit", exact: true }).click();
  await expect(page.getByText("Simulated 100 times")).toBeVisible(simulationWait);
  await expect(page.getByText("runs in which votes are lost")).toBeVisible();
  await page.getByRole("button", { name: "Watch a run" }).click();
  await page.getByRole("button", { name: "Back to the lesson" }).click(simulationWait);
  await page.getByLabel("Name of the lesson").fill(title);
  await page.getByRole("button", { name: "Half the class goes offline" }).click();
  await page.getByRole("button", { name: "Remove this act" }).click();
  await page.getByRole("button", { name: "Pizza on Friday?" }).click();
  await page.getByLabel("Prompt on students’ phones").fill("Tea or coffee?");
  await page.keyboard.press("Escape");

  // Changing the preset reruns the simulation and updates the correct answer.
  await page.getByRole("button", { name: "PostgreSQL, asynchronous" }).click();
  await page.getByRole("radio", { name: "etcd, Raft consensus" }).press("Space");
  await expect(page.getByText("runs in which no vote is lost")).toBeVisible(simulationWait);
  await expect(page.getByText("“Yes, saved is saved”")).toBeVisible();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(page.getByText("runs in which votes are lost")).toBeVisible(simulationWait);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  const file = await (await download).path();
  expect((await download).suggestedFilename()).toBe("Who-leads-our-café.yaml");
  expect(readFileSync(file, "utf8")).toContain(`name: ${title}`);

  await page.getByRole("button", { name: "Start with my class" }).click();
  await expect(page).toHaveURL(/\/console\//);
  const code = /console\/(\w+)/.exec(page.url())?.[1];
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(title);
  const seats = await openStudentPages(browser, `${server.origin}/lab/${code}`, 4);
  await pressNextUntil(page, "Start act 1");
  await page.getByRole("button", { name: /^Add \d+ bots/ }).click();
  // The bots must join the act even if Next is pressed immediately.
  await pressNext(page);
  const now = page.getByRole("region", { name: "Now" });
  await expect(now.getByRole("heading")).toHaveText("1 Asynchronous replication");
  await pressNextUntil(page, "Ask the question");
  await pressNext(page);
  for (const seat of seats) await seat.getByRole("button", { name: "No, some are gone" }).press("Enter");
  await pressNext(page);
  for (const seat of seats) {
    // The primary's headline shows its role, so read the prompt from the state.
    expect(await seat.evaluate("faultline.state().act.task.ask")).toBe("Tea or coffee?");
    await seat.getByRole("button", { name: "Vote" }).press("Enter");
  }
  await expect(now.locator("[aria-current=step]")).toHaveText("Explain");
  await showTakeaway(page);
  await pressNext(page);
  await expect(now.getByRole("heading")).toContainText("is over");
  const report = page.waitForEvent("popup");
  await page.getByRole("link", { name: "Open the class report" }).click();
  await expect((await report).getByText(title)).toBeVisible();
  await expect((await report).getByText("“No, some are gone”")).toBeVisible();

  const colleague = await (await browser.newContext()).newPage();
  await gotoHydrated(colleague, `${server.origin}/lessons`);
  await colleague.getByLabel("Open a file").setInputFiles(file);
  await expect(colleague.getByLabel("Name of the lesson")).toHaveValue(title);
  await expect(colleague.getByText(/Opened from.* 1 act/)).toBeVisible();
  await expect(colleague.getByRole("button", { name: "Tea or coffee?" })).toBeVisible();
});

test("an Arabic lesson with an error shows its location, opens from a link and survives a reload", async ({
  browser,
  page,
  server,
}) => {
  await page.goto(`${server.origin}/lesson`);
  await page.getByRole("button", { name: "File", exact: true }).press("Enter");
  const file = page.getByLabel("The lesson as a file");
  const text = (await file.inputValue())
    .replace("name: My lesson", "name: من يقود مقهانا؟\nlang: ar")
    .replace("preset: postgres-async", "preset: postgres-asink");
  await file.fill(text);
  await expect(page.getByText("Act 1, cluster, preset:")).toBeVisible();
  const name = page.getByLabel("Name of the lesson");
  await expect(name).toHaveAttribute("lang", "ar");
  await page.getByRole("button", { name: "Copy link" }).press("Enter");
  await expect(page).toHaveURL(/\/lesson#1/);
  const link = page.url();

  const other = await (await browser.newContext()).newPage();
  await other.goto(link);
  await expect(other.getByText("Opened from")).toBeVisible();
  const own = other.getByLabel("Name of the lesson");
  await expect(own).toHaveValue("من يقود مقهانا؟");
  // Keyboard only: type a name and undo it, then edit a question.
  await own.press("ControlOrMeta+a");
  await own.press("Delete");
  await other.keyboard.type("Tea!");
  await expect(own).toHaveValue("Tea!");
  await other.getByRole("button", { name: "Undo" }).press("Enter");
  await expect(own).toHaveValue("من يقود مقهانا؟");
  const question = other.getByRole("button", { name: "Will every saved vote still be there?" });
  await question.press("Enter");
  await expect(other.getByLabel("Question")).toBeFocused();
  await other.keyboard.press("ControlOrMeta+a");
  await other.keyboard.insertText("هل سيبقى كل صوت؟");
  await other.keyboard.press("Escape");
  await expect(other.getByRole("button", { name: "هل سيبقى كل صوت؟" })).toBeVisible();
  await expect(other).toHaveURL(/\?kept=/);
  await other.reload();
  await expect(other.getByRole("button", { name: "هل سيبقى كل صوت؟" })).toBeVisible();
  await other.goto(`${server.origin}/lesson#1cut`);
  await expect(other.getByText("incomplete")).toBeVisible();
});

test("a link copied right after an edit stays in the address bar until the next edit", async ({
  page,
  server,
}) => {
  await page.clock.install();
  await page.goto(`${server.origin}/lesson`);
  const name = page.getByLabel("Name of the lesson");
  await name.fill("Tea");
  await page.getByRole("button", { name: "Copy link" }).press("Enter");
  await expect(page).toHaveURL(/\/lesson#1/);
  await page.clock.runFor(1000);
  await expect(page).toHaveURL(/\/lesson#1/);
  await name.fill("Coffee");
  await expect(page.getByRole("button", { name: "Copy link" })).toBeVisible();
  await page.clock.runFor(1000);
  await expect(page).toHaveURL(/\?kept=/);
});
