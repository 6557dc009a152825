import { Window } from "happy-dom";
import { surfaces } from "../pictures/page-state";
import { type Board, frameOf, type Moment } from "./board";
import { createPlayer, pageOf } from "./player";

export type Line = {
  readonly act: string | null;
  readonly screen: string;
  readonly surface: "projector" | "phone" | "teacher";
  /** Whose phone it is. */
  readonly seat?: string | undefined;
  readonly text: string;
  readonly mechanism: string | null;
};

/** A board's screens in order. A page is listed again only when its text or the screen has changed. */
export async function linesOf({ act, seats, moments }: Board): Promise<readonly Line[]> {
  const shown = moments.filter(({ isShown }) => isShown);
  const pages: Omit<Line, "act">[][] = [];
  for (const seat of [undefined, ...seats]) pages.push(await readPage(moments, seat));
  pages.push(
    shown.map(({ screen, lab }) => ({
      screen,
      surface: "teacher",
      text: lab.teacher?.say ?? "",
      mechanism: null,
    })),
  );
  return shown.flatMap((_, i) =>
    pages.flatMap(({ [i]: line, [i - 1]: before }) =>
      !line?.text || (line.text === before?.text && line.screen === before.screen) ? [] : [{ act, ...line }],
    ),
  );
}

async function readPage(moments: readonly Moment[], seat: string | undefined) {
  installDom(seat === undefined ? surfaces.wall : surfaces.phone);
  const page = document.body.appendChild(document.createElement("div"));
  const player = createPlayer(page);
  const lines: Omit<Line, "act">[] = [];
  for (const moment of moments) {
    const frame = frameOf(moment, seat);
    await player.show(frame.atMs, pageOf(frame));
    if (!moment.isShown) continue;
    const text = textOf(page)
      .replace(/\s+/g, " ")
      .replace(/ ([.,:;])(?= |$)/g, "$1")
      .trim();
    const mechanism = page.querySelector("[data-mechanism]")?.getAttribute("data-mechanism") ?? null;
    lines.push({ screen: moment.screen, surface: frame.surface, seat, text, mechanism });
  }
  player.close();
  return lines;
}

/** Leaves out what only a screen reader gets. */
function textOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? "";
  if (node.matches(".sr-only, [hidden], [popover], title, desc, style")) return "";
  return ` ${[...node.childNodes].map(textOf).join("")} `;
}

/** There is no layout, so every element is as large as the screen. That is enough for a map to draw its labels. */
function installDom({ width, height }: { readonly width: number; readonly height: number }): void {
  const window = new Window({ width, height, url: "http://lab.example.edu" });
  window.Element.prototype.getBoundingClientRect = () => new window.DOMRect(0, 0, width, height);
  Object.assign(window.document, { fonts: new EventTarget() });
  const names = [
    "window",
    "document",
    "navigator",
    "location",
    "localStorage",
    "sessionStorage",
    "matchMedia",
    "Element",
    "ResizeObserver",
    "MutationObserver",
  ] as const;
  for (const name of names)
    Object.defineProperty(globalThis, name, { value: window[name], configurable: true });
  Object.assign(globalThis, { getComputedStyle: () => ({ fontSize: "16px" }) });
}
