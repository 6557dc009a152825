import { expect, type Page } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test as base } from "./fixtures";
import { startLabServer } from "./lab-server";

/** These visitors lack the server's key, so all that the page does has to fit their budget. */
const test = base.extend({
  server: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the parameter list.
    async ({}, use) => {
      const server = await startLabServer({ CREATE_KEY: "a-key-for-this-test", OPEN_TRY: "true" });
      await use(server);
      await server.close();
    },
    { scope: "worker" },
  ],
});

test.afterEach(async ({ server }) => {
  expect(await (await fetch(`${server.origin}/metrics`)).text()).not.toContain('error="RATE"');
});

const cities = ["Mumbai", "Frankfurt", "Virginia", "Tokyo"];
const tab = (page: Page, city: string) => page.frameLocator(`[title="${city}’s tab"]`);
const wifi = (page: Page, city: string) => page.getByRole("switch", { name: `Wi-Fi ${city}` });
const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const mark = (page: Page, selector: string) => page.locator(`[data-message]${selector}`).first();
const wanted = (page: Page) => page.locator("[data-wanted]");
const ticks = (page: Page) => page.getByRole("img", { name: "Done:" });

async function expectTotals(
  page: Page,
  where: readonly string[],
  ...totals: readonly number[]
): Promise<void> {
  for (const city of where)
    await expect(tab(page, city).getByRole("definition")).toHaveText(totals.map(String));
}

