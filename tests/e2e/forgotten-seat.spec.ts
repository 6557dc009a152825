import { expect } from "@playwright/test";
import type { Report } from "../../lib/protocol/report";
import { test } from "./fixtures";
import { command, createLab, lessonReport, readLab } from "./lab-server";
import { pacedHandsOn, voteUntilShown } from "./pacing";
import { openClass, openSeat, primaryOf, putUntilOk, until, writeUntilOk } from "./tabs";

test("a student whose scanner forgot the seat holds nobody up, and the teacher gives it back", async ({
  browser,
  context,
  page: teacher,
  server,
}) => {
  const lab = await createLab(server, { lesson: pacedHandsOn("close-the-tab") });
  const tabs = await openClass(context, server, lab, 3);
  await teacher.goto(lab.consoleUrl);
  await command(server, lab, { do: "act", id: "close-the-tab", step: "break" });
  const primary = await primaryOf(tabs);
  await putUntilOk(primary, "replicated", 1);
  for (const tab of tabs) await until(tab, "has the write", ({ keys }) => "replicated" in keys);
  await writeUntilOk(primary, "increment", "votes", 1);
  await until(primary, "is asked to close", ({ act }) => act?.prompt === "close-tab");
  await primary.page.close();
  const successor = await primaryOf(tabs.filter((tab) => tab !== primary));
  await voteUntilShown(successor.page, teacher, "closed your tab");
  const waiting = teacher.getByText("closed your tab");
  await expect(waiting).toBeVisible();

  const scanner = await browser.newContext({ viewport: { width: 360, height: 640 } });
  const student = await openSeat(scanner, lab.seatUrl);
  await expect(waiting).toBeHidden();
  await student.page.getByRole("button", { name: "Were you Mumbai?" }).click();
  await student.page.getByRole("button", { name: "Ask for Mumbai" }).click();
  await expect(student.page.getByText("Waiting for the teacher")).toBeVisible();
  await teacher.getByRole("button", { name: "Allow" }).click();

  await expect(student.page).toHaveTitle(/^Mumbai, replica/);
  await until(student, "has caught up", ({ keys }) => "replicated" in keys);
  await putUntilOk(student, "back", 1);
  await expect(teacher.getByRole("region", { name: "Request for a site" })).toBeHidden();
  expect((await lessonReport(server, lab)).students).toBe(3);
  expect((await readLab<Report>(server, lab, "/report")).ledger.unaccounted).toBe(0);
  await scanner.close();
});
