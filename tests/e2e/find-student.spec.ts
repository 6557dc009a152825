import { expect } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { gotoHydrated, openSeat, waitForMesh } from "./tabs";

test("the teacher finds a student who is typing, and the student shuts their site down", async ({
  browser,
  page: teacher,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", oneCluster: true });
  await gotoHydrated(teacher, lab.consoleUrl);
  const join = async () =>
    openSeat(
      await browser.newContext({ viewport: { width: 375, height: 553 } }),
      `${server.origin}/lab/${lab.code}`,
    );
  const [mumbai, frankfurt] = [await join(), await join()];
  await waitForMesh([mumbai, frankfurt]);
  await command(server, lab, { do: "addBots", count: 1 });
  const { page: phone } = frankfurt;
  const notice = phone.getByRole("button", { name: "Frankfurt That’s you. Hold up your phone." });
  const dialog = teacher.getByRole("dialog");

  async function clickRow(site: string, outcome: string): Promise<void> {
    await teacher.locator(`[data-site=${site}] b`).first().click();
    await expect(dialog).toContainText(outcome);
    await dialog.getByRole("button", { name: "Done" }).click();
  }

  await phone.getByRole("button", { name: "Write a key" }).click();
  const field = phone.getByRole("textbox").last();
  await field.fill("hal");
  await clickRow("frankfurt", "asked to hold up their phone");
  await expect(notice).toBeVisible();
  expect(await axeViolations(phone)).toEqual([]);
  await expect(mumbai.page.getByText("That’s you.")).toHaveCount(0);
  await phone.keyboard.type("f");
  await expect(notice).toBeHidden({ timeout: 15_000 });
  await expect(field).toHaveValue("half");

  await teacher.getByRole("button", { name: /^Frankfurt,/ }).click();
  await expect(teacher.getByRole("region", { name: "Faults for Frankfurt" })).toContainText("hold up");
  // Taps count only after a pause in tapping.
  await expect(async () => {
    await notice.click();
    await expect(notice).toBeHidden({ timeout: 100 });
  }).toPass({ intervals: [2000], timeout: 7000 });
  await expect(field).toBeFocused();
  await teacher.getByRole("button", { name: "Close", exact: true }).click();
  await clickRow("virginia", "Virginia is a bot, so it has no phone.");

  await phone.getByRole("button", { name: "Vote", exact: true }).click();
  await command(server, lab, { do: "partition", groups: [["frankfurt"]] });
  await expect(phone.getByText("votes on your side")).toBeInViewport();
  for (const name of ["Vote", "Shut down my site"])
    await expect(phone.getByRole("button", { name, exact: true })).toBeInViewport({ ratio: 0.9 });
  await phone.getByRole("button", { name: "Shut down my site" }).click();
  await expect(phone.getByRole("heading", { name: "Your site has shut down." })).toBeVisible();
  await clickRow("frankfurt", "Frankfurt’s phone cannot show it");
});
