import { canonicalJson, type Json } from "@/lib/kernel/json";
import type { Operation } from "@/lib/protocol/operation";
import { siblingValuesOf } from "@/lib/protocol/siblings";
import type { OpLine, RunningSeat } from "@/lib/tab/view-model";
import { savedPageOf } from "@/lib/teaching/lesson/task-actions";

/** A line of the shared page and its author, if known. */
export type Line = {
  readonly text: string;
  readonly by: string | null;
  readonly isLost: boolean;
  /** Acknowledged but missing from what this city read: a stale read. */
  readonly isMissing?: boolean;
};

/**
 * Every line that the CRDT kept, marking those that last-write-wins lost. Null unless this site tracks both rules,
 * and in a choice, which is about the one system that the class chose.
 */
export function linesUnderBothRules(view: RunningSeat, key: string): readonly Line[] | null {
  if (view.part !== "site" || view.snapshot?.lesson?.act?.option !== undefined) return null;
  const { crdt, lww } = view.engine.merges;
  if (crdt === undefined || lww === undefined) return null;
  const kept = new Set(elementsOf(lww[key] ?? null).map(canonicalJson));
  return elementsOf(crdt[key] ?? null).map((element) => ({
    ...lineOf(element),
    isLost: !kept.has(canonicalJson(element)),
  }));
}

/** The lines in a page's value. */
export function linesOf(value: Json): readonly Line[] {
  return elementsOf(value).map((element) => ({ ...lineOf(element), isLost: false }));
}

/** In acts where each student writes their own page: the others' lines that this seat has read or replicated. */
export function linesOfOthers(view: RunningSeat, key: string): readonly Line[] {
  const { isQuorumPage, readsNeighbour } = view.act?.task ?? {};
  if (isQuorumPage || (readsNeighbour && view.part !== "site"))
    return linesOf(readsOf(view).find(({ op }) => op.key !== key)?.outcome?.value ?? null);
  const isOwn = key.endsWith(`-${view.seatName}`);
  const readFrom = view.podSnapshot?.view.cluster.readFrom;
  // Token reads count as local here: a session token waits only for the reader's own writes.
  if (!isOwn || view.part !== "site" || (readFrom !== "local" && readFrom !== "token")) return [];
  const keyPrefix = key.slice(0, -view.seatName.length);
  return Object.entries(view.engine.keys)
    .filter(([other]) => other !== key && other.startsWith(keyPrefix))
    .flatMap(([, { value }]) => linesOf(value));
}

/** A replicated set is unordered, so the returned function sorts lines by when this tab first saw them. */
export function createArrivalOrder(): (lines: readonly Line[]) => readonly Line[] {
  const arrivals = new Map<string, number>();
  function arrivalOf({ by, text }: Line): number {
    const name = `${by} ${text}`;
    const arrival = arrivals.get(name) ?? arrivals.size;
    arrivals.set(name, arrival);
    return arrival;
  }
  return (lines) =>
    lines
      .map((line) => ({ line, arrival: arrivalOf(line) }))
      .sort((a, b) => a.arrival - b.arrival)
      .map(({ line }) => line);
}

/** The seat's successful reads, newest first. */
function readsOf({ ops }: RunningSeat): readonly OpLine[] {
  return ops.filter(({ op, outcome }) => op.f === "get" && outcome?.status === "ok");
}

export function lastReadOf(view: RunningSeat, key: string): OpLine | undefined {
  return readsOf(view).find(({ op }) => op.key === key);
}

/** The student's lines that had been acknowledged by `untilMs`, newest first. */
function savedLinesOf(view: RunningSeat, key: string, untilMs = Infinity): readonly string[] {
  return view.ops.flatMap(({ op, outcome, startedAt, tookMs }) =>
    op.key === key && outcome?.status === "ok" && (tookMs ?? 0) <= untilMs - startedAt
      ? (lineWrittenBy(op) ?? [])
      : [],
  );
}

/** A student's own page under quorums: their last read if it began after every saved write, or else what they saved. */
export function quorumPageOf(view: RunningSeat, key: string): Json {
  const read = lastReadOf(view, key);
  if (
    read?.outcome != null &&
    savedLinesOf(view, key, read.startedAt).length === savedLinesOf(view, key).length
  )
    return read.outcome.value;
  return savedPageOf(key, view.ops);
}

/** The student's lines that their last read lacked, although it began after they were acknowledged. */
export function missedLinesOf(view: RunningSeat, key: string): readonly string[] {
  const read = lastReadOf(view, key);
  if (read?.outcome == null) return [];
  const found = linesOf(read.outcome.value).flatMap(({ by, text }) => (by === view.seatName ? text : []));
  return savedLinesOf(view, key, read.startedAt).filter((text) => !found.includes(text));
}

/** Moves the student's own lines to the end, oldest first, so that they are easy to find. */
export function withOwnLinesLast(lines: readonly Line[], view: RunningSeat, key: string): readonly Line[] {
  const missed = missedLinesOf(view, key);
  const lost = view.ops.flatMap(({ id, op }) =>
    view.lost.some((loss) => loss.op === id) ? lineWrittenBy(op) : [],
  );
  const ownLines = [...new Set(savedLinesOf(view, key))].reverse().flatMap((text): Line[] => {
    const found = lines.find((line) => line.by === view.seatName && line.text === text);
    if (found !== undefined) return [found];
    if (lost.includes(text)) return [{ text, by: view.seatName, isLost: true }];
    return missed.includes(text) ? [{ text, by: view.seatName, isLost: false, isMissing: true }] : [];
  });
  // After a reload, the earlier ones are no longer among its operations.
  const isOwn = ({ by }: Line) => Number(by === view.seatName);
  return [
    ...lines.filter((line) => !ownLines.includes(line)).sort((a, b) => isOwn(a) - isOwn(b)),
    ...ownLines,
  ];
}

function elementsOf(value: Json): readonly Json[] {
  return (siblingValuesOf(value) ?? [value]).flatMap((page) => (Array.isArray(page) ? page : []));
}

/** The text that a write adds to a page. A `put` carries the whole page, with the new line last. */
export function lineWrittenBy(op: Operation): string | undefined {
  if (op.f === "add") return lineOf(op.value).text;
  return op.f === "put" ? linesOf(op.value).at(-1)?.text : undefined;
}

/** Parses one element of a page's set. */
function lineOf(element: Json): { readonly text: string; readonly by: string | null } {
  if (typeof element === "object" && element !== null && !Array.isArray(element)) {
    const { line, by } = element as { readonly line?: Json; readonly by?: Json };
    return { text: String(line ?? ""), by: typeof by === "string" ? by : null };
  }
  return { text: String(element), by: null };
}
