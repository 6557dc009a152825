import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { axeViolations } from "../a11y/axe-violations";
import { shortLesson } from "../support/lessons";
import { labInTab } from "./console-page";
import { test } from "./fixtures";
import { command, createLab, type LabServer, startLabServer } from "./lab-server";
import { nextButton, openSeat, pressNext, pressNextUntil, showCheckAnswer, showTakeaway } from "./tabs";

const projector = (page: Page) => page.frameLocator("[title=Projector]");
const seat = (page: Page, city: string) => page.frameLocator(`[title="${city}’s tab"]`);
const teacher = (page: Page) => page.getByRole("region", { name: "Teacher" });
const wifi = (page: Page, city: string) => page.getByRole("switch", { name: `Wi-Fi ${city}` });
const codeOf = (page: Page) => must(new URL(page.url()).searchParams.get("lab"), "a lab code");

/** Evaluates an expression in a student's frame, once its seat is running. */
async function inSeat<T>(page: Page, city: string, expression: string): Promise<T> {
  const element = await page.locator(`[title="${city}’s tab"]`).elementHandle();
  const frame = must(await element?.contentFrame(), "a frame");
  await frame.waitForFunction(() => "faultline" in window);
  return frame.evaluate(`faultline.ready.then(() => ${expression})`);
}

async function openPractice(page: Page, server: Pick<LabServer, "origin">, query = ""): Promise<string[]> {
  await page.goto(`${server.origin}/practice${query}`);
  await expect(teacher(page)).toContainText("Next to start");
  return page.getByRole("heading", { level: 2 }).allTextContents();
}

/** Jumps to an act's experiment, as the console could. */
async function startAct(page: Page, server: LabServer, id: string): Promise<void> {
  await command(server, await labInTab(page), { do: "act", id, step: "break" });
}

/** Waits for an instruction about Wi-Fi, and flips the switches that it names. */
async function obey(page: Page, instruction: string, cities: readonly string[]): Promise<string[]> {
  const line = (await teacher(page).getByText(instruction).textContent({ timeout: 60_000 })) ?? "";
  const named = cities.filter((city) => line.includes(city));
  for (const city of named) await wifi(page, city).click();
  return named;
}

test("a lecturer rehearses a failover, then a merge and the report, in one window @full", {
  tag: "@long",
}, async ({ page, context, server }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(`${server.origin}/practice`);
  await pressNextUntil(page, "Close predictions", "PageDown");
  await nextButton(page).click();
  const cities = await page.getByRole("heading", { level: 2 }).allTextContents();
  await expect(teacher(page)).toContainText("Press ✕ on Mumbai");
  await expect(nextButton(page), "the request has no deadline").not.toContainText("automatically");
  await page.getByRole("button", { name: "Close Mumbai" }).click();
  await expect(page.locator("iframe")).toHaveCount(4);
  await expect(teacher(page)).toContainText("Reopen Mumbai");
  await page.getByRole("button", { name: "Reopen Mumbai" }).click();
  await expect(projector(page).getByRole("heading", { level: 1 })).toContainText("Failover took");

  await showTakeaway(page, "PageDown");
  await expect(projector(page).locator("[data-mechanism=heartbeats]")).toContainText("released its lease");
  await expect(seat(page, "Mumbai").locator("[data-mechanism=heartbeats]")).toContainText("Mumbai you");

  await startAct(page, server, "offline-crdt");
  expect(await obey(page, "Turn off Wi-Fi", cities)).toHaveLength(2);
  await obey(page, "Turn Wi-Fi back on", cities);
  const result = /^(\d+) votes.*CRDT kept \1\b/;
  await expect(projector(page).getByRole("heading", { name: result })).toBeVisible();
  await showCheckAnswer(page, "PageDown");
  await pressNext(page, "PageDown");
  const report = await page.getByRole("link", { name: "Open the class report" }).getAttribute("href");
  expect(context.pages()).toHaveLength(1);
  await page.goto(new URL(must(report, "the report's address"), server.origin).href);
  await expect(page.locator("[data-mechanism]")).toHaveCount(2);
});

