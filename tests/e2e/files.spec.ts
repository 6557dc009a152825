import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { topicNames, topicUrl } from "../../app/docs/_components/topics";
import { exportTo } from "../../server/build/export";
import { dataLossSolution, linkWith, unionCode } from "../support/submissions";
import { serveFiles } from "./file-server";

let folder = "";
let root = "";
let close = () => {};

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "faultline-files-"));
  await exportTo(folder);
  ({ root, close } = await serveFiles(folder));
});
test.afterAll(() => {
  close();
  rmSync(folder, { recursive: true, force: true });
});

/** Collects requests that leave the exported site or get an error status. */
function collectBadRequests(page: Page): readonly string[] {
  const found: string[] = [];
  page.on("request", (request) => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(root)) found.push(request.url());
  });
  page.on("response", (response) => {
    if (response.status() >= 400) found.push(response.url());
  });
  return found;
}

test("every exported page has the navigation bar and no dead link", async ({ page }) => {
  const links = new Set<string>();
  const docs = [...topicNames, "presets/etcd-raft"].map(topicUrl);
  for (const path of ["", "/learn", "/solo", "/merge", "/replay", "/news", "/challenges", ...docs]) {
    await page.goto(new URL(`.${path}/index.html`, root).href);
    await expect(page.getByRole("navigation", { name: "Main" }), path).toBeVisible();
    const found = await page.evaluate(() =>
      [...document.links]
        .filter(({ host }) => host === location.host)
        .map(({ origin, pathname }) => origin + pathname),
    );
    for (const link of found) links.add(link);
  }
  expect(links).toContain(`${root}solo/index.html`);
  expect(
    [...links].filter((link) => !link.startsWith(root) || !existsSync(join(folder, link.slice(root.length)))),
  ).toEqual([]);
  await page.goto(`${root}docs/operating/index.html#upgrade.`);
  await expect(page.locator("#upgrade")).toBeInViewport();
});

test("the exported docs have search and pictures", async ({ page }) => {
  const badRequests = collectBadRequests(page);
  await page.goto(`${root}docs/presets/etcd-raft/index.html`);
  await page.getByRole("searchbox").fill("class report");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(`${root}docs/index.html?q=class+report`);
  await page.getByRole("link", { name: "Reading the results › The class report" }).click();
  await expect(page.locator("img[src$='report.webp']")).toHaveJSProperty("naturalWidth", 1280);
  expect(badRequests).toEqual([]);
});

test("the exported sandbox runs under any base path and saves a page that works offline", async ({
  page,
  context,
}) => {
  const badRequests = collectBadRequests(page);
  await page.goto(`${root}index.html`);
  await page.getByRole("main").getByRole("link", { name: "Sandbox" }).click();
  const city = (on: Page, name: string) => on.getByRole("group", { name, exact: true });
  await expect(city(page, "Frankfurt")).toHaveText(/primary/);
  await city(page, "Frankfurt").getByRole("button", { name: "Crash" }).click();
  // The successor depends on which replica was furthest ahead.
  const successor = (on: Page) => on.getByRole("group").getByText(/^\S+, primary, epoch 2\./);
  await expect(successor(page)).toHaveCount(1);
  const successorText = (await successor(page).textContent()) ?? "";
  await page.getByRole("button", { name: "Pause playback" }).click();
  await page.getByText("Save", { exact: true }).click();
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: /^Web page/ }).click(),
  ]);
  const file = join(folder, "saved.html");
  await saved.saveAs(file);
  expect(badRequests).toEqual([]);

  await context.setOffline(true);
  const offlinePage = await context.newPage();
  await offlinePage.goto(`file://${file}`);
  await expect(offlinePage.getByRole("main")).toBeVisible();
  await expect(offlinePage.getByRole("navigation", { name: "Main" })).toHaveCount(0);
  await expect(successor(offlinePage)).toHaveText(successorText);
  await expect(city(offlinePage, "Frankfurt")).toHaveText(/dead/);
  await offlinePage.getByRole("button", { name: "What if?" }).click();
  await expect(offlinePage.getByRole("row", { name: /^Raft consensus/ })).toBeVisible();
});

