import { expect, type Page } from "@playwright/test";
import { applySettings, changeSetting, openSection } from "./console-page";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { openClass, openDetails, run, type Tab, until, waitForMesh } from "./tabs";

function tombstoneCount(page: Page) {
  return page.locator("dt", { hasText: "Tombstones" }).locator("xpath=following-sibling::dd");
}

test("tombstones are retained for an isolated site; with a fixed grace period, the deleted value is resurrected", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "dynamodb-global-tables", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  const [first, second, isolated] = tabs as [Tab, Tab, Tab];
  await waitForMesh(tabs);
  await openDetails(...tabs);

  expect((await run(first, "put", "x", "kept")).status).toBe("ok");
  for (const tab of tabs) await until(tab, "has x", ({ keys }) => keys.x === "kept");
  await command(server, lab, { do: "isolate", site: isolated.site });
  expect((await run(first, "delete", "x")).status).toBe("ok");
  await until(second, "has no x", ({ keys }) => !("x" in keys));
  for (const { page } of [first, second]) await expect(tombstoneCount(page)).toHaveText("1");
  await command(server, lab, { do: "heal" });
  for (const tab of tabs) {
    await until(tab, "has no x", ({ keys }) => !("x" in keys));
    await expect(tombstoneCount(tab.page)).toHaveText("0");
  }

  const console = await context.newPage();
  await console.goto(lab.consoleUrl);
  await openSection(console, "Cluster");
  await console.getByText("Advanced settings").click();
  await changeSetting(console, "until every site has seen them", "for a fixed grace period");
  await changeSetting(console, "30 s", "3 s");
  await applySettings(console);
  await expect.poll(async () => (await run(first, "put", "y", "undead")).status).toBe("ok");
  for (const tab of tabs) await until(tab, "has y", ({ keys }) => keys.y === "undead");
  await command(server, lab, { do: "isolate", site: isolated.site });
  expect((await run(first, "delete", "y")).status).toBe("ok");
  await expect(tombstoneCount(first.page)).toHaveText("1");
  for (const { page } of [first, second]) await expect(tombstoneCount(page)).toHaveText("0");
  await command(server, lab, { do: "heal" });
  for (const tab of tabs) await until(tab, "has y again", ({ keys }) => keys.y === "undead");
  await expect(first.page.getByText(/"y" is back/).first()).toBeVisible();
});
