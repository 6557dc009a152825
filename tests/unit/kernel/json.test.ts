import fc from "fast-check";
import { expect, test } from "vitest";
import { immutableBytes, jsonBytes, messageBytes } from "@/lib/kernel/json";

const bytesOf = (value: unknown) => Buffer.byteLength(JSON.stringify(value));

test("the computed size of any value equals that of its JSON", () => {
  const text = fc.string({
    unit: fc.oneof(fc.constantFrom("a", '"', "\\", "\n", "\u0001", "é", "€", "😀", "\ud800", "\udc00")),
  });
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 4 },
      text,
      fc.double(),
      fc.integer(),
      fc.maxSafeNat(),
      fc.boolean(),
      fc.constant(null),
      tie("list"),
      tie("record"),
    ),
    list: fc.array(tie("value"), { maxLength: 4 }),
    record: fc.dictionary(text, fc.option(tie("value"), { nil: undefined }), { maxKeys: 4 }),
  }));
  fc.assert(
    fc.property(value, (each) => {
      // Twice, to exercise the cache.
      for (const measure of [jsonBytes, messageBytes, immutableBytes, messageBytes, immutableBytes])
        expect(measure(each)).toBe(bytesOf(each));
    }),
    { numRuns: 1000 },
  );
});

test("the fast path for long ASCII strings accounts for the last character", () => {
  for (let unit = 0; unit < 0x100; unit += 1) {
    const text = `${"plain ".repeat(9)}${String.fromCharCode(unit)}`;
    expect(jsonBytes(text)).toBe(bytesOf(text));
  }
});
