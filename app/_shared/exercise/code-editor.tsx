"use client";
import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { javascript } from "@codemirror/lang-javascript";
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { useEffect, useRef, useState } from "react";
import type { MergeFunctionError } from "@/lib/cluster/merge/rules/merge-function";
import { limits } from "@/lib/protocol/limits";

const colours = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: "var(--accent)" },
  { tag: tags.comment, color: "var(--muted)" },
  { tag: tags.function(tags.definition(tags.variableName)), fontWeight: "650" },
]);
const theme = EditorView.theme({
  "&": { height: "100%", fontSize: "1.0625rem", backgroundColor: "transparent", color: "var(--text)" },
  "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "2px", borderRadius: "1.25rem" },
  ".cm-scroller": { fontFamily: "var(--font-mono)", lineHeight: "1.7", padding: "1rem 0" },
  ".cm-content": { caretColor: "var(--text)" },
  ".cm-cursor": { borderLeftColor: "var(--text)", borderLeftWidth: "2px" },
  ".cm-gutters": { backgroundColor: "transparent", border: "none", color: "var(--muted)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "2.6rem", paddingRight: "1rem" },
  ".cm-activeLine": { backgroundColor: "var(--sunken)" },
  ".cm-tooltip": { backgroundColor: "var(--surface)", border: "1px solid var(--line)" },
});

type CodeEditorProps = {
  readonly code: string;
  readonly onChange: (code: string) => void;
  /** Called on Ctrl+Enter or Cmd+Enter. */
  readonly onRunTests: () => void;
  readonly fault: MergeFunctionError | null;
};

/** CodeMirror editor for the merge function. Tab moves focus instead of indenting, to avoid a keyboard trap. */
export function CodeEditor({ code, onChange, onRunTests, fault }: CodeEditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView | null>(null);
  const [isTooLong, setTooLong] = useState(false);
  const handlers = useRef({ onChange, onRunTests });
  handlers.current = { onChange, onRunTests };
  // biome-ignore lint/correctness/useExhaustiveDependencies: the editor owns the text; `code` is its initial value.
  useEffect(() => {
    if (container.current === null) return;
    const nonce = document.querySelector("script[nonce]");
    const runTests = () => {
      handlers.current.onRunTests();
      return true;
    };
    const view = new EditorView({
      parent: container.current,
      state: EditorState.create({
        doc: code,
        extensions: [
          lineNumbers(),
          highlightActiveLine(),
          history(),
          bracketMatching(),
          closeBrackets(),
          indentOnInput(),
          javascript(),
          syntaxHighlighting(colours),
          theme,
          EditorView.lineWrapping,
          EditorView.cspNonce.of(nonce instanceof HTMLElement ? nonce.nonce : ""),
          EditorView.contentAttributes.of({ "aria-label": "Your function" }),
          EditorState.changeFilter.of(({ docChanged, newDoc }) => {
            const fits = newDoc.length <= limits.codeChars;
            if (docChanged) setTooLong(!fits);
            return fits;
          }),
          EditorView.updateListener.of((update) => {
            if (update.docChanged) handlers.current.onChange(update.state.doc.toString());
          }),
          keymap.of([
            { key: "Mod-Enter", run: runTests },
            ...closeBracketsKeymap,
            ...defaultKeymap,
            ...historyKeymap,
          ]),
        ],
      }),
    });
    editor.current = view;
    return () => view.destroy();
  }, []);
  useEffect(() => {
    const view = editor.current;
    if (view === null) return;
    const line = fault?.line ?? null;
    const at = line !== null && line <= view.state.doc.lines ? view.state.doc.line(line) : null;
    const marks =
      at === null ? [] : [{ from: at.from, to: at.to, severity: "error", message: fault?.why ?? "" }];
    view.dispatch(setDiagnostics(view.state, marks as Parameters<typeof setDiagnostics>[1]));
  }, [fault]);
  return (
    <>
      <div
        ref={container}
        translate="no"
        className="absolute inset-0 rounded-[1.25rem] bg-surface ring-1 ring-line ring-inset"
      />
      {isTooLong && (
        <p role="alert" className="absolute inset-x-3 bottom-3 rounded-xl bg-text px-4 py-2 text-canvas">
          That text was not added. A function can have at most {limits.codeChars.toLocaleString("en")}{" "}
          characters.
        </p>
      )}
    </>
  );
}
