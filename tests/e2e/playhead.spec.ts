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
