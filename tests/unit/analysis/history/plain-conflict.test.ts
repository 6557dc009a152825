import { expect, test } from "vitest";
import type { WriteConflict } from "../../../../lib/analysis/history/writes/conflicts";
import { describeConflict } from "../../../../lib/analysis/snapshot/conflict-text";

const cities: Readonly<Record<string, string>> = { a: "Frankfurt", b: "Honolulu" };
const textOf = (conflict: WriteConflict) => describeConflict(conflict, (site) => cities[site] ?? site).plain;
const writeAt = (site: string, atMs = 0, aheadMs = 0) => ({
  op: `${site}:1`,
  site,
  f: "increment",
  atMs,
  wallMs: atMs + aheadMs,
});
const pair = { atMs: 1, key: "votes", shown: writeAt("b"), other: writeAt("a") };
const several = { atMs: 1, key: "cart", sites: ["a", "b"], count: 2 };

test("describes vote conflicts without keys or operation names", () => {
  expect(textOf({ ...pair, outcome: "overwritten" })).toBe(
    "Honolulu's vote replaced Frankfurt's: they were concurrent.",
  );
  expect(textOf({ ...pair, outcome: "merged" })).toBe("Honolulu's vote and Frankfurt's both count.");
  expect(textOf({ ...pair, outcome: "hidden" })).toBe("Honolulu's vote is shown, Frankfurt's is hidden.");
});

test("says when an older write beat a newer one", () => {
  const price = { atMs: 9, key: "price", shown: writeAt("b", 1000), other: writeAt("a", 3000) };
  expect(textOf({ ...price, outcome: "overwritten" })).toBe(
    "Honolulu's older write replaced Frankfurt's newer one.",
  );
});

test("blames clock skew when it decided between near-simultaneous votes", () => {
  const vote = { atMs: 9, key: "votes", outcome: "overwritten", other: writeAt("a", 1300, -5000) } as const;
  expect(textOf({ ...vote, shown: writeAt("b", 1000) })).toBe(
    "Honolulu's vote replaced Frankfurt's: their clocks disagree.",
  );
  // The later write would also have won with correct clocks.
  expect(textOf({ ...vote, shown: writeAt("b", 1400) })).toBe(
    "Honolulu's vote replaced Frankfurt's: they were concurrent.",
  );
});

test("describes other keys as writes, including siblings, resolutions and rejections", () => {
  expect(textOf({ ...pair, key: "page", outcome: "merged" })).toBe(
    "Honolulu's write and Frankfurt's both count.",
  );
  expect(textOf({ ...several, outcome: "beside" })).toBe(
    "2 versions from Frankfurt and Honolulu are kept as siblings.",
  );
  expect(textOf({ ...several, outcome: "ruled" })).toBe(
    "The application chooses between 2 writes from Frankfurt and Honolulu.",
  );
  expect(textOf({ atMs: 1, key: "cart", outcome: "settled", site: "b", count: 3 })).toBe(
    "Honolulu resolved 3 siblings into one value.",
  );
  const refused = {
    outcome: "refused",
    site: "a",
    f: "put",
    error: "CERTIFICATION_FAILED",
  } as const;
  expect(textOf({ atMs: 1, key: "cart", ...refused })).toBe(
    "Frankfurt's write was rejected: a conflicting write committed first.",
  );
});
