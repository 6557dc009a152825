import { type EditorView, ViewPlugin } from "@codemirror/view";

type Overhang = { readonly name: HTMLElement; readonly px: number };

/** A name starts at its cursor, so near the right edge it has to move left. */
const fitNames = {
  key: "cursor-names",
  read({ scrollDOM }: EditorView): readonly Overhang[] {
    const edge = scrollDOM.getBoundingClientRect().left + scrollDOM.clientLeft + scrollDOM.clientWidth;
    return [...scrollDOM.querySelectorAll<HTMLElement>(".cm-ySelectionInfo")].map((name) => {
      const shift = Number.parseFloat(name.style.marginLeft) || 0;
      return { name, px: Math.max(0, name.getBoundingClientRect().right - shift - edge) };
    });
  },
  write(overhangs: readonly Overhang[]): void {
    for (const { name, px } of overhangs) name.style.marginLeft = `${-px}px`;
  },
};

/** Keeps the names on other students' cursors inside the editor. */
export const keepNamesInside = ViewPlugin.define((view) => {
  const update = () => view.requestMeasure(fitNames);
  update();
  return { update };
});
