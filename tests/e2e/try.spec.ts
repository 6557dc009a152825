import { expect, type Page } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";

const cities = ["Mumbai", "Frankfurt", "Virginia", "Tokyo"];
const tab = (page: Page, city: string) => page.frameLocator(`[title="${city}’s tab"]`);
const wifi = (page: Page, city: string) => page.getByRole("switch", { name: `Wi-Fi ${city}` });
const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const ticks = (page: Page) => page.getByRole("img", { name: "Done:" });

async function expectTotals(
  page: Page,
  where: readonly string[],
  ...totals: readonly number[]
): Promise<void> {
  for (const city of where)
    await expect(tab(page, city).getByRole("definition")).toHaveText(totals.map(String));
}

test("a visitor sees a failover on the second click, and then votes and words under both rules", {
  tag: "@gate",
}, async ({ page, server }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(server.origin);
  await page.getByRole("link", { name: "Try it alone" }).click();
  await page.getByRole("button", { name: "Close Mumbai" }).click();
  await expect(headline(page)).toHaveText(/^\w+ took over in /);
  await expect(page.getByText(/Mumbai gave up.*lease/)).toBeVisible();
  await expectTotals(page, cities.slice(1), 3);
  await expect(tab(page, "Tokyo").getByText("Reaches 2 sites over WebRTC")).toBeVisible();

  await page.getByRole("radio", { name: "Active-active" }).check();
  await expect(page.getByText("empty data")).toBeVisible();
  await expectTotals(page, cities, 0, 0);
  // A site that has not connected yet also reaches nobody.
  await expect(tab(page, "Tokyo").getByText("Reaches 3 sites")).toBeAttached();
  await wifi(page, "Tokyo").click();
  await expect(tab(page, "Tokyo").getByText("Reaches no other site")).toBeAttached();
  for (const name of ["Vote", "Vote", "soggy"])
    await tab(page, "Tokyo").getByRole("button", { name }).click();
  await expect(page.getByText("Now vote in Mumbai.")).toBeVisible();
  for (const name of ["Vote", "polite"]) await tab(page, "Mumbai").getByRole("button", { name }).click();
  await expectTotals(page, ["Mumbai"], 1, 1);
  await expectTotals(page, ["Tokyo"], 2, 2);
  await wifi(page, "Tokyo").click();
  await expect(headline(page)).toHaveText(/CRDT\D+3\D+Last-write-wins\D+1\b/);
  await expectTotals(page, cities, 3, 1);
  for (const city of cities) {
    await expect(tab(page, city).getByRole("figure", { name: "CRDT" }).locator("p")).toHaveText(
      "The polite robot ate a soggy pizza.",
    );
    await expect(tab(page, city).getByRole("deletion")).toHaveText("soggy");
  }
  await expect(tab(page, "Tokyo").getByText(/dropped 2 .*soggy/)).toBeVisible();
  await expect(ticks(page)).toHaveCount(3);
  expect(await axeViolations(page)).toEqual([]);

  await page.reload();
  await expectTotals(page, cities, 3, 1);
  await expect(ticks(page)).toHaveCount(3);
});

test("it works on a phone, by keyboard and in another order", async ({ page, server }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${server.origin}/try`);
  await expect(headline(page)).toHaveText(/^Mumbai .*primary/);
  await page.getByRole("radio", { name: "Active-passive" }).press("ArrowRight");
  await expect(ticks(page)).toHaveCount(1);
  await page.keyboard.press("ArrowRight");
  await expect(headline(page)).toHaveText(/ is the leader\.$/);
  const [leader = ""] = (await headline(page).textContent())?.split(" ") ?? [];
  await page.getByRole("button", { name: `Close ${leader}` }).press("Enter");
  await expect(headline(page)).toContainText("took over in");
  await expect(headline(page)).toBeInViewport();
  await expect(ticks(page)).toHaveCount(2);
  const others = cities.filter((city) => city !== leader);
  await tab(page, others[0] ?? "")
    .getByRole("button", { name: "Vote" })
    .press("Enter");
  await expectTotals(page, others, 1);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});
