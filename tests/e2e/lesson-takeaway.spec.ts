import { expect } from "@playwright/test";
import { termById } from "../../lib/teaching/glossary/glossary";
import { test } from "./fixtures";

test("a takeaway from the glossary, a check, an opening, a topic and an objective travel in the lesson's link", async ({
  browser,
  page,
  server,
}) => {
  const objective = "Explain why replicas converge. ".repeat(9);
  await page.goto(`${server.origin}/lesson`);
  await page.getByRole("button", { name: "Failover", exact: true }).click();
  await page.getByLabel("Concept").fill("conflict-free");
  await page.getByRole("button", { name: "CRDT" }).click();
  await page.getByRole("button", { name: "add a question" }).click();
  await page.getByRole("textbox", { name: "Question" }).pressSequentially("Safe?");
  await page.getByRole("button", { name: "Move B up" }).click();
  await expect(page.getByRole("radio", { name: "B: Yes" })).toBeChecked();
  await page.getByRole("button", { name: "Opening and conclusion" }).click();
  await page.getByLabel("Opening question").fill("Why replicate?");
  await page.getByRole("button", { name: "About the lesson" }).click();
  await page.getByRole("textbox", { name: "Topic 1" }).fill("A slip");
  await page.getByRole("textbox", { name: "Topic 2" }).pressSequentially("CAP");
  await page.getByRole("button", { name: "Remove topic 1" }).click();
  const field = page.getByRole("textbox", { name: "Objective 1" });
  await field.fill(objective);
  expect(await field.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
  await page.getByRole("button", { name: "Copy link" }).click();
  await expect(page).toHaveURL(/#1/);
  const link = page.url();
  await page.close();

  const reader = await browser.newPage();
  await reader.goto(link);
  await reader.getByRole("button", { name: "CRDT" }).click();
  await expect(reader.getByLabel("One-sentence definition")).toHaveValue(termById("crdt").definition);
  await reader.getByRole("button", { name: "Safe?" }).click();
  await expect(reader.getByLabel("Answer A")).toHaveValue("No");
  await reader.getByRole("button", { name: "Opening and conclusion" }).click();
  await expect(reader.getByLabel("Opening question")).toHaveValue("Why replicate?");
  await reader.getByRole("button", { name: "About the lesson" }).click();
  await expect(reader.getByRole("textbox", { name: "Topic 1" })).toHaveValue("CAP");
  await expect(reader.getByRole("textbox", { name: "Objective 1" })).toHaveValue(objective);
});
