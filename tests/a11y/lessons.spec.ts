import { expect, type Page, test } from "@playwright/test";
import { serveGallery } from "../pictures/gallery-server";
import { findOverlaps } from "../pictures/overlaps";
import { surfaces } from "../pictures/page-state";

type MomentInfo = { readonly name: string; readonly students: readonly string[] };

/** Which pages are checked at each screen size. */
const pagesBySurface = [
  { surface: "wall", pagesOf: () => ["screen"] },
  { surface: "laptop", pagesOf: ({ students }: MomentInfo) => students },
  { surface: "window", pagesOf: () => ["console", "screen"] },
  { surface: "phone", pagesOf: ({ students }: MomentInfo) => students },
] as const;

/** Renders a page. Returns false if it differs only in its digits from one already checked. */
async function renderAndCheckIfNew(
  page: Page,
  shown: { n: number; of: string },
  known: Set<string>,
): Promise<boolean> {
  const text = await page.evaluate(async ({ n, of }) => {
    const { dataset } = document.documentElement;
    if (of === "screen") dataset.theme = "projector";
    else delete dataset.theme;
    Reflect.get(window, "showMoment")(n, of);
    // The map measures its container first and renders in the next frame.
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
    return document.body.textContent.replace(/\d/g, "0");
  }, shown);
  const isKnown = known.has(text);
  known.add(text);
  return !isKnown;
}

test("no labels or markers overlap in any act of any lesson, on a projector, laptop or phone @untimed", async ({
  page,
}) => {
  const gallery = await serveGallery();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(gallery.origin, { waitUntil: "networkidle" });
  const acts = await page.evaluate(() => Reflect.get(window, "actCount") as number);
  expect(acts).toBeGreaterThan(40);
  const found: Record<string, string> = {};
  const known = {
    wall: new Set<string>(),
    window: new Set<string>(),
    laptop: new Set<string>(),
    phone: new Set<string>(),
  };
  for (let act = 0; act < acts; act += 1) {
    const moments = await page.evaluate((n) => Reflect.get(window, "play")(n) as MomentInfo[], act);
    for (const { surface, pagesOf } of pagesBySurface) {
      await page.setViewportSize(surfaces[surface]);
      for (const [n, moment] of moments.entries()) {
        for (const of of pagesOf(moment)) {
          if (!(await renderAndCheckIfNew(page, { n, of }, known[surface]))) continue;
          for (const fault of await page.evaluate(findOverlaps))
            found[`${surface}: ${fault}`] ??= `${moment.name}, ${of}`;
        }
      }
    }
  }
  gallery.close();
  expect(known.wall.size).toBeGreaterThan(100);
  expect(found).toEqual({});
});
