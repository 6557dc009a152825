import { expect } from "@playwright/test";
import { consensus } from "../../lib/teaching/lesson/bundled/quorums-and-consensus";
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

  await details.getByRole("link", { name: "Take it alone" }).click();
  await expect(page.getByRole("link", { name: "Start", exact: true })).toBeVisible();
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

test("five lessons have pictures, and the rest unfold by hand or by link", async ({ page, server }) => {
  const rows = page.getByRole("button", { name: /\d min$/ });
  await page.goto(`${server.origin}/lessons?lesson=consensus`);
  await expect(page.getByRole("region", { name: card.title })).toBeVisible();
  await expect(rows).toHaveCount(20);
  await page.getByText("15 more lessons").click();
  await expect(page.getByRole("region", { name: "Failover, hands on" })).toBeVisible();
  await page.reload();
  await expect(rows).toHaveCount(5);
  await expect(rows.locator("svg[role=img]")).toHaveCount(5);
  await expect(rows.first()).toContainText("Failover, hands on");
  await expect(page.getByRole("link", { name: "Take it alone" })).toBeInViewport();
  await rows.nth(1).click();
  await expect(page.getByRole("link", { name: "Take it alone" })).toBeInViewport();
});

test("the sandbox features twelve runs and six systems, and search finds the others", async ({
  page,
  server,
}) => {
  await page.goto(`${server.origin}/solo?scenario`);
  const runs = page.getByRole("main").getByRole("listitem").getByRole("link");
  await expect(runs).toHaveCount(12);
  await page.getByRole("searchbox").fill("galera");
  await runs.first().click();
  const system = page.getByLabel("System", { exact: true });
  await system.selectOption("yjs");
  await expect(system.getByRole("option", { name: /^(?!All )/ })).toHaveCount(6);
  await system.selectOption("all");
  await page.getByLabel("Find a system").fill("kafka");
  await page.keyboard.press("Enter");
  await expect(system).toHaveValue("kafka");
});
