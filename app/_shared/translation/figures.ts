const figure = /\d+(?:[.,:]\d+)*/g;

const figuresIn = (text: string): readonly string[] => text.match(figure) ?? [];

/** Many languages write 1,234.5 as 1.234,5. */
const swapSeparators = (text: string) => text.replace(/[.,]/g, (mark) => (mark === "." ? "," : "."));

/**
 * Given the parts of a translation of `before`, returns those of `after`. Null if any word differs, or if it is not
 * certain which figure is which: a translation can reorder figures or spell them out.
 */
export function replaceFigures(
  before: string,
  after: string,
  translation: readonly string[],
): readonly string[] | null {
  if (before.replace(figure, "0") !== after.replace(figure, "0")) return null;
  const [from, to, shown] = [figuresIn(before), figuresIn(after), translation.flatMap(figuresIn)];
  if (shown.length !== from.length || new Set(from).size !== from.length) return null;
  const format = [String, swapSeparators].find((candidate) =>
    from.every((old) => shown.includes(candidate(old))),
  );
  if (format === undefined) return null;
  const replacements = new Map(from.map((old, index) => [format(old), format(to[index] ?? old)]));
  return translation.map((part) => part.replace(figure, (old) => replacements.get(old) ?? old));
}
