import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { createLab } from "./lab-server";
import { gotoHydrated } from "./tabs";

const bar = (page: Page) => page.getByRole("navigation", { name: "Main" });

test("every page has the navigation bar, except a running class and embeds", async ({ request, server }) => {
  const { code } = await createLab(server, { lesson: "taster" });
  const bars = async (path: string) =>
    (await (await request.get(`${server.origin}/${path}`)).text()).split('<nav aria-label="Main"').length - 1;
  const outside = [
    "",
    "lessons",
    "lessons/taster",
    "lesson",
    "challenges",
    "merge",
    "learn/lecture-1",
    "sandbox",
    "solo",
    "news",
    "news/github-2018",
    "replay",
    "check",
    "docs",
    "missing",
    `report/${code}`,
    `replay/${code}`,
  ];
  for (const path of outside) expect(await bars(path), path).toBe(1);
  for (const path of [`lab/${code}`, `console/${code}`, `screen/${code}`, "solo?embed"])
    expect(await bars(path), path).toBe(0);
});

test("each page is in one of four places, and the bar names both", async ({ page, server }) => {
  for (const [path, names] of Object.entries({
    lesson: ["Teach"],
    "challenges/review": ["Teach"],
    try: ["Learn", "Try it alone"],
    replay: ["Sandbox"],
    "learn/lecture-1": ["Learn", "Lectures"],
    "solo?scenario": ["Sandbox", "Scenarios"],
  })) {
    await page.goto(`${server.origin}/${path}`);
    await expect(bar(page).locator("[aria-current]:visible")).toHaveText(names);
  }
});

test("the home page leads with Try it alone, has seven entries, and links an outage and a challenge", async ({
  page,
  server,
}) => {
  await page.goto(server.origin);
  await expect(page.locator("main :is(a, input, button)").first()).toHaveAttribute("href", "/try");
  await expect(bar(page).locator("details li li")).toHaveCount(7);
  for (const name of ["A 43-second partition", "We have a replica"]) {
    await page.getByRole("link", { name }).click();
    await expect(page).toHaveURL(/news|challenges/);
    await expect(page.getByRole("main")).toContainText(name);
    await page.goBack();
  }
});

test("a small phone can join, try and teach without scrolling", async ({ page, server }) => {
  await page.setViewportSize({ width: 360, height: 560 });
  await page.goto(server.origin);
  await expect(page.getByRole("button", { name: "Join" })).toBeInViewport({ ratio: 1 });
  for (const name of ["Try it alone", "Teach"])
    await expect(page.getByRole("main").getByRole("link", { name })).toBeInViewport({ ratio: 1 });
});

test("on a phone the links are in a menu, which Escape or a tap outside closes", async ({ page, server }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await gotoHydrated(page, `${server.origin}/replay`);
  const [menu, lessons] = [bar(page).locator("summary"), bar(page).getByRole("link", { name: "Lessons" })];
  const tabOut = () => bar(page).getByRole("link", { name: "Docs" }).press("Tab");
  for (const close of [tabOut, () => page.keyboard.press("Escape"), () => page.mouse.click(160, 620)]) {
    await menu.click();
    await expect(bar(page).getByRole("link", { name: "Sandbox" })).toHaveAttribute("aria-current", "true");
    await close();
    await expect(lessons).toBeHidden();
  }
  await menu.click();
  await lessons.click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Lessons");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await bar(page).getByRole("link", { name: "Join a class" }).click();
  await expect(page.getByRole("textbox")).toBeFocused();
});

test("a link into the docs works with trailing punctuation", async ({ page, server }) => {
  await page.goto(`${server.origin}/docs/glossary#crdt).`);
  await expect(page.locator("#crdt")).toBeInViewport();
  await page.goto(`${server.origin}/docs/glossary.`);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Glossary");
});
