/** Places a timeline's labels on a grid. The grid gives labels that would collide a row each, so none can overlap. */

export const columns = 200;

/** The least width of the time axis in each layout, in em of the labels' font. */
const axisEm = { narrow: 25, wide: 33 } as const;
export type Layout = keyof typeof axisEm;

/** Errs on the wide side. A label that is wider still wraps within its columns. */
function widthEm(text: string): number {
  const letterEm = (letter: string) =>
    /[ .,’fijlrt]/.test(letter) ? 0.36 : /[mwA-Z]/.test(letter) ? 0.88 : 0.63;
  return [...text].reduce((sum, letter) => sum + letterEm(letter), 0.3);
}

/** `from` and `to` are shares of the axis. A label that does not fit between them is centred on them, within the axis. */
export function placeLabel(text: string, from: number, to: number, layout: Layout) {
  const needed = Math.min(columns, Math.ceil((columns * widthEm(text)) / axisEm[layout]));
  const start = Math.round(from * columns);
  const room = Math.round(to * columns) - start;
  if (needed <= room) return { isInside: true, start, span: room };
  const centred = Math.round(start + (room - needed) / 2);
  return { isInside: false, start: Math.max(0, Math.min(columns - needed, centred)), span: needed };
}