test("an exported lecture runs without a server", async ({ page }) => {
  const badRequests = collectBadRequests(page);
  await page.goto(`${root}index.html`);
  await page.getByRole("link", { name: "Lectures" }).click();
  await page.getByRole("link", { name: /From one server to failover/ }).click();
  await page.getByRole("link", { name: "Start", exact: true }).click();
  await page.getByRole("button", { name: "When somebody restarts it" }).click();
  await expect(page.locator("[data-site=mumbai]")).toContainText(/Votes: [1-9]/);
  expect(badRequests).toEqual([]);
});

test("an exported outage has its own page and preview image", async ({ page }) => {
  const badRequests = collectBadRequests(page);
  await page.goto(`${root}index.html`);
  await page.getByRole("link", { name: "Real outages" }).click();
  await page.getByRole("link", { name: /PagerDuty/ }).click();
  await expect(page).toHaveURL(/news\/pagerduty-2013\.html$/);
  await expect(page.getByRole("group", { name: "Dallas", exact: true })).toHaveText(/leader|follower/);
  const image = page.locator('meta[property="og:image"]');
  await expect(image).toHaveAttribute("content", "pagerduty-2013.png");
  expect(existsSync(join(folder, "news", "pagerduty-2013.png"))).toBe(true);
  await page.getByRole("link", { name: "All outages" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Real outages");
  expect(badRequests).toEqual([]);
});

test("the sample class replays without a lab server, explains its losses and compares them with etcd", async ({
  page,
}) => {
  const badRequests = collectBadRequests(page);
  await page.goto(`${root}replay/index.html`);
  await page.getByRole("button", { name: "Watch a sample class" }).click();
  await page.getByRole("button", { name: /^35 lost at/ }).click();
  const headline = page.getByRole("heading", { level: 1 });
  await expect(headline).toHaveText(/Sydney.*partition.*Frankfurt took over/);
  await page.getByRole("button", { name: "Back to the run" }).click();
  await page.getByRole("button", { name: "What if?" }).click();
  await expect(headline).toContainText(/lost 35 .*Frankfurt.* 4\.2\ss/);
  await expect(headline).toContainText(/Raft.*lost none/);
  await expect(page.getByText("All other figures")).toBeVisible();
  await page.goto(`${root}docs/index.html`);
  await page.getByRole("navigation").getByRole("link", { name: "Hands-on faults" }).click();
  await expect(page).toHaveURL(`${root}docs/hands-on/index.html`);
  await page.getByRole("link", { name: "Systems compared" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  expect(badRequests).toEqual([]);
});

test("an exported challenge is judged under any base path", async ({ page }) => {
  const badRequests = collectBadRequests(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${root}challenges/single-point-of-failure.html`);
  await page.getByRole("button", { name: "Crash Virginia" }).click();
  await page.getByRole("button", { name: "Run to the end" }).click();
  await page.getByRole("link", { name: "Skip for now" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("We have a replica");
  expect(badRequests).toEqual([]);
});

test("the export tests a design, opens its failed run and reviews homework", async ({ page }) => {
  const badRequests = collectBadRequests(page);
  await page.goto(`${root}challenges/payments.html`);
  await page.getByRole("button", { name: "Attack my design" }).click();
  await page.getByRole("link", { name: "Open in the sandbox" }).click();
  await expect(page.getByRole("group", { name: "Tokyo" })).toBeAttached();

  await page.goto(`${root}challenges/review.html`);
  const link = await linkWith({
    name: "Ada",
    challenges: { "async-data-loss": dataLossSolution },
    exercises: { trip: { versions: [unionCode], solved: true } },
  });
  await page.getByLabel("Students’ links").fill(link);
  await page.getByRole("button", { name: "Review", exact: true }).click();
  await expect(page.locator("tbody tr")).toHaveText(["Ada2SolvedSolved"]);
  expect(badRequests).toEqual([]);
});

for (const ending of ["", "/"] as const)
  test(`a subfolder with clean URLs like "page${ending}" keeps homework sets and searches`, async ({
    page,
  }) => {
    const host = await serveFiles(folder, "/course/", ending);
    page.on("close", host.close);
    await page.goto(`${host.root}learn/index.html`);
    await expect(page.getByRole("navigation", { name: "Situations" })).toBeVisible();
    await page.goto(`${host.root}index.html`);
    await expect(page.getByRole("link", { name: "Scenarios" })).toHaveAttribute(
      "href",
      `${host.root}solo/?scenario`,
    );
    await page.goto(`${host.root}learn/lecture-1.html#leader-dies`);
    await expect(page.getByRole("button", { name: "Yes, saved is saved" })).toBeVisible();

    await page.goto(`${host.root}challenges${ending}?set=split-brain,oversell`);
    await page.reload();
    await page.locator("a[href*='/split-brain']").first().click();
    await page.getByRole("link", { name: /1 of 2/ }).click();
    await expect(page.getByRole("heading", { name: "0 of 2 solved" })).toBeVisible();

    await page.goto(`${host.root}docs/presets/etcd-raft/index.html`);
    await expect(page.locator("body")).toHaveCSS("font-family", /Geist/);
    await page.getByRole("searchbox").fill("class report");
    const hit = page.getByRole("link", { name: "Reading the results › The class report" });
    await expect(hit).toBeVisible();
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL(`${host.root}docs/?q=class+report`);
    await hit.click();
    await expect(page.locator("img[src$='report.webp']")).toHaveJSProperty("naturalWidth", 1280);
  });

test("a page opened from disk asks for a web server, and one that lacks a script says so", async ({
  page,
}) => {
  for (const path of ["", "learn", "solo", "challenges", "news", "docs"]) {
    await page.goto(`file://${join(folder, path, "index.html")}`);
    await expect(page.getByRole("alert"), path).toContainText("needs a web server");
  }
  await page.route("**/learn.js", (route) => route.abort());
  await page.goto(`${root}learn/index.html`);
  await expect(page.getByRole("alert")).toContainText("could not load");
});

/** Frames a page of the export from another origin, below a field that has the focus. */
async function openInCoursePage(page: Page, path: string) {
  await page.goto(`${root.replace("127.0.0.1", "localhost")}files/old-browser.html`);
  await page.setContent('<input><iframe width="1200" height="650"></iframe>');
  await page.getByRole("textbox").click();
  await page.locator("iframe").evaluate((frame, url) => frame.setAttribute("src", url), root + path);
  return page.frameLocator("iframe");
}

test("a framed lecture takes the focus only after the reader acts", async ({ page }) => {
  const frame = await openInCoursePage(page, "learn/lecture-1.html");
  const heading = frame.getByRole("heading", { level: 1 });
  await expect(heading).toBeVisible();
  await page.keyboard.type("notes");
  await expect(page.getByRole("textbox")).toHaveValue("notes");
  await frame.getByRole("link", { name: "Start", exact: true }).click();
  await expect(heading).toBeFocused();
});

test("a framed sandbox copies its link, or else shows it", async ({ page }) => {
  const frame = await openInCoursePage(page, "solo/index.html");
  const copy = frame.getByRole("button", { name: "Copy link" });
  await copy.click();
  await expect(frame.getByRole("button", { name: "Copied" })).toBeVisible();
  await page.getByRole("textbox").press("ControlOrMeta+V");
  await expect(page.getByRole("textbox")).toHaveValue(/solo\/index\.html#1/);
  await copy.evaluate(() => void Object.assign(document, { execCommand: () => false }));
  await copy.click();
  await expect(frame.getByRole("textbox", { name: "Link" })).toHaveValue(/solo\/index\.html#1/);
});
