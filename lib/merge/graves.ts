import type { MergeCopy, StampedKey, Write } from "../protocol/site/merge-copy";
import type { State } from "./store-state";
import type { Mark } from "./write";

/** A deleted key, and the tombstones that the rules still hold of it. */
export type Grave = { readonly key: string; readonly writes: readonly Mark[] };

/** One rule's tombstones of a key, and how it drops them. */
type Cell = { readonly writes: readonly Mark[]; readonly bury: () => void };

/**
 * All tombstones, by key. A key may be deleted under some rules and present under others. Numbers that the
 * application adds up are never dropped: their sums count what was before the deletion too.
 */
export function gravesOf(state: State): readonly Grave[] {
  return [...state.graves].flatMap((key) => {
    const cells = cellsOf(state, key);
    if (cells.length === 0) state.graves.delete(key);
    return cells.length === 0 ? [] : [{ key, writes: cells.flatMap(({ writes }) => writes) }];
  });
}

/**
 * Drops a key's tombstones under every rule; values that are present stay. With `fromLog` the log drops those writes
 * too.
 */
export function bury(state: State, key: string, fromLog: boolean): void {
  for (const { writes, bury: forget } of cellsOf(state, key)) {
    forget();
    for (const { stream, seq } of fromLog ? writes : []) state.log.forget(stream, seq);
  }
  state.graves.delete(key);
  if (!isHeld(state, key)) state.known.delete(key);
  for (const view of [state.agreed, ...Object.values(state.views)]) view.settle(key);
}

/** The values that a copy would resurrect: deleted here, and the tombstone dropped since. */
export function returningIn({ known, seen }: State, { agreed, lww }: MergeCopy): readonly StampedKey[] {
  return [...agreed, ...lww].filter(({ key, value, write: { stream, seq } }) => {
    const wasSeen = seq > 0 && seq <= (seen[stream] ?? 0);
    return wasSeen && value !== null && !known.has(key);
  });
}

/** True where any rule holds a value or a tombstone of the key. */
export function isHeld({ known, rules }: State, key: string): boolean {
  return (known.get(key) ?? null) !== null || rules.all.some((rule) => rule.holds(key));
}

function cellsOf(state: State, key: string): readonly Cell[] {
  const agreed = state.known.get(key) ?? null;
  if (agreed !== null) return agreed.value === null ? [agreedCell(state, key, agreed.write)] : [];
  return state.rules.all.flatMap((rule) => {
    const writes = rule.grave?.(key) ?? null;
    return writes === null ? [] : [{ writes, bury: () => rule.bury?.(key) }];
  });
}

/** Where all rules share one state of the key (`agreed.ts`) they have one tombstone. */
function agreedCell({ known, agreed, rules }: State, key: string, write: Write): Cell {
  const bury = () => {
    known.delete(key);
    agreed.touch(key);
    for (const rule of rules.all) rule.forgotten?.(write);
  };
  return { writes: [write], bury };
}
