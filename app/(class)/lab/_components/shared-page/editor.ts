import { standardKeymap } from "@codemirror/commands";
import { EditorState } from "@codemirror/state";
import { Decoration, EditorView, keymap, ViewPlugin } from "@codemirror/view";
import { yCollab, ySyncAnnotation, yUndoManagerKeymap } from "y-codemirror.next";
import type { PageDocument } from "@/lib/cluster/net/page";
import { limits } from "@/lib/protocol/limits";
import { keepComposition } from "./composition";
import { keepNamesInside } from "./cursor-names";

export const editorLabel = "Merged by a CRDT (Yjs over y-webrtc)";

const theme = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "inherit", lineHeight: "inherit", overflowX: "hidden" },
  ".cm-content": { padding: "0.5rem 0.375rem", caretColor: "var(--text)" },
  ".cm-ySelectionCaretDot": { display: "none" },
  // Phones cannot hover, so the names on other students' cursors are always visible. They fit between the lines.
  ".cm-ySelectionInfo": {
    opacity: "1",
    fontFamily: "var(--font-sans)",
    fontSize: "0.625rem",
    lineHeight: "1",
    top: "-1em",
    pointerEvents: "none",
  },
});

const autoDirection = Decoration.line({ attributes: { dir: "auto" } });
const lineDirections = EditorView.decorations.compute(["doc"], ({ doc }) =>
  Decoration.set(Array.from({ length: doc.lines }, (_, i) => autoDirection.range(doc.line(i + 1).from))),
);

/** A CodeMirror editor bound to the Yjs text. */
export function createPageEditor(
  parent: HTMLElement,
  { text, awareness, undoManager }: PageDocument,
  onLengthCheck: (isTooLong: boolean) => void,
): EditorView {
  const lengthLimit = EditorState.changeFilter.of((change) => {
    // Dropping a change that Yjs has already applied would shift every later offset.
    if (!change.docChanged || change.annotation(ySyncAnnotation) !== undefined) return true;
    // Concurrent edits can push a page over the limit, so an edit that does not lengthen it is always allowed.
    const isTooLong = change.newDoc.length > Math.max(limits.pageChars, change.startState.doc.length);
    onLengthCheck(isTooLong);
    return !isTooLong;
  });
  const hideCursorOnClose = ViewPlugin.define(() => ({
    destroy: () => awareness.setLocalStateField("cursor", null),
  }));
  return new EditorView({
    parent,
    doc: text.toString(),
    extensions: [
      theme,
      EditorView.lineWrapping,
      EditorView.perLineTextDirection.of(true),
      lineDirections,
      keepComposition,
      keepNamesInside,
      EditorView.cspNonce.of(document.querySelector<HTMLElement>("script[nonce]")?.nonce ?? ""),
      EditorView.contentAttributes.of({ "aria-label": editorLabel, tabindex: "0" }),
      yCollab(text, awareness, { undoManager }),
      keymap.of([...standardKeymap, ...yUndoManagerKeymap]),
      lengthLimit,
      hideCursorOnClose,
    ],
  });
}
