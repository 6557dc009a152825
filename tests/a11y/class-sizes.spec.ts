import { expect, test } from "@playwright/test";
import { type Gallery, serveGallery } from "../pictures/gallery-server";
import { findOverlaps } from "../pictures/overlaps";
import { type PageState, surfaces } from "../pictures/page-state";

let gallery: Gallery;
test.beforeAll(async () => {
  gallery = await serveGallery();
});

test("the report and the scenes without a map fit small and large classes @untimed", async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await gallery.open(page, "theme=projector");
  const all = await page.evaluate(() => Reflect.get(window, "states") as Pick<PageState, "name" | "on">[]);
  const states = all.filter(({ name }) => /^class-\d+-(?!map|lobby|console)/.test(name));
  expect(states.length).toBeGreaterThan(20);
  for (const { name, on } of states) {
    for (const surface of on) {
      await page.setViewportSize(surfaces[surface]);
      await page.evaluate((state) => Reflect.get(window, "show")(state), name);
      await expect(page.getByRole("heading", { level: 1 }), name).toBeVisible();
      await page.evaluate(() => document.fonts.ready);
      await expect.poll(() => page.evaluate(findOverlaps), `${name} on a ${surface}`).toEqual([]);
    }
  }
});
