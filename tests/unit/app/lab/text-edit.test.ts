import fc from "fast-check";
import { expect, test } from "vitest";
import { applyEdit, editBetween, mirrorEdits } from "@/app/lab/_components/shared-page/text-edit";

const emoji = ["🙂", "🙃", "👍", "👍🏽", "👩‍💻", "👩", "🇮🇳", "🇫🇷", "1️⃣"] as const;
const text = fc.string({ unit: fc.constantFrom("a", "b", "\n", "é", ...emoji), maxLength: 30 });

const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" });
/** True if every offset is on a grapheme boundary. */
function areGraphemeBoundaries(value: string, ...offsets: readonly number[]): boolean {
  const boundaries = new Set([...segmenter.segment(value)].map(({ index }) => index)).add(value.length);
  return offsets.every((offset) => boundaries.has(offset));
}

test("the edit between two texts turns the one into the other", () => {
  fc.assert(
    fc.property(text, text, (before, after) => {
      const edit = editBetween(before, after);
      expect(edit === null ? before : applyEdit(before, edit)).toBe(after);
      expect(edit === null).toBe(before === after);
    }),
  );
});

test("an edit never splits an emoji in the removed or inserted text", () => {
  fc.assert(
    fc.property(text, text, (before, after) => {
      const edit = editBetween(before, after);
      if (edit === null) return;
      expect(areGraphemeBoundaries(before, edit.at, edit.at + edit.remove)).toBe(true);
      expect(areGraphemeBoundaries(after, edit.at, edit.at + edit.insert.length)).toBe(true);
    }),
  );
});

test.each([
  ["my own one two", "my own one 猫"],
  ["one two", "one 猫"],
  ["Hi! my own one two", "Hi! my own one 猫"],
  ["my own one two three", "my own one 猫 three"],
  ["", "猫"],
])("an edit is mirrored at the corresponding place in %j", (copy, expected) => {
  expect(mirrorEdits("my own one two", [{ at: 11, remove: 3, insert: "猫" }], copy)).toBe(expected);
});

test("several edits are mirrored at their original offsets", () => {
  const edits = [
    { at: 0, remove: 1, insert: "" },
    { at: 2, remove: 0, insert: "a" },
  ];
  expect(mirrorEdits("abc", edits, "> abc")).toBe("> bac");
});

test.each([
  ["Hi. East text. |West text. ", "East text. |"],
  ["West text. East text. |", "East text. |"],
  ["East text. |West text. ", "|West text. "],
  ["A. East text. |West text. ", "Bee. East text. |North text. "],
  ["一。東の文|西の文", "東の文|北"],
  [`${"a".repeat(99)}|${"a".repeat(99)}`, `${"a".repeat(99)}|${"a".repeat(99)}`],
])("typing at the bar in %j lands at the bar in %j", (source, copy) => {
  let mirrored = copy.replace("|", "");
  for (const [i, insert] of [..."EEE "].entries()) {
    const edit = { at: source.indexOf("|") + i, remove: 0, insert };
    mirrored = mirrorEdits(source.replace("|", "EEE ".slice(0, i)), [edit], mirrored);
  }
  expect(mirrored).toBe(copy.replace("|", "EEE "));
});

test("deleting words that the copy lacks leaves it alone", () => {
  expect(mirrorEdits("One. Two. Three.", [{ at: 5, remove: 5, insert: "" }], "One. Three.")).toBe(
    "One. Three.",
  );
});
