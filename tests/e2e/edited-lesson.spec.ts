import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { nextButton, openSeat, pressNext, pressNextUntil } from "./tabs";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const ask = "Is a replica a backup?";
const conclusion = "After the timeout, and not every write survives.";

/** Keeps one act of “Failover, hands on”, and adds a stop, a question and an act from the library. */
async function editHandsOn(page: Page): Promise<void> {
  const parts = page.getByRole("navigation", { name: "Acts" }).getByRole("listitem");
  for (const at of [4, 3, 2, 0]) {
    await parts.nth(at).getByRole("button").click();
    await button(page, "Remove this act").click();
  }
  await expect(page.getByText("No earlier act has the id")).toHaveCount(0);
  await parts.first().getByRole("button").click();

  await button(page, "Add an act").click();
  await button(page, "Stop for my slides").click();
  await page.getByLabel("Title").fill("How leases work");
  await button(page, "Add an act").click();
  await button(page, "Ask my own question").click();
  await page.getByRole("textbox", { name: "Question" }).fill(ask);
  await page.getByRole("radio", { name: "B: No" }).press("Space");
  await page.getByLabel("Why B is right").fill("It copies mistakes too.");

  await button(page, "Add an act").click();
  await page.getByLabel("Search the acts").fill("split brain");
  await button(page, /^Failover without fencing/).click();
  await expect(page.getByRole("region", { name: "Preview" })).toContainText("(expected)");
  await button(page, "Add this act").click();

  await button(page, "Review the conclusion").click();
  await page.getByRole("textbox", { name: "Conclusion" }).fill(conclusion);
  await page.getByLabel("Label of row 2").fill("Split brain lasted");
}

test("a lecturer edits a lesson, prints its plan and teaches it to its conclusion", { tag: "@long" }, async ({
  page: teacher,
  context,
  server,
}) => {
  test.setTimeout(600_000);
  await teacher.goto(`${server.origin}/lesson?from=hands-on`);
  await editHandsOn(teacher);

  const opening = context.waitForEvent("page");
  await button(teacher, "Print plan").click();
  const plan = await opening;
  await expect(plan.getByRole("main")).toContainText(
    /Stops12:00.*How leases work.*No \(right\).*2\. Failover without fencing.*Split brain lasted/,
  );
  await expect(button(plan, "Print")).toBeEnabled();
  await plan.getByRole("link", { name: "All lessons" }).click();
  await expect(plan.getByRole("link", { name: /^Print plan of/ })).toBeVisible();
  await plan.close();

  await button(teacher, "Start with my class").click();
  await expect(teacher).toHaveURL(/\/console\//);
  const code = /console\/(\w+)/.exec(teacher.url())?.[1];
  const projector = await context.newPage();
  await projector.goto(`${server.origin}/screen/${code}`);
  const { page: phone } = await openSeat(context, `${server.origin}/lab/${code}`);
  await phone.setViewportSize({ width: 390, height: 844 });
  await button(teacher, /^Add \d+ bots/).click();
  async function playNextAct(): Promise<void> {
    await pressNextUntil(teacher, "Close predictions", "PageDown");
    await pressNext(teacher, "PageDown");
    await expect(nextButton(teacher)).toContainText("Show the takeaway", { timeout: 180_000 });
  }
  async function goTo(label: string): Promise<void> {
    await pressNextUntil(teacher, label, "PageDown");
    await pressNext(teacher, "PageDown");
  }

  await playNextAct();
  await goTo("Stop for your slides");
  for (const page of [projector, phone]) await expect(headline(page)).toHaveText("How leases work");
  await goTo("Ask your question");
  await button(phone, "B: No").click();
  await expect(projector.getByText(/1\s*of 1 has/)).toBeVisible();
  await phone.reload();
  await expect(button(phone, "B: No")).toHaveAttribute("aria-pressed", "true");
  await goTo("Show the answer");
  await expect(projector.getByRole("main")).toContainText("1 of 1 got it right");
  await expect(headline(phone)).toHaveText("You were right.");
  await playNextAct();

  await goTo("Show the conclusion");
  await expect(headline(projector)).toHaveText(conclusion);
  await expect(projector.getByRole("rowheader")).toHaveText([
    "Failover after a silent failure",
    "Split brain lasted",
  ]);
  await phone.getByRole("link", { name: "Open the report" }).click();
  await phone.getByText(ask).click();
  await expect(phone.getByText("(right, chosen by 1)")).toBeVisible();
  await expect(projector.getByRole("cell").filter({ hasText: /\d s/ })).toHaveCount(2);
});
