/** Masks a trace for the room, so that its replay and its consistency checks give the same findings as the original. */

import { recordedOperation } from "../../lib/analysis/history/operations";
import { applyWrite } from "../../lib/cluster/merge/typed-value";
import { createRecent } from "../../lib/kernel/recent";
import type { PodId } from "../../lib/protocol/ids";
import type { Operation } from "../../lib/protocol/operation";
import { authorOf, cityOfSeat } from "../../lib/protocol/seat-name";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { LabStore } from "../store/lab-store";
import type { LabState } from "./state";
import { redactorsOf } from "./text-visibility";

type TextOperation = Extract<Operation, { readonly f: "insert" | "erase" }>;
/** An edit of a text value, and the version that it edited. */
type Edit = { readonly op: TextOperation; readonly over: string | null };
type Text = { readonly original: string; readonly masked: string };

const emptyText: Text = { original: "", masked: "" };
const maxCachedTexts = 200;

/** Returns a function that masks a batch of the pod's trace, given as JSON lines. */
export async function createTraceRedactor(store: LabStore, lab: LabState, pod: PodId) {
  const { within, prose } = redactorsOf(lab).room;
  const edits = await editsIn(store, lab, pod);
  const texts = createRecent<string, Text>(maxCachedTexts);

  const inserted = (id: string, text: string) => prose(text, cityOfSeat(authorOf(id) ?? ""));

  /** A read must return what the masked edits add up to, wherever they split each other's words. */
  function textAt(version: string): Text {
    const pending = new Map<string, TextOperation>();
    let text = emptyText;
    for (let id: string | null = version; id !== null && !pending.has(id); ) {
      const known = texts.get(id);
      const edit: Edit | undefined = edits.get(id);
      if (known !== undefined) text = known;
      if (known !== undefined || edit === undefined) break;
      pending.set(id, edit.op);
      id = edit.over;
    }
    for (const [id, op] of [...pending].reverse()) {
      const maskedOp = op.f === "insert" ? { ...op, text: inserted(id, op.text) } : op;
      text = { original: edited(text.original, op), masked: edited(text.masked, maskedOp) };
      texts.set(id, text);
    }
    return text;
  }

  function redactEvent(event: TraceEvent): object {
    const masked = within(event);
    const op = "f" in event && event.f === "insert" ? recordedOperation(event) : null;
    if ("f" in event && op?.f === "insert")
      return { ...masked, arg: { at: op.at, text: inserted("id" in event ? event.id : event.op, op.text) } };
    if (event.kind !== "ok" || typeof event.value !== "string" || !edits.has(event.version ?? ""))
      return masked;
    const text = textAt(event.version ?? "");
    // A CRDT's text also has concurrent edits, which are not among its version's ancestors.
    return { ...masked, value: text.original === event.value ? text.masked : prose(event.value) };
  }

  return (lines: string) => lines.replace(/[^\n]+/g, (line) => JSON.stringify(redactEvent(JSON.parse(line))));
}

function edited(text: string, op: TextOperation): string {
  const result = applyWrite({ type: "text", value: text }, op);
  return result.ok ? String(result.value?.value ?? "") : text;
}

/** Needs a pass of its own, because a read can be stored before the edit that it returned. */
async function editsIn(store: LabStore, { code }: LabState, pod: PodId): Promise<ReadonlyMap<string, Edit>> {
  const edits = new Map<string, Edit>();
  let page = await store.readTrace(code, pod, 0);
  for (; page !== null; page = await store.readTrace(code, pod, page.row))
    for (const line of page.lines.split("\n").filter((each) => /"f":"(insert|erase)"/.test(each))) {
      const [json = ""] = line.split("\t");
      const event = JSON.parse(json) as TraceEvent;
      if (event.kind !== "append") continue;
      const op = recordedOperation(event);
      if (op?.f === "insert" || op?.f === "erase") edits.set(event.op, { op, over: event.over });
    }
  return edits;
}
