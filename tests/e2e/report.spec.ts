import { readFileSync } from "node:fs";
import { expect, type Locator } from "@playwright/test";
import sharp from "sharp";
import { axeViolations } from "../a11y/axe-violations";
import { shortLesson } from "../support/lessons";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { gotoHydrated, nextButton, openSeat } from "./tabs";

async function downloadFrom(button: Locator): Promise<Buffer> {
  const [download] = await Promise.all([
    button.page().waitForEvent("download", { timeout: 60_000 }),
    button.click(),
  ]);
  return readFileSync(await download.path());
}

test("at a laptop's address, a student saves their own report and the teacher a picture", {
  tag: "@long",
}, async ({ browser, context, page: teacher, server }) => {
  test.slow();
  const lab = await createLab(server, { lesson: { ...shortLesson, acts: shortLesson.acts.slice(0, 1) } });
  await gotoHydrated(teacher, lab.consoleUrl);
  await teacher.getByRole("button", { name: lab.code }).first().click();
  await teacher.getByLabel("Lab name").fill("Week 7, section B");
  await teacher.getByRole("button", { name: "Rename" }).click();
  await expect(teacher).toHaveTitle(/Week 7, section B/);
  await teacher.keyboard.press("Escape");

  const projector = await context.newPage();
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  const phoneContext = await browser.newContext({ viewport: { width: 390, height: 844 } });
  const { page: phone } = await openSeat(phoneContext, `${server.origin}/lab/${lab.code}`);
  await command(server, lab, { do: "addBots", count: 3 });
  await command(server, lab, { do: "act", id: "leader-dies" });
  await phone.getByRole("button", { name: /^A:/ }).click();
  await expect(projector.getByText(/1\s*of 1 has/)).toBeVisible();
  await command(server, lab, { do: "next" });
  await expect(nextButton(teacher)).toContainText("Show the takeaway", { timeout: 180_000 });
  await command(server, lab, { do: "skip" });

  await expect(projector.getByText("Save your report now")).toBeVisible();
  await expect(phone.getByText("Save a copy before you leave")).toBeVisible();
  await phone.getByRole("link", { name: "Open the report to save it" }).click();
  await expect(phone.getByText("You predicted")).toBeVisible();
  expect(await axeViolations(phone)).toEqual([]);
  const saved = await phoneContext.newPage();
  await saved.setContent(String(await downloadFrom(phone.getByRole("button", { name: "Save this report" }))));
  await expect(saved.getByRole("main")).toContainText(/section B.*You were Mumbai\..*You predicted/s);
  await expect(saved.locator("a[href], select, button")).toHaveCount(0);

  // The student's link, passed on, at an address that is not a secure context.
  await projector.goto(phone.url().replace(server.origin, `http://lab.test:${server.port}`));
  await expect(projector.getByRole("heading", { name: "Takeaways" })).toBeVisible();
  await expect(projector.getByText("You predicted")).toHaveCount(0);
  const png = await downloadFrom(projector.getByRole("button", { name: "Download picture" }));
  const { format, width } = await sharp(png).metadata();
  expect(format).toBe("png");
  expect(width).toBeGreaterThan(1900);
  expect((await sharp(png).stats()).entropy, "the picture is not blank").toBeGreaterThan(0.5);

  await teacher.goto(server.origin);
  await expect(teacher.getByRole("region", { name: "Your running labs" })).toContainText("section B");
});
