import type { Page } from "@playwright/test";
import { renderToStaticMarkup } from "react-dom/server";
import { launch } from "../bench/launch";
import { surfaces } from "../pictures/page-state";
import { type Board, frameOf } from "./board";
import { openPlayer, showFrame } from "./browser";

const styles = `
body { margin: 0; padding: 20px; width: max-content; background: #d9dce1; font: 18px/1.3 sans-serif }
main { display: grid; grid-template-columns: auto auto; gap: 20px 48px }
h1 { margin: 0 0 12px }
p { margin: 0 0 6px; min-height: 2.6em; contain: inline-size }
div { display: flex; gap: 8px }
img { height: 432px }
img:first-child { height: 360px }`;

/** Saves a contact sheet for each act. The lobby opens the first, and the closing screen ends the last. */
export async function saveSheets(
  name: string,
  boards: readonly Board[],
  onSaved: (file: string) => void,
): Promise<void> {
  const browser = await launch();
  try {
    const [page, sheet] = [await browser.newPage(), await browser.newPage()];
    await openPlayer(page);
    for (const [i, board] of boards.entries()) {
      if (board.act === null) continue;
      const parts = boards.filter((each, j) => j === i || (each.act === null && Math.abs(j - i) === 1));
      const panels = [];
      for (const part of parts) panels.push(...(await panelsOf(page, part)));
      const body = (
        <body>
          <h1>{board.title}</h1>
          <main>{panels}</main>
        </body>
      );
      await sheet.setContent(`<!doctype html><style>${styles}</style>${renderToStaticMarkup(body)}`);
      const number = (board.moments[0]?.lab.lesson?.act?.index ?? 0) + 1;
      const path = `pictures/${name}-${String(number).padStart(2, "0")}-${board.act}.png`;
      await sheet.screenshot({ path, fullPage: true });
      onSaved(path);
    }
  } finally {
    await browser.close();
  }
}

/** For each moment: the teacher's line, the projector and the phones. */
async function panelsOf(page: Page, { seats, moments }: Board) {
  const rows = moments.map((moment) => ({ moment, images: new Map<string, string>() }));
  for (const seat of [undefined, ...seats]) {
    await page.setViewportSize(seat === undefined ? surfaces.wall : surfaces.phone);
    for (const [i, { moment, images }] of rows.entries()) {
      await showFrame(page, frameOf(moment, seat), i === 0);
      if (!moment.isShown) continue;
      const image = await page.screenshot({ type: "jpeg", quality: 90, animations: "disabled" });
      images.set(seat ?? "projector", `data:image/jpeg;base64,${image.toString("base64")}`);
    }
  }
  return rows
    .filter(({ moment }) => moment.isShown)
    .map(({ moment: { atMs, screen, lab }, images }) => (
      <section key={atMs}>
        <p>
          <b>{`${(atMs / 1000).toFixed(1)} s, ${screen}.`}</b> {lab.teacher?.say}
        </p>
        <div>
          {[...images].map(([name, src]) => (
            // biome-ignore lint/performance/noImgElement: the sheet is not a Next.js page.
            <img key={name} alt={name} src={src} />
          ))}
        </div>
      </section>
    ));
}
