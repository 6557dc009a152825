import { isGraphemeBoundary, spliceGraphemes } from "@/lib/kernel/characters";

/** Replaces `remove` characters (UTF-16 units) at `at` by `insert`. */
export type TextEdit = { readonly at: number; readonly remove: number; readonly insert: string };

/**
 * The single edit that turns `before` into `after`, found by trimming their common prefix and suffix. Never splits a
 * grapheme cluster, such as a flag emoji. Null if the texts are equal.
 */
export function editBetween(before: string, after: string): TextEdit | null {
  if (before === after) return null;
  const isBoundary = (fromStart: (text: string) => number) =>
    [before, after].every((text) => isGraphemeBoundary(text, fromStart(text)));
  const shortest = Math.min(before.length, after.length);
  let start = 0;
  while (start < shortest && before[start] === after[start]) start += 1;
  while (!isBoundary(() => start)) start -= 1;
  let end = 0;
  while (end < shortest - start && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  while (!isBoundary((text) => text.length - end)) end -= 1;
  return { at: start, remove: before.length - end - start, insert: after.slice(start, after.length - end) };
}

/** The text after an edit; an edit beyond the end happens at the end. */
export const applyEdit = (text: string, { at, remove, insert }: TextEdit): string =>
  spliceGraphemes(text, at, remove, insert);

/** Repeats edits to `source`, given in ascending order, at the corresponding places of a copy that may have diverged. */
export function mirrorEdits(source: string, edits: readonly TextEdit[], copy: string): string {
  const difference = editBetween(source, copy);
  return edits.reduceRight((text, { at, remove, insert }) => {
    const from = mapOffset(at, difference);
    const length = Math.min(remove, mapOffset(at + remove, difference) - from);
    return applyEdit(text, { at: from, remove: length, insert });
  }, copy);
}

function mapOffset(offset: number, edit: TextEdit | null): number {
  if (edit === null) return offset;
  if (offset >= edit.at + edit.remove) return offset + edit.insert.length - edit.remove;
  return Math.min(offset, edit.at + edit.insert.length);
}
