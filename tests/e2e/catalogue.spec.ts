import { expect } from "@playwright/test";
import { consensus } from "../../lib/lesson/bundled/consensus";
import { test } from "./fixtures";

const { card, lesson } = consensus;

test("a teacher finds the Raft lesson, reads its plan, watches a simulation and starts it", async ({
  page,
  server,
}) => {
  await page.goto(`${server.origin}/lessons`);
  await page.getByRole("searchbox").fill("raft");
  await expect(page.getByRole("button", { name: "Failover, hands on" })).toHaveCount(0);
  await page.getByRole("button", { name: card.title }).click();
  const details = page.getByRole("region", { name: card.title });
  await expect(details.getByRole("listitem")).toContainText([
    ...lesson.objectives,
    ...lesson.acts.map(({ title }) => title),
  ]);

  await details.getByRole("link", { name: "Print plan" }).click();
  await page.emulateMedia({ media: "print" });
  for (const { say } of lesson.acts) await expect(page.getByText(say.explain)).toBeVisible();
  await expect(page.getByRole("navigation")).toBeHidden();
  await page.emulateMedia({ media: "screen" });
  await page.goBack();
  await expect(page.getByRole("searchbox")).toHaveValue("raft");

  await details.getByRole("link", { name: "Watch a simulation" }).click();
  await expect(page.getByRole("button", { name: "What if?" })).toBeVisible();
  await page.goBack();
  await details.getByRole("button", { name: "Start with my class" }).click();
  await expect(page).toHaveURL(/\/console\//);
  await expect(page.getByRole("main")).toContainText(lesson.name);
});

test("on a phone, a search without results offers a lab without a lesson", async ({ page, server }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(`${server.origin}/lessons`);
  await page.getByRole("searchbox").fill("photosynthesis");
  await expect(page.getByRole("status")).toContainText("No lessons found");
  await page.getByRole("button", { name: "Lab without a lesson" }).click();
  await page.getByRole("button", { name: "Create the lab" }).click();
  await expect(page).toHaveURL(/\/console\//);
});
