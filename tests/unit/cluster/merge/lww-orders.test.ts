import fc from "fast-check";
import { expect, test } from "vitest";
import { compareLww } from "../../../../lib/cluster/merge/rules/lww";
import { type LwwOrder, lwwOrderNames } from "../../../../lib/protocol/cluster";
import type { WriteOperation } from "../../../../lib/protocol/operation";
import { exchange, type TestSite, testSite } from "./pod";

const put = (value: string): WriteOperation => ({ f: "put", key: "x", value });
const deleteOp: WriteOperation = { f: "delete", key: "x" };
const pair = (order: LwwOrder, unit: "key" | "field" = "key") =>
  [testSite("lima", 0, 1, { order, unit }), testSite("pune", 1, 1, { order, unit })] as const;
/** Syncs the sites, checks that they agree and returns the value. */
function convergedValue(...sites: readonly TestSite[]): unknown {
  exchange(...sites);
  const values = sites.map(({ store }) => store.values("lww").x ?? null);
  expect(new Set(values.map((value) => JSON.stringify(value))).size).toBe(1);
  return values[0];
}

test("[M60] cassandra: timestamp ties go to a delete, then to the greater value", () => {
  const [lima, pune] = pair("cassandra");
  lima.write(put("b"), 5);
  pune.write(put("a"), 5);
  expect(convergedValue(lima, pune)).toBe("b");
  lima.write(deleteOp, 6);
  pune.write(put("c"), 6);
  expect(convergedValue(lima, pune)).toBeNull();
});

test("[M60] redis: timestamp ties go to the smaller instance id", () => {
  const [lima, pune] = pair("redis");
  lima.write(put("a"), 5);
  pune.write(put("b"), 5);
  expect(convergedValue(lima, pune)).toBe("a");
});

test("[M60] couchbase: the update count outranks the timestamp, and the receipt says so", () => {
  const [lima, pune] = pair("couchbase");
  lima.write(put("one"), 1);
  lima.write(put("two"), 2);
  pune.write(put("later"), 9000);
  expect(convergedValue(lima, pune)).toBe("two");
  const why = lima.store.receipts().find(({ merge, op }) => merge === "lww" && op === "pune-1:1")?.why;
  expect(why).toContain("has the higher update count, which outranks the timestamp");
  // A write beats what it has seen, even with a slow clock.
  pune.write(put("read and replaced"), 3);
  expect(convergedValue(lima, pune)).toBe("read and replaced");
});

test("[M60] active-directory: version, then whole seconds, then the originating server", () => {
  const [lima, pune] = pair("active-directory");
  lima.write(put("a"), 1900);
  pune.write(put("b"), 1100);
  expect(convergedValue(lima, pune)).toBe("b");
  lima.write(put("c"), 5000);
  pune.write(put("d"), 4999);
  expect(convergedValue(lima, pune)).toBe("c");
});

test("[M60] active-directory: a delete beats all concurrent updates, and a later put recreates the object", () => {
  const [lima, pune] = pair("active-directory");
  pune.hear(lima.write(put("old"), 1000));
  lima.write(deleteOp, 2000);
  for (const value of ["once", "twice", "a third time"]) pune.write(put(value), 90_000);
  expect(convergedValue(lima, pune)).toBeNull();
  const why = pune.store.receipts().find(({ merge, op }) => merge === "lww" && op === "pune-1:3")?.why;
  expect(why).toContain("is a delete, which takes priority");
  lima.write(put("made anew"), 3000);
  expect(convergedValue(lima, pune)).toBe("made anew");
});

test("[M60] cosmos: a delete beats any concurrent write, and a put that has seen it recreates the item", () => {
  const [lima, pune] = pair("cosmos");
  pune.hear(lima.write(put("old"), 1000));
  lima.write(deleteOp, 2000);
  pune.write(put("much later"), 90_000);
  expect(convergedValue(lima, pune)).toBeNull();
  lima.write(put("reborn"), 3000);
  expect(convergedValue(lima, pune)).toBe("reborn");
});

test("[M60] cosmos: a write beats what its region had seen, in the same second and under a slower clock", () => {
  const [lima, pune] = pair("cosmos");
  pune.hear(lima.write(put("first"), 5100));
  lima.hear(pune.write(put("second"), 5050));
  pune.hear(lima.write(put("third"), 2000));
  expect(convergedValue(lima, pune)).toBe("third");
  expect(lima.store.receipts().filter(({ merge }) => merge === "lww")).toEqual([]);
  lima.write(put("concurrent"), 7000);
  pune.write(put("later"), 7001);
  expect(convergedValue(lima, pune)).toBe("later");
});

test("[M60] pgactive: a delete beats concurrent writes, and otherwise timestamps decide regardless of causality", () => {
  const [lima, pune] = pair("pgactive");
  pune.hear(lima.write(put("first"), 5000));
  lima.hear(pune.write(put("knows the first"), 4000));
  expect(convergedValue(lima, pune)).toBe("first");
  lima.write(deleteOp, 6000);
  pune.write(put("much later"), 90_000);
  expect(convergedValue(lima, pune)).toBeNull();
  lima.write(put("inserted anew"), 7000);
  expect(convergedValue(lima, pune)).toBe("inserted anew");
});

test("[M63] per-field timestamps: only writes to the same field conflict, and a delete removes older fields", () => {
  const patch = (field: string, value: number): WriteOperation => ({ f: "patch", key: "x", field, value });
  const [lima, pune] = pair("active-directory", "field");
  lima.write(patch("mail", 1), 1000);
  pune.write(patch("phone", 2), 1000);
  expect(convergedValue(lima, pune)).toEqual({ mail: 1, phone: 2 });
  const [a, b] = pair("time", "field");
  a.write(patch("mail", 1), 1000);
  b.write(patch("mail", 2), 2000);
  b.write(patch("phone", 3), 5000);
  a.write(deleteOp, 3000);
  expect(convergedValue(a, b)).toEqual({ phone: 3 });
  const lost = a.store.receipts().find(({ merge, op }) => merge === "lww" && op === "lima-1:1");
  expect(lost).toMatchObject({ outcome: "overwritten", unseen: true });
  // With per-key timestamps, the later write discards the other field.
  const [c, d] = pair("time");
  c.write(patch("mail", 1), 1000);
  d.write(patch("phone", 2), 2000);
  expect(convergedValue(c, d)).toEqual({ phone: 2 });
});

test("[M60] every vendor's order is antisymmetric and transitive", () => {
  const side = fc.record({
    value: fc.constantFrom(
      null,
      { type: "register", value: 1 } as const,
      { type: "register", value: 2 } as const,
    ),
    write: fc.record({
      opId: fc.constant("c:1" as never),
      stream: fc.constantFrom("lima", "pune"),
      seq: fc.integer({ min: 1, max: 3 }),
      site: fc.constantFrom("lima", "pune"),
      wallMs: fc.constantFrom(0, 900, 1000, 1001),
      hlc: fc.record({ l: fc.constantFrom(0, 900), c: fc.constantFrom(0, 1) }),
      shadow: fc.constant({}),
      edits: fc.integer({ min: 0, max: 2 }),
    }),
  });
  fc.assert(
    fc.property(fc.constantFrom(...lwwOrderNames), side, side, side, (order, a, b, c) => {
      const compare = compareLww(order);
      expect(Math.sign(compare(a, b))).toBe(-Math.sign(compare(b, a)) || 0);
      if (compare(a, b) > 0 && compare(b, c) > 0) expect(compare(a, c)).toBeGreaterThan(0);
    }),
    { numRuns: 2000 },
  );
});
