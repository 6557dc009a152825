import { expect, test } from "vitest";
import { catalogueGroups } from "@/app/lessons/_components/entries";
import { matchesQuery } from "@/app/lessons/_components/search";
import { bundledLessons } from "@/lib/lesson/bundled/all";

const entries = catalogueGroups.flatMap((group) => group.entries);
const search = (query: string) =>
  entries.filter(({ keywords }) => matchesQuery(keywords, query)).map(({ id }) => id);

test("an empty search lists every lesson once", () => {
  expect(search(" ").toSorted()).toEqual(bundledLessons.map(({ id }) => id).toSorted());
});

test.each([
  ["Raft", "consensus"],
  ["quor", "quorums"],
  ["SPLIT-BRAIN", "split-brain"],
  ["vector clocks", "clocks"],
  ["cassandra", "quorums"],
  ["RPO", "active-passive-or-active-active"],
  ["master-slave", "active-passive-or-active-active"],
  ["multi master", "active-passive-or-active-active"],
])("“%s” narrows the list and finds %s", (query, id) => {
  expect(search(query)).toContain(id);
  expect(search(query).length).toBeLessThan(entries.length);
});

test("every word must match, from its beginning", () => {
  expect(search("raft photosynthesis")).toEqual([]);
  expect(search("uorum")).toEqual([]);
});
