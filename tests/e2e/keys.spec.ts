import { execFileSync } from "node:child_process";
import { expect, type Page } from "@playwright/test";
import { openSection } from "./console-page";
import { test } from "./fixtures";
import { createLab, type LabServer } from "./lab-server";

const heal = (page: Page) => page.getByRole("button", { name: "Heal everything" });
const wrongKey = "x".repeat(32);

test("a console link loses its key, and a reload and a second tab still work", async ({
  page,
  context,
  server,
}) => {
  const lab = await createLab(server, {});
  const address = `${server.origin}/console/${lab.code}`;
  await page.goto(lab.consoleUrl);
  await expect(heal(page)).toBeVisible();
  expect(page.url()).toBe(address);
  await page.reload();
  await expect(heal(page)).toBeVisible();
  const second = await context.newPage();
  await second.goto(address);
  await expect(heal(second)).toBeVisible();
  expect(await page.evaluate(() => JSON.stringify(history.state))).not.toContain(lab.key);
});

test("a link with a wrong key leaves the stored one alone", async ({ page, context, server }) => {
  const lab = await createLab(server, {});
  const address = `${server.origin}/console/${lab.code}`;
  await page.goto(lab.consoleUrl);
  await expect(heal(page)).toBeVisible();
  for (const tab of [page, await context.newPage()]) {
    await tab.goto(`${server.origin}/screen/${lab.code}#key=${wrongKey}`);
    await tab.goto(`${address}#key=${wrongKey}`);
    await expect(heal(tab)).toBeVisible();
    expect(tab.url()).toBe(address);
  }
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  expect(stored).toContain(lab.key);
  expect(stored).not.toContain(wrongKey);
});

test("no page keeps a key in its address, even one pasted over it", async ({ page, server }) => {
  const { code, key } = await createLab(server, {});
  for (const path of [`/screen/${code}`, `/console/${code}`, "/docs"]) {
    for (const fragment of [`#key=${key}`, `#create-key=${wrongKey}`]) {
      await page.goto(`${server.origin}${path}${fragment}`, { waitUntil: "commit" });
      await expect(page).toHaveURL(`${server.origin}${path}`, { timeout: 20_000 });
      await expect(page.locator("main")).toBeVisible();
    }
  }
});

// The browser's list of visited pages keeps an address even after the page has replaced it.
test("the pages never navigate to an address with a key", async ({ page, context, server }) => {
  const visited: string[] = [];
  await context.exposeFunction("onVisit", (address: string) => visited.push(address));
  await context.addInitScript("onVisit(location.href)");
  async function follow(from: Page, name: string): Promise<Page> {
    const opening = context.waitForEvent("page");
    await from.getByRole("link", { name }).click();
    return opening;
  }
  await page.goto(server.origin);
  await page.getByRole("button", { name: /Two ways to lose a write/ }).click();
  const rehearsal = await follow(page, "Rehearse");
  const rehearsalConsole = await follow(rehearsal, "Open the console");
  await expect(rehearsalConsole.getByRole("link", { name: "Open the projector" })).toBeVisible();
  await Promise.all([rehearsal.close(), rehearsalConsole.close()]);
  await page.goto(server.origin);
  await page.getByRole("region", { name: "Your running labs" }).getByRole("link").first().click();
  await expect(page.getByRole("link", { name: "Open the projector" })).toBeVisible();
  await page.goto(`${server.origin}/lesson?from=taster`);
  await page.getByRole("button", { name: "Rehearse" }).click();
  await expect(page.getByRole("link", { name: "Open the console" })).toBeVisible();
  expect(visited.filter((address) => /console|practice/.test(address))).toHaveLength(5);
  expect(visited.filter((address) => address.includes("key="))).toEqual([]);
});

test("Copy console link works over plain http, and opens the console in another browser", async ({
  page,
  browser,
  server,
}) => {
  const { code, key } = await createLab(server, {});
  const address = `http://lab.test:${server.port}/console/${code}`;
  await page.goto(`${address}#key=${key}`);
  expect(await page.evaluate(() => "clipboard" in navigator)).toBe(false);
  await openSection(page, "This lab");
  await page.getByRole("button", { name: "Copy console link" }).click({ timeout: 20_000 });
  await expect(page.getByRole("button", { name: "Copied" })).toBeVisible();
  expect(page.url()).toBe(address);
  const field = page.getByLabel("Phase name");
  await field.evaluate((input) => input.removeAttribute("maxlength"));
  await field.clear();
  await field.press("ControlOrMeta+v");
  await expect(field).toHaveValue(`${address}#key=${key}`);

  const other = await (await browser.newContext()).newPage();
  await other.goto(await field.inputValue());
  await expect(heal(other)).toBeVisible();
});

/** The browser resolves this name to loopback, so the server sees what a proxy would send it. */
const visitorsOrigin = ({ port }: LabServer) => `http://lab.test:${port}`;
const startButton = (page: Page) => page.getByRole("button", { name: /Failover, hands on/ });

/** Runs the command that the server named, since its output is no terminal. */
function keyLink(server: LabServer): string {
  const [, folder = ""] = /key --data-dir "(.+)"/.exec(server.stdout()) ?? [];
  const args = ["key", "--data-dir", folder, "--public-url", visitorsOrigin(server)];
  return execFileSync(process.execPath, ["dist/main.js", ...args], { encoding: "utf8" }).trim();
}

test("the home page tells a visitor about the key, and keeps the right one", async ({ page, server }) => {
  const home = `${visitorsOrigin(server)}/`;
  await page.goto(server.origin);
  await expect(page.getByText("server key")).toHaveCount(0);
  await page.goto(home);
  await expect(page.getByText("needs the server key")).toBeVisible();
  await expect(page.getByRole("link", { name: "Try it alone" })).toBeVisible();
  await page.goto(`${home}#create-key=${wrongKey}`);
  await expect(page.getByText("key is not the server’s")).toBeVisible();
  const link = keyLink(server);
  expect(server.stdout()).not.toContain(link.split("=")[1]);
  await page.goto(link);
  await expect(page.getByText("has the server key")).toBeVisible();
  expect(page.url()).toBe(home);

  await page.goto(`${home}lessons`);
  await page.goto(`${home}#create-key=${wrongKey}`);
  await startButton(page).click();
  await expect(page).toHaveURL(/console\/\w+$/);
});

test("a link that was pasted as the key also serves the next lab", async ({ page, server }) => {
  await page.goto(visitorsOrigin(server));
  await startButton(page).click();
  await page.getByLabel("Server key").fill(keyLink(server));
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/console/);
  await page.goto(visitorsOrigin(server));
  await startButton(page).click();
  await expect(page).toHaveURL(/console/);
});

test("T changes the projector's theme under a Cyrillic layout", async ({ page, server }) => {
  const { code } = await createLab(server, {});
  await page.goto(`${server.origin}/screen/${code}`);
  await expect(page.getByRole("img", { name: /^QR code of/ })).toBeVisible();
  await page.dispatchEvent("body", "keydown", { key: "е", code: "KeyT" });
  expect(await page.locator("html").getAttribute("data-theme")).toBe("projector-dark");
});
