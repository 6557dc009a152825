import { type Browser, devices, expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { openClass, pressNext, showTakeaway, type Tab } from "./tabs";

const laptop = { viewport: { width: 1366, height: 768 } };
async function open(browser: Browser, address: string, device: object): Promise<Page> {
  const page = await (await browser.newContext(device)).newPage();
  await page.goto(address);
  return page;
}

const correctBody =
  "const all = [...a, ...b];\nreturn all.filter((x) => !before.includes(x) || (a.includes(x) && b.includes(x)));";
/** Time for 200 test cases on a machine that also runs four seats and the server. */
const testRunWait = { timeout: 120_000 };

test("students write merge functions on laptops and a phone, and one runs in every city through a partition", {
  tag: "@long",
}, async ({ browser, page: teacher, server }) => {
  test.setTimeout(600_000);
  const lab = await createLab(server, { lesson: "write-your-own-merge" });
  await teacher.setViewportSize(laptop.viewport);
  await teacher.goto(lab.consoleUrl);
  const projector = await open(browser, `${server.origin}/screen/${lab.code}`, {
    viewport: { width: 1920, height: 1080 },
  });
  const address = `${server.origin}/lab/${lab.code}`;
  const phone = await open(browser, address, devices["iPhone 13"]);
  const writer = await open(browser, address, laptop);
  const beginner = await open(browser, address, laptop);
  const watcher = await open(browser, address, laptop);
  const headline = projector.getByRole("heading", { level: 1 });
  await expect(headline).toHaveText(/^4 sites/);
  await command(server, lab, { do: "act", id: "write-your-own-merge" });
  await expect(headline).toContainText("eggs");
  await expect(projector.getByText("0 of 4 students")).toBeVisible();

  await expect(phone.getByRole("figure", { name: "One merge" })).toContainText("eggs");
  const choice = phone.getByRole("radio", { name: /^Everything that neither side removed/ });
  await choice.check();
  await phone.getByRole("button", { name: "Run tests" }).click();
  const editor = writer.getByRole("textbox", { name: "Your function" });
  await editor.click();
  await writer.keyboard.press("ControlOrMeta+a");
  await writer.keyboard.insertText(`function merge(a, b, before) {\n${correctBody}\n}`);
  await writer.keyboard.press("ControlOrMeta+Enter");
  await expect(phone.getByText("All 200 tests pass.")).toBeVisible(testRunWait);
  await expect(writer.getByText("All 200 tests pass.")).toBeVisible(testRunWait);
  await beginner.getByRole("button", { name: "Run tests" }).click();
  await expect(beginner.getByText(/of 200 tests fail/)).toBeVisible(testRunWait);
  await expect(projector.getByText("2 of 4 students")).toBeVisible();

  // The typed and the chosen function behave identically on all test cases, so they are grouped.
  const now = teacher.getByRole("region", { name: "Now" });
  await expect(now.getByRole("radio", { name: /^2 students, the most common/ })).toBeChecked();
  await phone.reload();
  await expect(choice).toBeChecked();
  await pressNext(teacher);
  await expect(headline).toContainText("ancestor");

  await showTakeaway(teacher);
  await pressNext(teacher);
  await expect(projector.getByText("A conflict-free replicated data type")).toBeVisible();
  await pressNext(teacher);
  await expect(now.getByRole("heading")).toHaveText("3 Run your merge");
  await expect(now.getByText("Function now running")).toBeVisible();
  await pressNext(teacher);
  await expect(projector.getByRole("listitem").filter({ hasText: "+ Bread" })).toBeVisible({
    timeout: 60_000,
  });
  await expect(headline).toHaveText("Your merge lost nothing.", { timeout: 60_000 });
  await expect(projector.getByRole("listitem").filter({ hasText: "Last-write-wins" })).toContainText(
    "Bread, lost",
  );
  for (const seat of [phone, writer, beginner, watcher])
    await expect(seat.getByText("Bread, Torch")).toBeVisible();

  await command(server, lab, { do: "skip" });
  await command(server, lab, { do: "skip" });
  await watcher.getByRole("link", { name: "Open the report" }).click();
  const heading = watcher.getByRole("heading", { name: "Your merge functions" });
  const mergeSection = watcher.locator("section").filter({ has: heading });
  await expect(mergeSection).toContainText(/3 students\D+2 passed\D+200/);
  await expect(mergeSection).toContainText("every site");
});

test("an unfinished function survives a reload, such as an upgrade causes", async ({ context, server }) => {
  const lab = await createLab(server, { lesson: "write-your-own-merge" });
  const [, { page }] = (await openClass(context, server, lab, 2)) as [Tab, Tab];
  await page.setViewportSize(laptop.viewport);
  await command(server, lab, { do: "act", id: "write-your-own-merge" });
  const editor = page.getByRole("textbox", { name: "Your function" });
  await editor.click();
  await page.keyboard.insertText("// half a thought");
  await page.reload();
  await expect(editor).toContainText("half a thought");
});
