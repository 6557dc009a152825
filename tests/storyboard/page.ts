/** The script of the browser page that draws frames. */
import { must } from "@/lib/kernel/assert";
import type { Frame } from "./board";
import { createPlayer } from "./player";

const container = must(document.getElementById("root"), "the page's root");
let player: ReturnType<typeof createPlayer> | null = null;

async function showFrame(json: string, isFirst: boolean): Promise<void> {
  const frame = JSON.parse(json) as Frame;
  const { dataset } = document.documentElement;
  if (frame.surface === "projector") dataset.theme = "projector";
  else delete dataset.theme;
  if (isFirst || player === null) {
    player?.close();
    player = createPlayer(container);
  }
  await player.show(frame);
  await document.fonts.ready;
}

Object.assign(window, { showFrame });
