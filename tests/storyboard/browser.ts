import type { Page } from "@playwright/test";
import { serveGallery } from "../pictures/gallery-server";
import type { BrowserFrame } from "./board";

/** Loads the player into a page, in one script, so that lazy components need no download. */
export async function openPlayer(page: Page): Promise<void> {
  const player = await serveGallery({ entry: "tests/storyboard/page.tsx", splitting: false });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await player.open(page);
}

/** The first frame mounts a new page, and the others update it. Resolves to the page's text. */
export function showFrame(page: Page, frame: BrowserFrame, isFirst: boolean): Promise<string> {
  // Playwright passes a string far faster than a large object.
  const args = { json: JSON.stringify(frame), isFirst };
  return page.evaluate(({ json, isFirst }) => window.storyboard.showFrame(JSON.parse(json), isFirst), args);
}
