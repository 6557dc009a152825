import { history, historyKeymap, standardKeymap } from "@codemirror/commands";
import { EditorState, type Extension, Transaction } from "@codemirror/state";
import { EditorView, keymap, ViewPlugin } from "@codemirror/view";
import { yCollab, ySyncAnnotation, yUndoManagerKeymap } from "y-codemirror.next";
import type { PageDocument } from "@/lib/net/page";
import { limits } from "@/lib/protocol/limits";
import { keepComposition } from "./composition";
import type { LwwDraft } from "./lww-draft";
import { editBetween, mirrorEdits, type TextEdit } from "./text-edit";

export const editorLabels = {
  merged: "Merged by a CRDT (Yjs over y-webrtc)",
  lww: "Stored as one value (last-write-wins)",
} as const;

type EditorOptions = { readonly draft: LwwDraft; readonly onLengthCheck: (isTooLong: boolean) => void };

const theme = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "inherit", lineHeight: "inherit" },
  ".cm-content": { padding: "1.25rem 0.375rem 0.625rem", caretColor: "var(--text)" },
  // Phones cannot hover, so the names on other students' cursors are always visible.
  ".cm-ySelectionInfo": {
    opacity: "1",
    fontFamily: "var(--font-sans)",
    fontSize: "0.6875rem",
    pointerEvents: "none",
  },
});

function plainText(label: string): Extension {
  return [
    theme,
    EditorView.lineWrapping,
    keepComposition,
    EditorView.cspNonce.of(document.querySelector<HTMLElement>("script[nonce]")?.nonce ?? ""),
    EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
    keymap.of(standardKeymap),
  ];
}

/** Concurrent edits can push a page over the limit, so an edit that does not lengthen it is always allowed. */
function exceedsLimit(before: number, after: number): boolean {
  return after > limits.pageChars && after > before;
}

/** A CodeMirror editor bound to the Yjs text. While `isMirrored`, local edits also go to the last-write-wins draft. */
export function createMergedEditor(
  parent: HTMLElement,
  {
    shared,
    draft,
    isMirrored,
    onLengthCheck,
  }: EditorOptions & { readonly shared: PageDocument; readonly isMirrored: () => boolean },
): EditorView {
  const { text, awareness, undoManager } = shared;
  const isFromYjs = (change: Transaction) => change.annotation(ySyncAnnotation) !== undefined;

  function mirroredText({ startState, changes }: Transaction): string {
    const edits: TextEdit[] = [];
    changes.iterChanges((from, to, _newFrom, _newTo, inserted) =>
      edits.push({ at: from, remove: to - from, insert: inserted.toString() }),
    );
    return mirrorEdits(startState.doc.toString(), edits, draft.read());
  }

  const lengthLimit = EditorState.changeFilter.of((change) => {
    // Dropping a change that Yjs has already applied would shift every later offset.
    if (!change.docChanged || isFromYjs(change)) return true;
    const isTooLong =
      exceedsLimit(change.startState.doc.length, change.newDoc.length) ||
      (isMirrored() && exceedsLimit(draft.read().length, mirroredText(change).length));
    onLengthCheck(isTooLong);
    return !isTooLong;
  });
  const mirror = EditorView.updateListener.of(({ transactions }) => {
    for (const change of transactions) {
      const isLocal = !isFromYjs(change) || undoManager.undoing || undoManager.redoing;
      if (change.docChanged && isLocal && isMirrored()) draft.write(mirroredText(change));
    }
  });
  const hideCursorOnClose = ViewPlugin.define(() => ({
    destroy: () => awareness.setLocalStateField("cursor", null),
  }));
  return new EditorView({
    parent,
    doc: text.toString(),
    extensions: [
      plainText(editorLabels.merged),
      yCollab(text, awareness, { undoManager }),
      keymap.of(yUndoManagerKeymap),
      lengthLimit,
      mirror,
      hideCursorOnClose,
    ],
  });
}

/** A CodeMirror editor bound to the last-write-wins draft. */
export function createLwwEditor(parent: HTMLElement, { draft, onLengthCheck }: EditorOptions): EditorView {
  const isLocalEdit = (change: Transaction) => change.docChanged && !change.annotation(Transaction.remote);

  /** Applies only the difference, so that the selection, a composition and the undo history keep their places. */
  function showDraft(view: EditorView): void {
    const edit = editBetween(view.state.doc.toString(), draft.read());
    if (edit === null) return;
    view.dispatch({
      changes: { from: edit.at, to: edit.at + edit.remove, insert: edit.insert },
      annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
    });
  }

  const lengthLimit = EditorState.changeFilter.of((change) => {
    if (!isLocalEdit(change)) return true;
    const isTooLong = exceedsLimit(change.startState.doc.length, change.newDoc.length);
    onLengthCheck(isTooLong);
    return !isTooLong;
  });
  return new EditorView({
    parent,
    doc: draft.read(),
    extensions: [
      plainText(editorLabels.lww),
      history(),
      keymap.of(historyKeymap),
      lengthLimit,
      ViewPlugin.define((view) => ({ destroy: draft.subscribe(() => showDraft(view)) })),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some(isLocalEdit)) draft.write(state.doc.toString());
      }),
    ],
  });
}
