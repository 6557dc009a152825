import { expect } from "@playwright/test";
import { draftKey } from "../../app/_shared/drafts/storage";
import { readerLectures } from "../support/reader-lessons";
import { test } from "./fixtures";

test("/learn opens a linked situation, scrubs both halves and opens one in the sandbox", async ({
  server,
  page,
}) => {
  await page.goto(`${server.origin}/learn#site-fails`);
  const sentences = page.getByRole("main").getByRole("status");
  // With reduced motion, a run opens on its result.
  await expect(sentences).toHaveText([/Nobody could write for/, /Lima never stopped/]);
  await expect(page.getByRole("row", { name: /Writes lost/ }).getByRole("cell")).toHaveText(["1", "0"]);
  await expect(page.locator("[data-node=mumbai] [data-part=lost]")).toHaveAttribute("data-count", "1");
  await page.getByRole("slider").fill("5000");
  await expect(sentences).toHaveText([/saves every write/, /Both data centres save/]);
  await page.getByRole("slider").press("ArrowRight");
  await expect(sentences).toHaveText([/Nobody can write/, /get no answer/]);
  await page.getByRole("button", { name: "Play" }).click();
  await expect(page.getByRole("slider")).not.toHaveValue("5250");

  await page.getByRole("link", { name: "Two users, one row" }).press("Enter");
  await expect(page.getByRole("row", { name: /Writes lost/ }).getByRole("cell")).toHaveText(["0", "1"]);
  await page
    .getByRole("region", { name: "Active-active" })
    .getByRole("link", { name: /sandbox/ })
    .click();
  await expect(page.getByRole("button", { name: /^1 .* at 0:00: why/ })).toBeVisible();
  await expect(page.getByText("another version")).toBeHidden();
});

test("/learn ticks a lecture once its required acts are finished", async ({ server, page }) => {
  const required = readerLectures[0]?.acts.filter(({ optional }) => !optional) ?? [];
  const [last = "", ...others] = required.map(({ id }) => draftKey("act", id));
  const finish = (keys: readonly string[]) =>
    page.evaluate((all) => {
      for (const key of all) localStorage.setItem(key, "{}");
    }, keys);
  const ticked = page.getByRole("link", { name: /^Finished:/ });
  await page.goto(`${server.origin}/learn`);
  await finish(others);
  await page.reload();
  await expect(page.getByRole("slider")).toHaveValue("8000");
  await expect(ticked).toHaveCount(0);
  await finish([last]);
  await page.reload();
  await expect(ticked).toHaveAttribute("href", /lecture-1/);
});