test("the frames are real sites, which keep their city and disk when closed or reloaded", async ({
  page,
  browser,
  server,
}) => {
  const cities = await openPractice(page, server);
  const code = codeOf(page);
  const last = must(cities[3], "a fourth site");
  await page.getByLabel("Students vote by themselves").uncheck();
  await page.getByRole("button", { name: "Add your phone" }).click();
  await expect(page.getByRole("img", { name: new RegExp(`QR code of .*/lab/${code}$`) })).toBeVisible();
  await page.keyboard.press("Escape");
  await openSeat(await browser.newContext(), `${server.origin}/lab/${code}`);
  await expect(projector(page).getByRole("heading", { name: /^5 sites/ })).toBeVisible();

  // In the lobby there is no cluster, and so no fault layer.
  await wifi(page, last).click();
  await expect(projector(page).getByRole("heading", { name: /^4 sites/ })).toBeVisible();
  await wifi(page, last).click();
  await expect(projector(page).getByRole("heading", { name: /^5 sites/ })).toBeVisible();

  await nextButton(page).click();
  await expect(nextButton(page)).toContainText("Start act 1");
  await pressNextUntil(page, "Close predictions", "PageDown");
  const directLinks = "faultline.state().links.filter(({ via }) => via === 'direct').length";
  await expect.poll(() => inSeat(page, "Mumbai", directLinks)).toBe(4);
  await expect.poll(() => inSeat(page, "Mumbai", "faultline.put('x', 7).then((r) => r.status)")).toBe("ok");
  await expect.poll(() => inSeat(page, last, "faultline.state().keys.x")).toBe(7);

  // Cut off, so that the value can only come from its disk.
  await wifi(page, last).click();
  await expect(wifi(page, last)).not.toBeChecked();
  await page.getByRole("button", { name: `Close ${last}` }).press("Enter");
  await expect(page.locator(`[title="${last}’s tab"]`)).toHaveCount(0);
  await expect(page.getByRole("button", { name: `Reopen ${last}` })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect.poll(() => inSeat(page, last, "faultline.state().keys.x")).toBe(7);
  await expect(wifi(page, last)).not.toBeChecked();

  await page.reload();
  await expect(page.getByRole("heading", { level: 2 })).toHaveText(cities);
  expect(codeOf(page)).toBe(code);
  await expect(page.getByLabel("Students vote by themselves")).not.toBeChecked();
  await expect.poll(() => inSeat(page, last, "faultline.state().keys.x")).toBe(7);

  const stranger = await (await browser.newContext()).newPage();
  await openPractice(stranger, server, new URL(page.url()).search);
  expect(codeOf(stranger)).not.toBe(code);
});

test("a narrow window shows one student at a time, and bots fill a larger act", async ({ page, server }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPractice(page, server, "?lesson=consensus");
  await expect(projector(page).getByRole("heading", { name: /^5 sites/ })).toBeVisible();
  await expect(page.getByRole("switch")).toHaveCount(1);
  const other = page.getByRole("group", { name: "Student to show" }).getByRole("button").last();
  const city = (await other.textContent()) ?? "";
  await other.click();
  await expect(seat(page, city).getByRole("heading", { name: `You are ${city}.` })).toBeVisible();
  await expect(page.getByRole("switch")).toHaveAccessibleName(`Wi-Fi ${city}`);
  expect(await axeViolations(page)).toEqual([]);
});

test("a lesson from the editor can be rehearsed", async ({ page, server }) => {
  await page.goto(`${server.origin}/lesson?from=hands-on`);
  await page.getByLabel("Name of the lesson").fill("My own failover");
  await page.getByRole("button", { name: "Rehearse" }).click();
  await expect(teacher(page)).toContainText("Next to start");
  await expect(teacher(page)).toContainText("My own failover");
  expect(page.url()).not.toContain("key");
});

test("practice asks for the server's key, and fetching the page creates no lab", async ({ page }) => {
  const server = await startLabServer({ CREATE_KEY: "a-key-for-this-test" });
  try {
    await page.goto(server.origin);
    await expect(page.getByRole("link", { name: / it alone/ })).toHaveAttribute("href", "/learn");
    await page.goto(`${server.origin}/practice`);
    await page.getByLabel("Server key").fill("a-key-for-this-test");
    await page.keyboard.press("Enter");
    await expect(teacher(page)).toContainText("Next to start");
    await page.request.get(`${server.origin}/practice`);
    const metrics = await (await page.request.get(`${server.origin}/metrics`)).text();
    expect(metrics).toMatch(/^faultline_labs_created_total 1$/m);
  } finally {
    await server.close();
  }
});

test("the lobby offers the projector and a rehearsal, and nothing to pause or heal", async ({
  page,
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: shortLesson });
  await page.goto(lab.consoleUrl);
  const [rehearsal] = await Promise.all([
    context.waitForEvent("page"),
    page.getByRole("link", { name: "Rehearse" }).click(),
  ]);
  await expect(page.getByRole("button", { name: /Pause|Heal|Student text/ })).toHaveCount(0);
  await expect(rehearsal.getByRole("heading", { name: "Two ways to lose a write" })).toBeVisible();
  await expect(nextButton(rehearsal)).toBeEnabled();
  expect(rehearsal.url()).toMatch(/\/practice\?lab=\w{6}$/);
  expect(rehearsal.url()).not.toContain(lab.code);
  await expect(page.getByText("0students here")).toBeVisible();
});

test("a clicker works only in the projector window that the teacher opened", async ({
  page,
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: "hands-on" });
  await page.goto(lab.consoleUrl);
  await page.getByRole("button", { name: "Add 10 bots" }).click();
  const [own] = await Promise.all([
    context.waitForEvent("page"),
    page.getByRole("link", { name: "Open the projector" }).click(),
  ]);
  await expect(own.getByRole("heading", { name: /^10 sites/ })).toBeVisible();
  expect(own.url()).toBe(`${server.origin}/screen/${lab.code}`);
  const copy = await context.newPage();
  await copy.goto(own.url());
  await expect(copy.getByRole("heading", { name: /^10 sites/ })).toBeVisible();

  const now = page.getByRole("region", { name: "Now" });
  await expect(async () => {
    await own.keyboard.press("PageDown");
    await expect(now).toContainText("Close the primary’s tab", { timeout: 5_000 });
  }).toPass();
  await expect(nextButton(page)).toBeEnabled();
  await copy.keyboard.press("PageDown");
  // Had that shown the question, Back would only return to the terms.
  await own.keyboard.press("PageUp");
  await expect(copy.getByRole("heading", { name: /^10 sites/ })).toBeVisible();
});

test("Next waits while the server refuses the bots", async ({ page, server }) => {
  let count = 0;
  await page.routeWebSocket(/transport=websocket/, (socket) => {
    const upstream = socket.connectToServer();
    // The server refuses a count of zero.
    socket.onMessage((data) =>
      upstream.send(typeof data === "string" ? data.replace('"do":"addBots"', `$&,"count":${count}`) : data),
    );
  });
  await page.goto(`${server.origin}/practice`);
  await expect(page.getByText("could not join")).toBeVisible();
  await expect(nextButton(page)).toBeDisabled();
  count = 1;
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(nextButton(page)).toBeEnabled();
});