test("a visitor sees a failover on the second click, and then votes and words under both rules", async ({
  page,
  server,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(server.origin);
  await page.getByRole("link", { name: "Try it alone" }).click();
  await expect(headline(page)).toHaveText("Close Mumbai’s tab.");
  await expect(wanted(page)).toHaveAccessibleName("Close Mumbai");
  await wanted(page).click();
  await expect(headline(page)).toHaveText(/^\w+ took over in /);
  await expect(page.getByText(/Mumbai gave up.*lease/)).toBeVisible();
  await expectTotals(page, cities.slice(1), 3);
  await expect(page.locator("[data-result=failover]")).toBeVisible();
  await expect(page.locator("[data-timer=mumbai]")).toContainText("said goodbye");
  await expect(page.locator("[data-message][data-from=mumbai]")).toHaveCount(0);
  await page.getByRole("button", { name: "Next: Lose a saved vote" }).click();
  await expect(headline(page)).toHaveText(/^Turn off \w+’s Wi-Fi/);
  await expect(wanted(page)).toHaveRole("switch");

  await page.getByRole("radio", { name: "Active-active" }).check();
  await expect(page.getByText("empty data")).toBeVisible();
  await expectTotals(page, cities, 0, 0);
  await wifi(page, "Tokyo").click();
  await expect(page.getByRole("img", { name: "6 links, of which 3 are down" })).toBeVisible();
  for (const name of ["Vote", "Vote", "Sentence", "soggy"])
    await tab(page, "Tokyo").getByRole("button", { name }).click();
  await expect(headline(page)).toHaveText("Now vote in Mumbai too.");
  for (const name of ["polite", "Back to the counter", "Vote"])
    await tab(page, "Mumbai").getByRole("button", { name }).click();
  await expectTotals(page, ["Mumbai"], 1, 1);
  await expectTotals(page, ["Tokyo"], 2, 2);
  await wifi(page, "Tokyo").click();
  await expect(headline(page)).toHaveText(/CRDT\D+3\D+Last-write-wins\D+1\b/);
  await expectTotals(page, cities, 3, 1);
  await expect(page.locator("[data-rule=lww] [data-part=lost]")).toHaveText("2 lost");
  await tab(page, "Virginia").getByRole("button", { name: "Sentence" }).click();
  for (const city of cities) {
    await expect(tab(page, city).getByRole("figure", { name: "CRDT" }).locator("p")).toHaveText(
      "The polite robot ate a soggy pizza.",
    );
    await expect(tab(page, city).getByRole("deletion")).toHaveText("soggy");
  }
  await expect(ticks(page)).toHaveCount(3);
  expect(await axeViolations(page)).toEqual([]);

  await page.reload();
  await expectTotals(page, cities, 3, 1);
  await expect(ticks(page)).toHaveCount(3);
});

test("it works on a phone, by keyboard and in another order", async ({ page, server }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.origin}/try`);
  await expect(headline(page)).toHaveText("Close Mumbai’s tab.");
  await page.getByRole("radio", { name: "Active-passive" }).press("ArrowRight");
  await expect(ticks(page)).toHaveCount(1);
  await page.keyboard.press("ArrowRight");
  await expect(page.getByText(/ is the leader\./)).toBeVisible();
  const [, leader] = /^Close (\w+)’s tab/.exec((await headline(page).textContent()) ?? "") ?? [];
  await page.getByRole("button", { name: `Close ${leader}` }).press("Enter");
  await expect(headline(page)).toContainText("took over in");
  await expect(headline(page)).toBeInViewport();
  await expect(ticks(page)).toHaveCount(2);
  const others = cities.filter((city) => city !== leader);
  await tab(page, others[0] ?? "")
    .getByRole("button", { name: "Vote" })
    .press("Enter");
  await expectTotals(page, others, 1);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  for (const city of cities)
    await expect(page.getByRole("region", { name: city })).toBeInViewport({ ratio: 1 });
});

test("a vote's marks are the messages that were sent, and one at an offline primary dies at the cut", {
  tag: "@timed",
}, async ({ page, server }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto(`${server.origin}/try`);
  await expect(headline(page)).toHaveText("Close Mumbai’s tab.");
  // A keep-alive shows that the first votes are no longer being resent.
  for (const to of ["coordinator", "frankfurt", "virginia", "tokyo"])
    await page.waitForFunction(
      (selector) => document.querySelector(selector) !== null,
      `[data-message=heartbeat][data-to=${to}]:not([data-lost])`,
    );
  const seen = await page.evaluateHandle(() => {
    const lists = { sent: [] as string[], drawn: [] as string[] };
    document.addEventListener("site-message", ({ detail: { from, to, message } }) => {
      if (message.type === "append" && message.entries.length > 0) lists.sent.push(`${from} ${to}`);
    });
    new MutationObserver((changes) => {
      for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes]))
        if (node instanceof HTMLElement && node.dataset.message === "write")
          lists.drawn.push(`${node.dataset.from} ${node.dataset.to}`);
    }).observe(document.body, { childList: true, subtree: true });
    return lists;
  });
  const vote = tab(page, "Mumbai").getByRole("button", { name: "Vote" });
  await vote.click();
  await expectTotals(page, cities, 4);
  await expect(async () => {
    const { sent, drawn } = await seen.jsonValue();
    expect(drawn).toEqual(sent);
    expect(new Set(drawn)).toEqual(new Set(["mumbai frankfurt", "mumbai virginia", "mumbai tokyo"]));
  }).toPass({ timeout: 10_000 });

  await wifi(page, "Mumbai").click();
  // A slow reader votes only after the failover.
  await expect(page.locator("[data-timer=mumbai]")).toContainText("timed out");
  await expect(headline(page)).toHaveText("Now vote in Mumbai.");
  await expect(tab(page, "Mumbai").locator("html")).toHaveAttribute("data-wants-vote");
  await vote.click();
  await expect(mark(page, "[data-message=write][data-lost]")).toBeAttached();
  await expect(mark(page, "[data-to=coordinator][data-lost]")).toBeAttached();
  await expect(page.getByText("Now turn Mumbai’s Wi-Fi back on.")).toBeVisible();
  await wifi(page, "Mumbai").click();
  await expect(tab(page, "Mumbai").getByText("1 vote was saved, then lost.")).toBeVisible();
  await expect(tab(page, "Mumbai").getByRole("alert").locator("[data-part=lost]")).toHaveAttribute(
    "data-count",
    "1",
  );
  await tab(page, "Mumbai").getByRole("button", { name: "Continue" }).click();
  await expectTotals(page, cities, 4);
  await expect(ticks(page)).toHaveCount(1);
});

test("a returning visitor needs only one lab of the allowance", async ({ page, context }) => {
  const server = await startLabServer({ LABS_PER_HOUR: "1" });
  const ready = (on: Page) => expect(on.getByRole("button", { name: "Close Tokyo" })).toBeEnabled();
  try {
    await page.goto(`${server.origin}/try`);
    await page.waitForURL(/lab=/);
    await page.reload();
    await ready(page);
    const url = page.url();
    await page.goto(server.origin);
    await page.getByRole("link", { name: "Try it alone" }).click();
    await ready(page);
    expect(page.url()).toBe(url);

    const second = await context.newPage();
    await second.goto(`${server.origin}/try`);
    await expect(second.getByText(/Try again in \d+ minutes/)).toBeVisible();
    await page.close();
    await second.getByRole("button", { name: "Try again" }).click();
    await ready(second);
  } finally {
    await server.close();
  }
});

for (const blocked of [["indexedDB"], ["indexedDB", "sessionStorage", "localStorage"]])
  test(`a reopened tab keeps its site without ${blocked.join(", ")}`, async ({ page, server }) => {
    for (const name of blocked) await page.addInitScript(`delete window.${name}`);
    await page.goto(`${server.origin}/try`);
    await page.getByRole("button", { name: "Close Mumbai" }).click();
    await expect(page.getByText("kept no disk")).toBeVisible();
    await expect(headline(page)).toContainText("took over in");
    await expect(page.locator("iframe")).toHaveCount(3);
    await page.getByRole("button", { name: "Reopen Mumbai" }).click();
    await expectTotals(page, cities, 3);
  });
