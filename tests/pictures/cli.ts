import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "@playwright/test";
import { launch } from "../bench/launch";
import { type Gallery, serveGallery } from "./gallery-server";
import { type PageState, type Surface, surfaces } from "./page-state";

/**
 * `npm run pictures [-- WORD…]` saves a screenshot of every page state, in each theme and size, to `pictures/` for
 * visual review. Words filter the states by name.
 */
const folder = "pictures";
const filters = process.argv.slice(2);
type Shot = { readonly state: string; readonly surface: Surface; readonly theme: string };

async function takeScreenshot(
  browser: Browser,
  gallery: Gallery,
  { state, surface, theme }: Shot,
): Promise<string> {
  const { width, height, scale } = surfaces[surface];
  const page = await browser.newPage({
    viewport: { width, height },
    deviceScaleFactor: scale,
    // Skips animations.
    reducedMotion: "reduce",
  });
  page.on("pageerror", (error) => process.stderr.write(`${state}: ${error.message}\n`));
  await gallery.open(page, `state=${state}&theme=${theme}`);
  await page.waitForLoadState("networkidle");
  // The land outlines load lazily, after the cities.
  await page.waitForFunction(() =>
    [...document.querySelectorAll("svg[aria-label=Map] > defs")].every((defs) => defs.childElementCount > 0),
  );
  const file = `${state}-${surface}-${theme}.png`;
  await page.screenshot({ path: join(folder, file) });
  await page.close();
  return file;
}

async function main(): Promise<void> {
  const gallery = await serveGallery();
  const browser = await launch();
  try {
    const page = await browser.newPage();
    await gallery.open(page);
    const states = await page.evaluate(
      () => (window as unknown as { states: Pick<PageState, "name" | "on">[] }).states,
    );
    const shots = states
      .filter(({ name }) => filters.length === 0 || filters.some((word) => name.includes(word)))
      .flatMap(({ name, on }) =>
        on.flatMap((surface) => surfaces[surface].themes.map((theme) => ({ state: name, surface, theme }))),
      );
    mkdirSync(folder, { recursive: true });
    const files: string[] = [];
    for (const shot of shots) files.push(await takeScreenshot(browser, gallery, shot));
    const figures = files.map(
      (file) => `<figure><img src="${file}" width="640"><figcaption>${file}</figcaption></figure>`,
    );
    writeFileSync(join(folder, "index.html"), `<!doctype html><title>Pictures</title>${figures.join("\n")}`);
    process.stdout.write(`${files.length} pictures in ${folder}/, all of them in ${folder}/index.html\n`);
  } finally {
    await browser.close();
  }
}

await main();
