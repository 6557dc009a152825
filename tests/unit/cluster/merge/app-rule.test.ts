import { expect, test } from "vitest";
import type { Json } from "../../../../lib/kernel/json";
import type { AppRule } from "../../../../lib/protocol/cluster";
import { exchange, testSite } from "./pod";

/** Writes two values concurrently under `rules` and returns the converged value. */
function mergeConcurrent(rules: readonly AppRule[], before: Json, first: Json, second: Json): unknown {
  const [lima, pune] = [testSite("lima", 0), testSite("pune", 1)];
  for (const { store } of [lima, pune]) store.setAppRules(rules);
  pune.hear(lima.write({ f: "put", key: "cart:1", value: before }, 1));
  const read = lima.store.context("cart:1");
  lima.write({ f: "put", key: "cart:1", value: first }, 10, "app", read);
  pune.write({ f: "put", key: "cart:1", value: second }, 20, "app", read);
  exchange(lima, pune);
  expect(pune.store.digest("app")).toBe(lima.store.digest("app"));
  return lima.store.values("app")["cart:1"];
}

test("[M40] each strategy merges two concurrent values", () => {
  const by = (rule: AppRule["rule"]) => [{ key: "cart:*", rule }];
  expect(mergeConcurrent(by("latest"), 5, 7, 6)).toBe(6);
  expect(mergeConcurrent(by("first"), 5, 7, 6)).toBe(7);
  expect(mergeConcurrent(by("max"), 5, 7, 6)).toBe(7);
  expect(mergeConcurrent(by("min"), 5, 7, 6)).toBe(6);
  expect(mergeConcurrent(by("sum"), 5, 7, 6)).toBe(8);
  expect(mergeConcurrent(by("union"), ["milk"], ["milk", "tea"], ["rice", "milk"])).toEqual([
    "milk",
    "rice",
    "tea",
  ]);
});

test("[M41] records merge by field, and conflicts without a rule remain as siblings", () => {
  const rules: readonly AppRule[] = [
    { key: "cart:*", field: "count", rule: "sum" },
    { key: "cart:*", field: "items", rule: "union" },
  ];
  const was = { count: 1, items: ["milk"], note: "-" };
  const mine = { count: 2, items: ["milk", "tea"], note: "-" };
  expect(mergeConcurrent(rules, was, mine, { count: 4, items: ["milk", "rice"], note: "-" })).toEqual({
    count: 5,
    items: ["milk", "rice", "tea"],
    note: "-",
  });
  const other = { ...mine, note: "quick" };
  expect(mergeConcurrent(rules, was, { ...mine, note: "slow" }, other)).toMatchObject({ siblings: [{}, {}] });
  expect(mergeConcurrent([{ key: "other", rule: "max" }], 1, 2, 3)).toEqual({ siblings: [2, 3] });
});

test("[M40] changing the rules immediately changes the merged value", () => {
  const [lima, pune] = [testSite("lima", 0), testSite("pune", 1)];
  lima.write({ f: "put", key: "x", value: 1 }, 1);
  pune.write({ f: "put", key: "x", value: 2 }, 2);
  exchange(lima, pune);
  expect(lima.store.values("app")).toEqual({ x: { siblings: [1, 2] } });
  lima.store.setAppRules([{ key: "x", rule: "max" }]);
  expect(lima.store.values("app")).toEqual({ x: 2 });
  lima.write({ f: "increment", key: "y", by: 2 }, 3, "app");
  pune.write({ f: "increment", key: "y", by: 3 }, 3, "app");
  lima.store.setAppRules([{ key: "y", rule: "max" }]);
  exchange(lima, pune);
  expect(lima.store.values("app").y).toBe(3);
  lima.write({ f: "increment", key: "y", by: 1 }, 4, "app");
  expect(lima.store.values("app").y).toBe(4);
});

test("[M9] the receipt names the deciding rule, or says that the values were equal", () => {
  const [lima, pune] = [testSite("lima", 0), testSite("pune", 1)];
  for (const { store } of [lima, pune]) store.setAppRules([{ key: "stock*", rule: "min" }]);
  for (const key of ["stock:1", "note"]) {
    lima.write({ f: "put", key, value: 5 }, 1);
    pune.write({ f: "put", key, value: key === "note" ? 5 : 3 }, 2);
  }
  exchange(lima, pune);
  const byRule = (of: string) =>
    lima.store.receipts().find(({ merge, key }) => merge === "app" && key === of);
  expect(byRule("stock:1")).toMatchObject({
    outcome: "merged",
    why: expect.stringContaining('min for "stock*"'),
  });
  expect(byRule("note")).toMatchObject({ outcome: "merged", why: "Both wrote the same value." });
});

test.each([
  ["union", "add", "remove"],
  ["max", "increment", "increment"],
] as const)("[M25] %s: a write based on a merged value replaces all its siblings", (rule, first, later) => {
  const pod = [testSite("lima", 0), testSite("pune", 1), testSite("oslo", 2)] as const;
  const [lima, pune, oslo] = pod;
  for (const { store } of pod) store.setAppRules([{ key: "it", rule }]);
  const op = (f: typeof first | typeof later, n: number) =>
    f === "increment" ? ({ f, key: "it", by: n } as const) : ({ f, key: "it", value: n } as const);
  lima.write(op(first, 1), 10, "app");
  pune.write(op(first, 2), 10, "app");
  exchange(...pod);
  // The remaining writes are sequential. The `siblings` rule would reject them.
  const change = rule === "max" ? -4 : 1;
  pune.write(op(later, change), 20, "app");
  exchange(...pod);
  oslo.write(op(later, rule === "max" ? -4 : 2), 30, "app");
  exchange(...pod);
  for (const { store } of pod) expect(store.values("app").it ?? null).toBe(rule === "max" ? -6 : null);
});
