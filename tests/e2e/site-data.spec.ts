import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, expect } from "@playwright/test";
import { chromiumFlags, findChromium } from "../support/find-chromium";
import { test } from "./fixtures";
import { gotoHydrated } from "./tabs";

/** Chromium preferences that block site data, as a school policy might. Accessing storage throws. */
const noSiteData = { profile: { default_content_setting_values: { cookies: 2 } } };

test("with site data blocked, console, projector, seat and lesson editor work, and the console shows a warning", async ({
  server,
}) => {
  const profile = mkdtempSync(join(tmpdir(), "faultline-profile-"));
  mkdirSync(join(profile, "Default"));
  writeFileSync(join(profile, "Default", "Preferences"), JSON.stringify(noSiteData));
  const executablePath = findChromium() ?? chromium.executablePath();
  // The headless shell ignores this preference, so use full Chromium.
  const context = await chromium.launchPersistentContext(profile, { executablePath, args: chromiumFlags });
  const teacher = await context.newPage();
  await teacher.goto(server.origin);
  await teacher.getByRole("button", { name: /Two ways to lose a write/ }).click();
  const rehearse = teacher.getByRole("link", { name: "Rehearse" });
  await expect(rehearse).toBeVisible();
  await expect(teacher.evaluate(() => sessionStorage.length)).rejects.toThrow("Access is denied");
  await expect(teacher.getByText("cannot store the lab’s key")).toBeVisible();
  await teacher.reload();
  await expect(rehearse).toBeVisible();

  const opening = context.waitForEvent("page");
  await teacher.getByRole("link", { name: "Open the projector" }).click();
  const projector = await opening;
  await expect(projector.getByRole("heading", { name: "Scan to join" })).toBeVisible();
  const student = await context.newPage();
  await student.goto(server.origin);
  await student.getByLabel("Lab code").fill(projector.url());
  await student.getByRole("button", { name: "Join" }).click();
  await expect(student.getByRole("heading", { level: 1 })).toHaveText(/^You are /);
  await expect(projector.getByRole("heading", { name: /^1 site/ })).toBeVisible();

  await gotoHydrated(teacher, `${server.origin}/lessons`);
  const file = join(profile, "ours.yaml");
  writeFileSync(file, "name: Who leads our café?\nacts: [{ title: Tea or coffee }]");
  await teacher.getByLabel("Open a file").setInputFiles(file);
  const name = teacher.getByLabel("Name of the lesson");
  await expect(name).toHaveValue("Who leads our café?");
  await teacher.reload();
  await expect(name).toHaveValue("Who leads our café?");
  await context.close();
  rmSync(profile, { recursive: true, force: true });
});
