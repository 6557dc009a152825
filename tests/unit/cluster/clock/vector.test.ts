import fc from "fast-check";
import { expect, test } from "vitest";
import { covers, mergeVectors, tickVector } from "@/lib/cluster/clock/vector";
import { siteFrameSchema } from "@/lib/protocol/site/message";

const vector = fc.dictionary(fc.constantFrom("mumbai", "pune", "delhi"), fc.nat(4));

test("merging vectors gives their least upper bound", () => {
  fc.assert(
    fc.property(vector, vector, vector, (a, b, other) => {
      const merged = mergeVectors(a, b);
      expect(covers(merged, a) && covers(merged, b)).toBe(true);
      if (covers(other, a) && covers(other, b)) expect(covers(other, merged)).toBe(true);
      expect(mergeVectors(b, a)).toEqual(merged);
    }),
  );
});

test("a ticked vector strictly dominates the original", () => {
  fc.assert(
    fc.property(vector, fc.constantFrom("mumbai", "pune"), (before, site) => {
      const after = tickVector(before, site);
      expect(covers(after, before)).toBe(true);
      expect(covers(before, after)).toBe(false);
    }),
  );
});

const isStamp = (stamp: string) =>
  siteFrameSchema.shape.t.safeParse(JSON.parse(`{"hlc":{"l":0,"c":0},${stamp}}`)).success;

test("the stamp schema limits counts, site names and row length", () => {
  expect(isStamp('"vc":{"mumbai#3":0,"pune":9007199254740991},"row":[0,999999999999999]')).toBe(true);
  for (const count of ["-1", "0.5", '"1"', "null", "{}", "9007199254740992"]) {
    expect(isStamp(`"vc":{"pune":${count}}`), count).toBe(false);
    expect(isStamp(`"vc":{},"row":[${count}]`), count).toBe(false);
  }
  for (const vc of ["null", "[]", "1", '{"__proto__":1}', `{"${"x".repeat(49)}":1}`])
    expect(isStamp(`"vc":${vc}`), vc).toBe(false);
  for (const row of ["null", "{}", "[1e15]", `[${new Array(41).fill(0)}]`])
    expect(isStamp(`"vc":{},"row":${row}`), row).toBe(false);
});
