import fc from "fast-check";
import { expect, test } from "vitest";
import { applyEdit, diff, type Edit } from "@/server/lab/edits";

const stored = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value));
const { json } = fc.letrec((tie) => ({
  json: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, 0, 1, "a"),
    fc.array(tie("json"), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom("a", "b", "0", "constructor"), tie("json")),
  ),
}));

test("[L1] stored edits turn any state into any other", () => {
  fc.assert(
    fc.property(json, json, (before, after) => {
      const edits: Edit[] = stored(diff(before, after));
      expect(stored(edits.reduce(applyEdit, before))).toEqual(stored(after));
    }),
  );
});

test("a vote or a finished run stores only itself", () => {
  const state = { polls: { first: { ana: 0 } }, past: [{ round: 1 }] };
  expect(diff(state, { polls: { first: { ana: 0, bo: 2 } }, past: [...state.past, { round: 2 }] })).toEqual([
    { path: ["polls", "first", "bo"], value: 2 },
    { path: ["past", "1"], value: { round: 2 } },
  ]);
});
