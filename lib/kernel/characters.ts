/** Code points from here on are treated as emoji when they follow a zero-width joiner. */
const firstSymbol = 0x2190;
const joiner = 0x200d;

/** Code points that extend the preceding grapheme: combining marks, variation selectors, skin tones and flag tags. */
const extenders: readonly (readonly [from: number, to: number])[] = [
  [0x0300, 0x036f],
  [0x1ab0, 0x1aff],
  [0x1dc0, 0x1dff],
  [joiner, joiner],
  [0x20d0, 0x20ff],
  [0xfe00, 0xfe0f],
  [0xfe20, 0xfe2f],
  [0x1f3fb, 0x1f3ff],
  [0xe0020, 0xe007f],
  [0xe0100, 0xe01ef],
];

const isExtender = (code: number) => extenders.some(([from, to]) => code >= from && code <= to);
/** Two regional indicators form a flag. */
const isRegionalIndicator = (code: number) => code >= 0x1f1e6 && code <= 0x1f1ff;

/** The code point that ends before `at`. */
function codeBefore(text: string, at: number): number {
  const pair = at > 1 ? (text.codePointAt(at - 2) ?? 0) : 0;
  return pair > 0xffff ? pair : text.charCodeAt(at - 1);
}

/**
 * True if `at` is a grapheme boundary. `Intl.Segmenter` covers more scripts, but its Unicode version varies by
 * browser, and all replicas must split text at the same offsets.
 */
export function isGraphemeBoundary(text: string, at: number): boolean {
  if (at <= 0 || at >= text.length) return true;
  const after = text.codePointAt(at) ?? 0;
  if (after < 0x0300 && text.charCodeAt(at - 1) < 0x0300) return !(after === 10 && text[at - 1] === "\r");
  const before = codeBefore(text, at);
  const isInPair = after >= 0xdc00 && after <= 0xdfff && before >= 0xd800 && before <= 0xdbff;
  if (isInPair || isExtender(after)) return false;
  if (before === joiner) return after < firstSymbol;
  if (!isRegionalIndicator(before) || !isRegionalIndicator(after)) return true;
  let letters = 0;
  for (let i = at; i > 0 && isRegionalIndicator(codeBefore(text, i)); i -= 2) letters += 1;
  return letters % 2 === 0;
}

/** Expands a range to grapheme boundaries. An empty range moves to the next boundary. */
export function graphemeSpan(
  text: string,
  at: number,
  length: number,
): { readonly from: number; readonly to: number } {
  let to = Math.min(at + length, text.length);
  while (!isGraphemeBoundary(text, to)) to += 1;
  if (length === 0) return { from: to, to };
  let from = Math.min(at, text.length);
  while (!isGraphemeBoundary(text, from)) from -= 1;
  return { from, to };
}

/** Replaces a range of text without splitting a grapheme. */
export function spliceGraphemes(text: string, at: number, length: number, insert: string): string {
  const { from, to } = graphemeSpan(text, at, length);
  return text.slice(0, from) + insert + text.slice(to);
}
