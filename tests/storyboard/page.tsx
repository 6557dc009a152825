/** The script of the browser page that draws frames. */

import { ReportSheet } from "@/app/(class)/_shared/report/report-sheet";
import { must } from "@/lib/kernel/assert";
import { Console } from "../pictures/console-states";
import { findOverlaps } from "../pictures/overlaps";
import { reportOfActs } from "../pictures/report-states";
import type { BrowserFrame } from "./board";
import { createPlayer, pageOf } from "./player";

const container = must(document.getElementById("root"), "the page's root");
let player: ReturnType<typeof createPlayer> | null = null;

function anyPageOf(frame: BrowserFrame) {
  if (frame.surface === "console") return () => <Console lab={frame.lab} />;
  if (frame.surface !== "report") return pageOf(frame);
  const report = reportOfActs(frame.lab.lesson?.acts ?? []);
  return () => <ReportSheet report={report} mine={null} onSelectCity={() => {}} actions={null} />;
}

async function showFrame(frame: BrowserFrame, isFirst: boolean): Promise<string> {
  const { dataset } = document.documentElement;
  if (frame.surface === "projector") dataset.theme = "projector";
  else delete dataset.theme;
  if (isFirst || player === null) {
    player?.close();
    player = createPlayer(container);
  }
  await player.show(frame.atMs, anyPageOf(frame));
  await document.fonts.ready;
  return container.textContent;
}

async function overlaps(): Promise<string[]> {
  if (findOverlaps().length === 0) return [];
  // A map whose container has changed size is drawn again in the next frame.
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  return findOverlaps();
}

const checkedLayouts = new Set<string>();

/** Draws each page's frames in order, and returns the overlaps of every layout that is new at this window size. */
async function checkLayouts(pages: readonly (readonly BrowserFrame[])[]) {
  const results: { readonly where: string; readonly faults: readonly string[] }[] = [];
  for (const frames of pages)
    for (const [i, frame] of frames.entries()) {
      const text = await showFrame(frame, i === 0);
      // Pages that differ only in their digits have the same layout.
      const layout = `${innerWidth} ${innerHeight} ${text.replace(/\d/g, "0")}`;
      if (checkedLayouts.has(layout)) continue;
      checkedLayouts.add(layout);
      results.push({ where: `${frame.surface} at ${frame.atMs} ms`, faults: await overlaps() });
    }
  return results;
}

const storyboard = { showFrame, overlaps, checkLayouts };
window.storyboard = storyboard;

declare global {
  interface Window {
    storyboard: typeof storyboard;
  }
}
