import { expect, type Page } from "@playwright/test";
import { openSection } from "../e2e/console-page";
import { test } from "../e2e/fixtures";
import { command, createLab, type LabServer } from "../e2e/lab-server";
import { openClass, openDetails, putUntilOk, siteOf, waitForMesh, writeUntilOk } from "../e2e/tabs";
import { axeViolations } from "./axe-violations";

let server: LabServer;

test.beforeAll(({ server: running }) => {
  server = running;
});

/** Horizontal overflow in pixels. */
function overflow(page: Page): Promise<number> {
  return page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
}

const plainPages = [
  "/",
  "/lessons",
  "/lessons/taster",
  "/docs",
  "/docs/presets",
  "/docs/presets/etcd-raft",
  "/docs/http",
  "/docs/joining",
  "/docs/performance",
  "/docs/merging",
  "/docs/scripting",
  "/docs/operating",
  "/docs/multiple-servers",
  "/docs/results",
  "/docs/privacy",
  "/docs/hands-on",
  "/learn",
  "/check",
  "/solo",
  "/news",
  "/news/github-2018",
  "/lesson?from=taster",
  "/merge",
  "/solo?scenario",
  "/replay",
  "/no-such-page",
  "/lab/ZZZZZZ",
  "/console/ZZZZZZ",
];

// One test per page: axe takes as long on the longest page as on all the others together.
for (const path of plainPages) {
  test(`${path} has no axe violations and one main heading`, async ({ page }) => {
    await page.goto(`${server.origin}${path}`);
    await expect(page.getByRole("heading", { level: 1 })).toHaveCount(1);
    await expect(page.getByRole("heading", { level: 1 })).not.toContainText("Joining ZZZZZZ");
    expect(await axeViolations(page)).toEqual([]);
  });
}

test("every page has a server-rendered main heading", async ({ request }) => {
  for (const path of plainPages) {
    const page = await request.get(`${server.origin}${path}`);
    expect((await page.text()).match(/<h1[ >]/g), path).toHaveLength(1);
  }
});

test("a running seat, console and projector have no axe violations", async ({ context }) => {
  const lab = await createLab(server, { preset: "yjs", title: "Accessible", sites: 3 });
  const tabs = await openClass(context, server, lab, 2);
  await waitForMesh(tabs);
  const [first] = tabs;
  if (first === undefined) throw new Error("no tab");
  await putUntilOk(first, "x", "hello");
  await writeUntilOk(first, "increment", "likes", 1);
  expect(await axeViolations(first.page)).toEqual([]);
  await openDetails(first);
  await expect(first.page.getByRole("heading", { name: "“likes” under each merge rule" })).toBeVisible();
  expect(await axeViolations(first.page)).toEqual([]);

  const console = await context.newPage();
  await console.goto(lab.consoleUrl);
  await expect(console.getByRole("group", { name: "Mumbai" })).toContainText("Mumbai, active site, epoch 1");
  expect(await axeViolations(console)).toEqual([]);
  await console.getByRole("button", { name: /^Mumbai, active site/ }).click();
  await expect(console.getByRole("region", { name: "Faults for Mumbai" })).toBeVisible();
  expect(await axeViolations(console)).toEqual([]);
  for (const section of ["Sites", "Network", "Traffic", "Timeline", "This lab", "Cluster"]) {
    await openSection(console, section);
    for (const more of await console.locator("summary").all()) await more.click();
    expect(await axeViolations(console), section).toEqual([]);
  }

  // Also cover siblings on the seat and application merge rules on the console.
  const rules = [{ key: "cart*", rule: "union" }];
  await command(server, lab, { do: "configure", cluster: { merge: "app", app: { rules } } });
  await expect(first.page.getByRole("region", { name: "Conflicts to resolve" })).toBeVisible();
  for (const value of ["204", "305"]) await putUntilOk(first, "room", value);
  await expect(first.page.getByRole("button", { name: "Keep 305 for room" })).toBeVisible();
  expect(await axeViolations(first.page)).toEqual([]);
  await console.getByRole("button", { name: "1 merge rule" }).click();
  await expect(console.getByRole("group", { name: "Rule 1" })).toBeVisible();
  expect(await axeViolations(console)).toEqual([]);

  const screen = await context.newPage();
  await screen.goto(`${server.origin}/screen/${lab.code}`);
  await expect(screen.getByRole("group", { name: "Mumbai" })).toContainText("Mumbai, active site, epoch 2");
  expect(await axeViolations(screen)).toEqual([]);
  await screen.keyboard.press("t");
  await expect(screen.locator("[data-theme=projector-dark]")).toBeVisible();
  expect(await axeViolations(screen)).toEqual([]);
  for (const tab of tabs) await tab.page.close();
});

test("no page overflows horizontally on a 360 px phone", async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 360, height: 740 } });
  const page = await context.newPage();
  const lab = await createLab(server, { preset: "yjs" });
  for (const path of [...plainPages, `/lab/${lab.code}`, `/console/${lab.code}#key=${lab.key}`]) {
    await page.goto(`${server.origin}${path}`);
    await expect(page.getByRole("heading", { level: 1 })).toHaveCount(1);
    await expect(page.getByRole("status").filter({ hasText: "moment" })).toHaveCount(0);
    if (path.startsWith(`/lab/${lab.code}`)) await siteOf(page);
    expect(await overflow(page), path).toBeLessThanOrEqual(0);
  }
  await context.close();
});

test("a student writes, fails and restarts the site with the keyboard alone", async ({ page }) => {
  const alone = await createLab(server, { preset: "single" });
  await page.goto(`${server.origin}/`);
  await page.getByLabel("Lab code").focus();
  await page.keyboard.type(alone.code.toLowerCase());
  // Enter submits nothing until hydration has enabled the button.
  await expect(page.getByRole("button", { name: "Join" })).toBeEnabled();
  await page.keyboard.press("Enter");
  await siteOf(page);
  const press = async (name: string) => {
    await expect(page.getByRole("button", { name })).toBeEnabled();
    await page.getByRole("button", { name }).focus();
    await page.keyboard.press("Enter");
  };
  await press("Write a key");
  await page.getByLabel("Value", { exact: true }).focus();
  await page.keyboard.type("42");
  await expect(async () => {
    await page.keyboard.press("Enter");
    await expect(page.getByRole("status")).toContainText("Saved here", { timeout: 2_000 });
  }).toPass();
  await press("Details");
  await expect(page.getByRole("row", { name: /x 42/ })).toBeVisible();
  await press("Crash my site");
  await press("Restart my site");
  await expect(page.getByRole("row", { name: /x 42/ })).toBeVisible();
});

test("a site can be crashed and restarted from the console by keyboard, and the result is announced", async ({
  context,
}) => {
  const pair = await createLab(server, { preset: "postgres-async", sites: 2 });
  const tabs = await openClass(context, server, pair, 2);
  await waitForMesh(tabs);
  const page = await context.newPage();
  await page.goto(pair.consoleUrl);
  const city = page.getByRole("button", { name: /^Frankfurt, / });
  await expect(city).toHaveAccessibleName("Frankfurt, replica, epoch 1");
  await city.focus();
  await page.keyboard.press("Enter");
  const crash = page.getByRole("button", { name: "Crash", exact: true });
  await crash.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("status")).toContainText(/Frankfurt \w+ down.*Mumbai.*primary/);
  await expect(city).toHaveAccessibleName(/dead/);
  // The button is a toggle and keeps focus.
  await expect(crash).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("Enter");
  await expect(city).toHaveAccessibleName("Frankfurt, replica, epoch 1");
});
