import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";
import { createLab, lessonReport } from "./lab-server";
import { shortLesson } from "./short-lesson";
import { gotoHydrated, openSeat, pressNext, pressNextUntil, type Tab, waitForMesh } from "./tabs";

const base = must(shortLesson.acts[0], "an act");
const first = { ...base, id: "one-primary", title: "One primary", cluster: { preset: "postgres-async" } };
const lesson = { ...shortLesson, acts: [{ ...first, result: "failover" }, base] };

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const headline = (page: Page) => page.getByRole("heading", { level: 1 });

test("a class leaves a lesson for two experiments, predicts one, and finishes the lesson", {
  tag: "@long",
}, async ({ browser, context, page: teacher, server }) => {
  test.slow();
  const lab = await createLab(server, { lesson });
  await teacher.setViewportSize({ width: 1366, height: 768 });
  await gotoHydrated(teacher, lab.consoleUrl);
  const projector = await context.newPage();
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  const join = async () =>
    openSeat(
      await browser.newContext({ viewport: { width: 390, height: 664 } }),
      `${server.origin}/lab/${lab.code}`,
    );
  const phones = [await join(), await join(), await join()] as const;

  async function vote({ page }: Tab): Promise<void> {
    await page.getByRole("button", { name: /^Vote/ }).click();
    await expect(page.getByText(/saved/i).first()).toBeVisible();
  }

  async function playAct(): Promise<void> {
    await pressNext(teacher);
    await expect(headline(projector)).toHaveText(base.predict.ask);
    await pressNext(teacher);
    await vote(phones[1]);
    await pressNextUntil(teacher, "Show the takeaway");
    await expect(button(teacher, "What if?")).toBeVisible();
  }

  await playAct();
  const shown = (await headline(projector).textContent()) ?? "";
  const { acts } = await lessonReport(server, lab);

  await button(teacher, "What if?").click();
  await expect(projector.getByRole("contentinfo")).toContainText("What if?");
  const latecomer = await join();
  const everybody = [...phones, latecomer];
  await waitForMesh(everybody);
  await vote(latecomer);

  await button(teacher, "Will a saved vote be lost?").click();
  await expect(headline(projector)).toHaveText("Will a saved vote be lost?");
  for (const { page } of phones) await button(page, "A: Yes, at least one").click();
  await button(phones[2].page, "Change answer").click();
  await button(phones[2].page, "B: No, none").click();
  await expect(phones[2].page.getByText("You predict “No, none”.")).toBeVisible();

  await server.kill();
  await server.start();
  for (const page of [teacher, projector, phones[1].page]) await page.reload();
  await expect(projector.getByText(/3\s*of 4 have answered/)).toBeVisible();
  await expect(phones[1].page.getByText("You predict “Yes, at least one”.")).toBeVisible();
  await waitForMesh(everybody);

  await button(teacher, "Crash the primary").click();
  for (const page of [teacher, projector])
    await expect(page.locator("[data-prediction]")).toContainText("“No, none”. 1 of 3 was right.");
  await expect(phones[2].page.locator("[data-prediction]")).toContainText("You were right");
  // The first of them ran the primary.
  for (const { page } of phones.slice(0, 2))
    await expect(page.locator("[data-prediction]")).toContainText("The answer is “No, none”.");
  for (const page of [teacher, projector, phones[1].page]) expect(await axeViolations(page)).toEqual([]);

  await teacher.getByRole("radio", { name: "Active-active" }).check();
  await expect(projector.getByText("empty data")).toBeVisible();
  await waitForMesh(everybody);
  await button(teacher, "Split the class in two").click();
  for (const phone of everybody) {
    await expect(headline(phone.page)).toContainText("cannot reach");
    await vote(phone);
  }
  await button(teacher, "Heal everything").click();
  await expect(headline(projector)).toContainText("The CRDT kept all 4 votes");

  await button(teacher, "Back to the lesson").click();
  await expect(headline(projector)).toHaveText(shown);
  await expect(teacher.getByRole("status", { name: "Result" })).toBeVisible();
  await expect(teacher.getByText("have voted")).toBeHidden();
  await expect(phones[1].page.getByRole("region", { name: "Your part" })).toContainText(
    /Your saved votes\s*1/,
  );
  await pressNext(teacher);
  await playAct();
  await pressNext(teacher);
  await pressNext(teacher);
  await expect(headline(teacher)).toHaveText("The lesson is over");
  expect((await lessonReport(server, lab)).acts[0]?.result).toEqual(acts[0]?.result);

  const [report] = await Promise.all([
    context.waitForEvent("page"),
    teacher.getByRole("link", { name: "Open the class report" }).click(),
  ]);
  const inOrder = /One primary.*Experiment 1.*“No, none”.*Experiment \d.*kept all 4 votes.*Counting votes/s;
  await expect(report.locator("ol").first()).toContainText(inOrder);
  expect(await axeViolations(report)).toEqual([]);
  const [saved] = await Promise.all([report.waitForEvent("download"), button(report, "Save").click()]);
  expect(readFileSync(await saved.path(), "utf8").replaceAll("<!-- -->", "")).toMatch(inOrder);
});
