/** The script of the browser page that draws frames. */

import { ReportSheet } from "@/app/report/_components/report-sheet";
import { must } from "@/lib/kernel/assert";
import { Console } from "../pictures/console-states";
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

async function showFrame(json: string, isFirst: boolean): Promise<string> {
  const frame = JSON.parse(json) as BrowserFrame;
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

Object.assign(window, { showFrame });
