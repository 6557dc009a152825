import fc from "fast-check";
import { expect, test } from "vitest";
import { changesBetween, createDeltaDecoder, withChanges } from "../../../lib/kernel/changes";

/** Round-tripped through JSON, which turns -0 into 0. */
const data = fc.jsonValue({ maxDepth: 4 }).map((value) => JSON.parse(JSON.stringify(value)));

test("applying successive deltas reproduces each value", () => {
  fc.assert(
    fc.property(fc.array(data, { maxLength: 6 }), (values) => {
      const follow = createDeltaDecoder();
      let before: unknown = null;
      for (const value of values) {
        const changes = changesBetween(before, value);
        if (changes === null) expect(value).toEqual(before);
        else expect(follow(JSON.parse(JSON.stringify(changes)))).toEqual(value);
        before = value;
      }
    }),
  );
});

test("a delta contains only changed members, or the whole value if keys were removed", () => {
  const before = { sites: [{ lsn: 1, city: "Pune" }], outage: { failed: 3 } as unknown, note: "x" };
  expect(changesBetween(before, { ...before, sites: [{ lsn: 2, city: "Pune" }], outage: null })).toEqual({
    sites: { 0: { lsn: [2] } },
    outage: [null],
  });
  expect(changesBetween(before, { sites: [] })).toEqual([{ sites: [] }]);
});

test("members of an array that change in the same way are listed once", () => {
  const sitesOf = (...statuses: string[]) => statuses.map((status, index) => ({ index, status }));
  const [before, after] = [
    sitesOf("dead", "dead", "alive", "dead"),
    sitesOf("alive", "dead", "dead", "alive"),
  ];
  const changes = changesBetween(before, after);
  expect(changes).toEqual({ "0,3": { status: ["alive"] }, 2: { status: ["dead"] } });
  expect(withChanges(before, changes)).toEqual(after);
});

test("deltas that do not match the value are ignored", () => {
  const value = { a: 1, b: [2] };
  for (const wrong of ["x", null, { c: [1] }, { b: { 7: [1] } }, { a: { within: [1] } }])
    expect(withChanges(value, wrong)).toEqual(value);
});
