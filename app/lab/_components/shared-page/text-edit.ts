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
  return edits.reduceRight((text, { at, remove, insert }) => {
    const from = mapOffset(source, at, copy);
    if (copy.startsWith(source.slice(at, at + remove), from))
      return applyEdit(text, { at: from, remove, insert });
    // The copy has only part of the removed text, or none of it.
    const length = mapOffset(source, at + remove, copy) - from;
    return applyEdit(text, { at: from, remove: length > 0 && length <= remove ? length : 0, insert });
  }, copy);
}

/** Bounds the work per keystroke in repetitive text. */
const contextChars = 64;

const splitsWord = (text: string, at: number) => /^[\p{LC}\d]{2}$/u.test(text.slice(at - 1, at + 1));

/** The place in `copy` whose surrounding text best matches that of `offset` in `source`; the nearest if several do. */
function mapOffset(source: string, offset: number, copy: string): number {
  function matching(from: number, at: number, step: 1 | -1): number {
    let n = 0;
    for (; n < contextChars && source[from + n * step] === copy[at + n * step]; n += 1)
      if (copy[at + n * step] === undefined) return n + 1;
    return n;
  }
  let best = { at: 0, score: -1 };
  for (let at = 0; at <= copy.length; at += 1) {
    const score = matching(offset - 1, at - 1, -1) + matching(offset, at, 1);
    const isBetter = (score - best.score || Math.abs(best.at - offset) - Math.abs(at - offset)) > 0;
    if (isBetter && (!splitsWord(copy, at) || splitsWord(source, offset))) best = { at, score };
  }
  return best.at;
}
