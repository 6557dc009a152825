import { type Browser, devices, expect, type Locator, type Page } from "@playwright/test";
import { ownLesson } from "../support/lessons";
import { test } from "./fixtures";
import { createLab } from "./lab-server";
import { askedToClose } from "./pacing";
import { narrowWindow, nextButton, pressNext, showTakeaway, siteOf } from "./tabs";

/** Opens a seat in its own browser context. */
async function openStudentPage(browser: Browser, address: string, isPhone: boolean): Promise<Page> {
  const context = await browser.newContext(isPhone ? devices["iPhone 13"] : narrowWindow);
  const page = await context.newPage();
  await page.goto(address);
  // Cities are handed out in the order of joining.
  await siteOf(page);
  return page;
}

/** Each act's title and the result headline expected on the projector. */
const acts = [
  { title: "One server", shows: /^Down for 1\d\.\d s\.$/ },
  { title: "The primary crashes", shows: /^\d+ .*gone.*Down for/s },
  {
    title: "Synchronous replication",
    shows: /^Down for .*Every.*survived/,
  },
  { title: "A network partition", shows: /partition.*Last-write-wins kept/s },
  { title: "The same, with a CRDT", shows: /(\d+) votes.*CRDT kept \1\b/ },
  { title: "Your own system", shows: /^Only \w+ could.*Every.*survived/s },
];

// The only test that leaves a whole lesson to its own timers.
test("the space bar drives the 50-minute lesson from lobby to report, with five laptops, a phone and bots", {
  tag: "@timed",
}, async ({ browser, page: teacher, server }) => {
  test.setTimeout(600_000);
  const lab = await createLab(server, { lesson: ownLesson });
  await teacher.goto(lab.consoleUrl);
  const projector = await (await browser.newContext({ viewport: { width: 1920, height: 1080 } })).newPage();
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  const address = `${server.origin}/lab/${lab.code}`;
  const seats: Page[] = [];
  for (const isPhone of [true, false, false, false, false, false])
    seats.push(await openStudentPage(browser, address, isPhone));
  const headline = projector.getByRole("heading", { level: 1 });
  await expect(headline).toHaveText(/^6 sites/);
  await teacher.getByRole("button", { name: /^Add \d+ bots/ }).click();
  await expect(teacher.getByText("here, and 10 bots")).toBeVisible();

  const now = teacher.getByRole("region", { name: "Now" });
  const step = (name: string) =>
    expect(now.locator("[aria-current=step]")).toHaveText(name, { timeout: 90_000 });
  for (const [i, { title, shows }] of acts.entries()) {
    await pressNext(teacher);
    await expect(now.getByRole("heading")).toHaveText(`${i + 1} ${title}`);
    await step("Predict");
    for (const seat of seats) await press(seat.getByRole("button", { name: /^A:/ }));
    await expect(projector.getByText("6of 6 have answered")).toBeVisible();
    await pressNext(teacher);
    for (const seat of seats.slice(1)) await press(seat.getByRole("button", { name: "Vote" }));
    if (i < 3) {
      await expect(headline).toContainText("Close your tab");
      await expect(nextButton(teacher)).toContainText("automatically in");
      const prompted = await askedToClose(seats);
      // A phone can only shut down and leave, so the teacher has the lab crash its site.
      if (prompted === seats[0]) await pressNext(teacher);
      else await prompted.getByRole("button", { name: "Crash it for me instead" }).click();
      await prompted.getByRole("button", { name: "Restart my site" }).click();
    }
    await step("Explain");
    // The phone never votes, and background traffic in its city must not count as its vote.
    await expect(teacher.getByText(/not yet: Mumbai/)).toBeVisible();
    await expect(headline).toHaveText(shows);
    await showTakeaway(teacher);
  }

  await pressNext(teacher);
  await expect(now.getByRole("heading")).toContainText("is over");
  await expect(projector.getByRole("row")).toHaveCount(1 + acts.length);
  await seats[0]?.getByRole("link", { name: "Open the report" }).click();
  await expect(seats[0]?.getByRole("heading", { level: 1 }) ?? headline).toHaveText(/lost \d+ votes/);
  await expect(seats[0]?.getByText(/None of your votes.*saved/) ?? headline).toBeVisible();
});

/** Activates a button by keyboard, which works on both phones and laptops. */
async function press(button: Locator): Promise<void> {
  // Unlike a click, a key press does not wait for the button to be enabled.
  await expect(button).toBeEnabled();
  await button.press("Enter");
}
