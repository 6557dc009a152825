import fc from "fast-check";
import { expect, test } from "vitest";
import { decodeBase64, encodeBase64 } from "@/lib/kernel/base64";

test("base64 round-trips any bytes and matches Buffer", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      const text = encodeBase64(bytes);
      expect(text).toBe(Buffer.from(bytes).toString("base64"));
      expect(decodeBase64(text)).toEqual(bytes);
    }),
  );
});

test("invalid base64 is rejected", () => {
  for (const text of ["abc", "ab=c", "ab!d", "a"]) expect(decodeBase64(text)).toBeNull();
});
