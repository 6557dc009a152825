import { expect, type Page } from "@playwright/test";
import { answer, openSection, takeIt } from "./console-page";
import { command, createLab } from "./lab-server";
import { test } from "./story";
import { meshed, openClass, openDetails, run, type Tab, until } from "./tabs";

function remembered(page: Page) {
  return page.locator("dt", { hasText: "Tombstones" }).locator("xpath=following-sibling::dd");
}

test("tombstones are retained for an isolated site; with a fixed grace period, the deleted value is resurrected", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "dynamodb-global-tables", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  const [first, second, away] = tabs as [Tab, Tab, Tab];
  await meshed(tabs);
  await openDetails(...tabs);

  expect((await run(first, "put", "x", "kept")).status).toBe("ok");
  for (const tab of tabs) await until(tab, "has x", ({ keys }) => keys.x === "kept");
  await command(server, lab, { do: "isolate", site: away.site });
  expect((await run(first, "delete", "x")).status).toBe("ok");
  await until(second, "has no x", ({ keys }) => !("x" in keys));
  for (const { page } of [first, second]) await expect(remembered(page)).toHaveText("1");
  await command(server, lab, { do: "heal" });
  for (const tab of tabs) {
    await until(tab, "has no x", ({ keys }) => !("x" in keys));
    await expect(remembered(tab.page)).toHaveText("0");
  }

  const console = await context.newPage();
  await console.goto(lab.consoleUrl);
  await openSection(console, "Cluster");
  await console.getByText("Advanced settings").click();
  await answer(console, "until every city has seen them", "for a fixed grace period");
  await answer(console, "30 s", "3 s");
  await takeIt(console);
  await expect
    .poll(async () => (await run(first, "put", "y", "undead")).status, { timeout: 30_000 })
    .toBe("ok");
  for (const tab of tabs) await until(tab, "has y", ({ keys }) => keys.y === "undead");
  await command(server, lab, { do: "isolate", site: away.site });
  expect((await run(first, "delete", "y")).status).toBe("ok");
  await expect(remembered(first.page)).toHaveText("1");
  for (const { page } of [first, second]) await expect(remembered(page)).toHaveText("0");
  await command(server, lab, { do: "heal" });
  for (const tab of tabs) await until(tab, "has y again", ({ keys }) => keys.y === "undead");
  await expect(first.page.getByText(/"y" is back as .* wrote it: .* had deleted it/).first()).toBeVisible();
});
