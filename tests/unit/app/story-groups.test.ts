import { expect, test } from "vitest";
import { groups, groupsWith } from "@/app/_news/groups";
import { stories } from "@/lib/scenario/bundled/all";

test("every bundled scenario is listed", () => {
  const shown = groups.flatMap(({ rows }) => rows.flatMap(({ fault, cures }) => [fault, ...cures]));
  expect([...new Set(shown.map(({ id }) => id))].sort()).toEqual(stories.map(({ id }) => id).sort());
});

test("search finds a fault by the words of its fix, in any order, and nothing for unknown words", () => {
  const [found, ...others] = groupsWith("replica synchronous write", groups);
  expect(others).toEqual([]);
  expect(found?.rows.map(({ fault }) => fault.id)).toContain("a1-acknowledged-write-lost");
  expect(groupsWith("  ", groups)).toEqual(groups);
  expect(groupsWith("zebra", groups)).toEqual([]);
});
