import { expect, test } from "vitest";
import type { Meeting } from "../../../lib/history/writes/meetings";
import { plainMeeting } from "../../../lib/history/writes/meetings";

const cities: Readonly<Record<string, string>> = { a: "Frankfurt", b: "Honolulu" };
const told = (meeting: Meeting) => plainMeeting(meeting, (site) => cities[site] ?? site);
const made = (site: string, atMs = 0, aheadMs = 0) => ({
  ...{ op: `${site}:1`, site, f: "increment" },
  ...{ atMs, wallMs: atMs + aheadMs },
});
const pair = { atMs: 1, key: "votes", shown: made("b"), other: made("a") };
const several = { atMs: 1, key: "cart", sites: ["a", "b"], count: 2 };

test("describes vote conflicts without keys or operation names", () => {
  expect(told({ ...pair, outcome: "overwritten" })).toBe(
    "Honolulu's vote replaced Frankfurt's: they were concurrent.",
  );
  expect(told({ ...pair, outcome: "merged" })).toBe("Honolulu's vote and Frankfurt's both count.");
  expect(told({ ...pair, outcome: "hidden" })).toBe("Honolulu's vote is shown, Frankfurt's is hidden.");
});

test("says when an older write beat a newer one", () => {
  const price = { atMs: 9, key: "price", shown: made("b", 1000), other: made("a", 3000) };
  expect(told({ ...price, outcome: "overwritten" })).toBe(
    "Honolulu's older write replaced Frankfurt's newer one.",
  );
});

test("blames clock skew when it decided between near-simultaneous votes", () => {
  const vote = { atMs: 9, key: "votes", outcome: "overwritten", other: made("a", 1300, -5000) } as const;
  expect(told({ ...vote, shown: made("b", 1000) })).toBe(
    "Honolulu's vote replaced Frankfurt's: their clocks disagree.",
  );
  // The later write would also have won with correct clocks.
  expect(told({ ...vote, shown: made("b", 1400) })).toBe(
    "Honolulu's vote replaced Frankfurt's: they were concurrent.",
  );
});

test("describes other keys as writes, including siblings, resolutions and rejections", () => {
  expect(told({ ...pair, key: "page", outcome: "merged" })).toBe(
    "Honolulu's write and Frankfurt's both count.",
  );
  expect(told({ ...several, outcome: "beside" })).toBe(
    "2 versions from Frankfurt and Honolulu are kept as siblings.",
  );
  expect(told({ ...several, outcome: "ruled" })).toBe(
    "The application chooses between 2 writes from Frankfurt and Honolulu.",
  );
  expect(told({ atMs: 1, key: "cart", outcome: "settled", site: "b", count: 3 })).toBe(
    "Honolulu resolved 3 siblings into one value.",
  );
  const refused = {
    outcome: "refused",
    site: "a",
    f: "put",
    why: "a conflicting write committed first",
  } as const;
  expect(told({ atMs: 1, key: "cart", ...refused })).toBe(
    "Frankfurt's write was rejected: a conflicting write committed first.",
  );
});
