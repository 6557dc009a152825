import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";

/** Opens a new run, pauses it, and seeks to each number or performs each verb. */
async function openAndPlay(page: Page, origin: string, ...steps: readonly (number | object)[]) {
  await page.goto(`${origin}/solo`);
  await expect(page.locator("[data-board] [data-site=frankfurt]")).toHaveText(/Votes: \d/);
  await page.evaluate((all) => {
    const run = Reflect.get(window, "faultline") as unknown as Record<
      "pause" | "goTo" | "perform",
      (of?: unknown) => void
    >;
    run.pause();
    for (const step of all) run[typeof step === "number" ? "goTo" : "perform"](step);
  }, steps);
}

const crash = (site: string) => ({ do: "crash", site });
const timeline = (page: Page) => page.getByRole("region", { name: "Time" });

test("on a phone, the timeline's last labels stay on the screen", async ({ server, page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cut = { do: "partition", groups: [["frankfurt"]] };
  await openAndPlay(page, server.origin, 50_000, cut, 51_500, crash("frankfurt"), 58_000);
  const labels = timeline(page).locator("text");
  await expect(labels.last()).toHaveText(/writes lost/);
  await timeline(page).scrollIntoViewIfNeeded();
  for (const label of await labels.all()) await expect(label).toBeInViewport({ ratio: 1 });
});

test("a link opens in a tab that already shows the sandbox", async ({ server, page }) => {
  await openAndPlay(page, server.origin, 20_000, crash("lagos"));
  await expect(page).toHaveURL(/#1./);
  const link = page.url();
  await openAndPlay(page, server.origin, 20_000, crash("tokyo"));
  await expect(timeline(page)).toContainText("Tokyo crashed");
  await page.goto(link);
  await expect(timeline(page)).toContainText("Lagos crashed");
  await expect(timeline(page)).not.toContainText("Tokyo crashed");
});

test("a site's details show the same moment as the board", async ({ server, page }) => {
  await openAndPlay(page, server.origin, 20_000, crash("lagos"), 30_000, 5000);
  await expect(page.getByLabel("Elapsed time")).toContainText("0:05");
  const row = await page.locator("[data-board] [data-site=lagos]").textContent();
  await page.getByRole("button", { name: "Inspect Lagos" }).click();
  const votes = page.getByRole("complementary", { name: "Inside Lagos" }).getByRole("definition");
  await expect(votes).toHaveText(/^\d+$/);
  expect(row).toContain(`Votes: ${await votes.textContent()}`);
});

test("a fault that was undone stays undone after a reload", async ({ server, page }) => {
  await openAndPlay(page, server.origin, 20_000, crash("lagos"));
  await expect(page).toHaveURL(/#1./);
  const withFault = page.url();
  await page.getByRole("button", { name: "Undo the last action" }).click();
  await expect(page).not.toHaveURL(withFault);
  await page.reload();
  await expect(page.getByLabel("Elapsed time")).toContainText("0:2");
  await expect(timeline(page)).not.toContainText("crashed");
});

test("a fault shows at once while playback is paused", async ({ server, page }) => {
  await openAndPlay(page, server.origin, 20_000, { do: "isolate", site: "lagos" });
  await expect(page.getByRole("button", { name: "Heal everything" })).toBeVisible();
});
