import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { lessonYaml } from "../support/lesson-yaml";
import { test } from "./fixtures";
import { gotoHydrated } from "./tabs";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const lessonName = (page: Page) => page.getByLabel("Name of the lesson");
const editor = (page: Page) => page.getByRole("textbox", { name: "Your function" });

async function typeCode(page: Page, code: string): Promise<void> {
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText(code);
  await expect(editor(page)).toHaveText(code);
}

async function copyLink(page: Page): Promise<string> {
  await button(page, "Copy link").click();
  await expect(page).toHaveURL(/#1/);
  return page.url();
}

test("a lesson survives a second tab, Undo and a reload of its own link", async ({
  page,
  context,
  server,
}) => {
  await page.goto(`${server.origin}/lesson`);
  await lessonName(page).fill("First");
  await expect(page).toHaveURL(/kept=/);
  const other = await context.newPage();
  await other.goto(page.url());
  await lessonName(other).fill("Second");
  await page.reload();
  await expect(lessonName(page)).toHaveValue("Second");

  await lessonName(page).fill("A slip");
  await button(page, "Undo").click();
  await page.reload();
  await expect(lessonName(page)).toHaveValue("Second");

  await copyLink(page);
  await page.reload();
  await expect(lessonName(page)).toHaveValue("Second");
  await expect(page.getByText("Opened from")).toBeHidden();
  await lessonName(page).fill("Third");
  await lessonName(other).fill("Fourth");
  await expect(other.getByText("changed in another tab")).toBeVisible();
  await page.goto(`${server.origin}/lessons`);
  await expect(page.getByRole("list", { name: "Your lessons" }).getByRole("listitem")).toHaveText([
    /Fourth/,
    /Third/,
  ]);
});

test("a file keeps its comments, and text with a syntax error survives Save and a reload", async ({
  page,
  server,
}) => {
  const text = lessonYaml.replace("$leader", "leader");
  await gotoHydrated(page, `${server.origin}/lessons`);
  await page
    .getByLabel("Open a file")
    .setInputFiles({ name: "a.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) });
  await expect(page.getByText("mean $leader")).toBeVisible();
  await expect(page.getByText(/Opened from.* 1 act/)).toBeVisible();
  await button(page, "File").click();
  const file = page.getByLabel("The lesson as a file");
  await expect(file).toHaveValue(text);
  const broken = text.replace("A crash", "Part 1: a crash");
  await file.fill(broken);
  await button(page, "Save").click();
  const download = page.waitForEvent("download");
  await button(page, "Save anyway").click();
  expect(readFileSync(await (await download).path(), "utf8")).toBe(broken);
  await page.reload();
  await expect(page.getByText("has an error")).toBeVisible();
  await button(page, "File").click();
  await expect(file).toHaveValue(broken);
  await button(page, "Restore the last valid version").click();
  await expect(file).toHaveValue(text);
});

test("a file with a syntax error opens as text, and cannot be started until it is fixed", async ({
  page,
  server,
}) => {
  const broken = lessonYaml.replace("A crash", "Part 1: a crash");
  await gotoHydrated(page, `${server.origin}/lessons`);
  await page
    .getByLabel("Open a file")
    .setInputFiles({ name: "a.yaml", mimeType: "text/yaml", buffer: Buffer.from(broken) });
  const file = page.getByLabel("The lesson as a file");
  await expect(file).toHaveValue(broken);
  await expect(page.getByText(/^line \d+: /)).toBeVisible();
  await file.fill(`${broken}# still broken`);
  await page.reload();
  await expect(file).toHaveValue(/# still broken$/);
  await expect(button(page, "Start with my class")).toBeHidden();
  await file.fill(lessonYaml);
  await expect(button(page, "Start with my class")).toBeVisible();
  await expect(file).toBeFocused();
});

test("/merge keeps code and place, and a link does not overwrite them", async ({ page, server }) => {
  await page.goto(`${server.origin}/merge`);
  await button(page, "Next exercise").click();
  await typeCode(page, "// shared");
  const link = await copyLink(page);
  await typeCode(page, "// mine");
  await expect(button(page, "Copy link")).toBeVisible();
  await page.reload();
  await expect(editor(page)).toHaveText("// mine");
  await page.goto(`${server.origin}/merge`);
  await expect(page.getByRole("navigation", { name: "Exercises" })).toContainText("2 of");

  await page.goto(link);
  await expect(editor(page)).toHaveText("// shared");
  await typeCode(page, "// edited");
  await page.getByText("Other saved versions (1)").click();
  await button(page, "Open this version").click();
  await expect(editor(page)).toHaveText("// mine");
  await button(page, "Delete my code").click();
  await button(page, "Delete").click();
  await expect(editor(page)).toHaveText("// edited");
});

test("a /merge link opens with trailing punctuation in narrow windows; a truncated one says so", async ({
  page,
  browser,
  server,
}) => {
  await page.goto(`${server.origin}/merge`);
  await typeCode(page, "// shared");
  const link = await copyLink(page);
  for (const width of [960, 390]) {
    const reader = await browser.newPage({ viewport: { width, height: 800 } });
    await reader.goto(`${link}).`);
    await expect(editor(reader).getByText("// shared")).toBeVisible();
  }
  await page.goto(link.slice(0, -10));
  await expect(page.getByText("incomplete")).toBeVisible();
});

test("both editors say when storage is full", async ({ page, server }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await page.goto(`${server.origin}/lesson`);
  await lessonName(page).fill("Unsaved");
  await expect(page.getByText("not saved")).toBeVisible();
  await page.goto(`${server.origin}/merge`);
  await typeCode(page, "// unsaved");
  await button(page, "Next exercise").click();
  await button(page, "Previous exercise").click();
  await expect(editor(page)).toHaveText("// unsaved");
  await expect(page.getByText("cannot store your progress")).toBeVisible();
});
