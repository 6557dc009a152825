import { expect, test } from "@playwright/test";
import { exercises } from "../../lib/teaching/exercise/exercises";
import { type LabServer, startLabServer } from "./lab-server";

let server: LabServer;
test.beforeAll(async () => {
  server = await startLabServer();
});
test.afterAll(() => server.close());

const correctBody =
  "const all = [...a, ...b];\nreturn all.filter((x) => !before.includes(x) || (a.includes(x) && b.includes(x)));";

test("a wrong merge shows a minimal counterexample; a correct one shows the principle and leads to the next exercise", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${server.origin}/merge?exercise=cart`);
  const example = page.getByRole("figure", { name: "One merge" });
  await expect(example).toContainText("but the cart has");
  await page.getByRole("button", { name: "Run tests" }).click();
  const marks = page.getByRole("button", { name: /^Test \d+ failed/ });
  await expect(page.getByText("minimal example")).toBeVisible();
  // Wait for the run to finish: until then, new failure markers shift the existing ones.
  await expect(page.getByText(/^\d+ of 200$/)).toBeVisible();
  await marks.nth(1).click();
  await expect(marks.nth(1)).toHaveAttribute("aria-pressed", "true");
  await expect(example).toContainText("you return");

  const editor = page.getByRole("textbox", { name: "Your function" });
  await editor.click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(`function merge(a, b, before) {\n${correctBody}\n}`);
  await expect(example).not.toContainText("but the cart has");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(page.getByText("Only the common ancestor can tell")).toBeVisible({ timeout: 100_000 });
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/message.*twice/);

  await page.reload();
  await page.getByText("All exercises (1 solved)").click();
  await expect(page.getByRole("button", { name: /merge of a set.*Solved/ })).toBeVisible();
  await page.getByRole("button", { name: "Reset progress" }).click();
  await page.getByRole("button", { name: "Reset", exact: true }).click();
  await expect(page.getByText("All exercises (0 solved)")).toBeVisible();
});

test("a looping or faulty function shows an error and leaves the page usable", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${server.origin}/merge?exercise=likes`);
  const editor = page.getByRole("textbox", { name: "Your function" });
  await editor.click();
  const example = page.getByRole("figure", { name: "One merge" });
  for (const [body, why] of [
    ["while (true) {}", "infinite loop"],
    ["return a.b.c;", "cannot read property"],
    ["return 'x'.repeat(1e7);", "too much memory"],
    ["const all = []; all.push(all); return all;", "contains itself"],
    ["return () => 1;", "it returns nothing"],
    ["let all = []; for (;;) all = [...all, a];", "too much work"],
    ["console.log('seen', [1]); return a + b - before;", "you return"],
  ]) {
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText(`function merge(a, b, before) {\n${body}\n}`);
    await expect(example).toContainText(why ?? "");
  }
  await expect(example).not.toContainText("Your function failed");
  await expect(page.getByRole("region", { name: "Console output" })).toContainText("seen [1]");
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(768);
});

test("a paste that is too long is refused with a message", async ({ page }) => {
  await page.goto(`${server.origin}/merge?exercise=cart`);
  await page.getByRole("textbox", { name: "Your function" }).click();
  await page.keyboard.insertText("x".repeat(4001));
  const refusal = page.getByText("at most 4,000 characters");
  await expect(refusal).toBeVisible();
  await page.keyboard.insertText(" ");
  await expect(refusal).toBeHidden();
});

test("on a phone the exercise is multiple choice, and a link restores the answer", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${server.origin}/merge`);
  const example = page.getByRole("figure", { name: "One merge" });
  await expect(example).toContainText("is not on the list");
  await expect(page.getByText(exercises[0]?.task ?? "no task")).toBeVisible();
  const choice = page.getByRole("radio", { name: /Everything from both/ });
  await choice.check();
  await expect(example).not.toContainText("is not on the list");
  await page.getByRole("button", { name: "Copy link" }).click();
  await expect(page).toHaveURL(/\/merge#1/);
  await page.reload();
  await expect(choice).toBeChecked();
});

test("after three failed merges, the seat exercise offers coordination and shows its cost", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${server.origin}/merge?exercise=seat`);
  const fix = page.getByRole("button", { name: "Agree before selling" });
  for (const n of [0, 1, 2]) {
    await expect(fix).toBeHidden();
    await page.getByRole("radio").nth(n).check();
    await page.getByRole("button", { name: "Run tests" }).click();
    await expect(page.getByText(/\d+ of 200 tests fail/)).toBeVisible();
  }
  const example = page.getByRole("figure", { name: "One merge" });
  await expect(example).toContainText(/seat is yours.*but/);
  await fix.click();
  await expect(page.getByText(/\d+ of 200 tests no sale/)).toBeVisible();
  await expect(example).toBeHidden();
  await expect(page.getByText("not acknowledged").first()).toBeVisible();
});
