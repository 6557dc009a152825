import fc from "fast-check";
import { expect, test } from "vitest";
import { graphemeSpan, isGraphemeBoundary, spliceGraphemes } from "@/lib/kernel/characters";

/** Covers skin tones, ZWJ sequences, country and region flags, a keycap and a variation selector. */
const emoji = ["🚧", "👍🏽", "👨‍👩‍👧‍👦", "🏃🏾‍♀️‍➡️", "❤️‍🔥", "🇮🇳", "🇫🇷", "🏴󠁧󠁢󠁥󠁮󠁧󠁿", "1️⃣", "⚙️"] as const;
const text = fc.string({
  unit: fc.constantFrom(...emoji, "a", "é", "e\u0301", "1", "\r\n", "\n", "東"),
  maxLength: 30,
});

/** The reference implementation. */
const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" });
const boundariesOf = (whole: string) => [...segmenter.segment(whole)].map(({ index }) => index);

test("grapheme boundaries match Intl.Segmenter", () => {
  fc.assert(
    fc.property(text, (whole) => {
      const places = Array.from({ length: whole.length }, (_, at) => at);
      expect(places.filter((at) => isGraphemeBoundary(whole, at))).toEqual(boundariesOf(whole));
    }),
  );
});

test("splicing never splits a grapheme", () => {
  fc.assert(
    fc.property(text, fc.nat(40), fc.nat(12), (whole, at, length) => {
      const { from, to } = graphemeSpan(whole, at, length);
      const places = [...boundariesOf(whole), whole.length];
      expect(places).toContain(from);
      expect(places).toContain(to);
      expect([...whole.slice(from, to)].length === 0).toBe(length === 0 || at >= whole.length);
      expect(spliceGraphemes(whole, at, length, "x")).toBe(`${whole.slice(0, from)}x${whole.slice(to)}`);
    }),
  );
});
