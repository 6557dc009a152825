import { expect, test } from "vitest";
import { search as searchEntries } from "@/app/(teach)/_shared/lesson-plan/search";
import { catalogueGroups } from "@/app/(teach)/lessons/_components/entries";
import { bundledLessons } from "@/lib/teaching/lesson/bundled/all";

const entries = catalogueGroups.flatMap((group) => group.entries);
const search = (query: string) => searchEntries(entries, query).map(({ id }) => id);

test("an empty search lists every lesson once", () => {
  expect(search(" ").toSorted()).toEqual(bundledLessons.map(({ id }) => id).toSorted());
});

test.each([
  ["Raft", "consensus"],
  ["quor", "quorums"],
  ["SPLIT-BRAIN", "split-brain"],
  ["splitbrain", "split-brain"],
  ["fail-over", "hands-on"],
  ["CRDTs", "hands-on"],
  ["electing", "consensus"],
  ["vector clocks", "clocks"],
  ["cassandra", "quorums"],
  ["RPO", "active-passive-or-active-active"],
  ["master-slave", "active-passive-or-active-active"],
  ["multi master", "active-passive-or-active-active"],
])("“%s” narrows the list and finds %s", (query, id) => {
  expect(search(query)).toContain(id);
  expect(search(query).length).toBeLessThan(entries.length);
});

test.each([
  ["active-active", /active-active/i],
  ["split brain", /^Split brain/],
  ["quorums", /^Quorums/],
  ["raft", /Raft/],
])("the best match for “%s” has it in its title", (query, title) => {
  expect(searchEntries(entries, query)[0]?.title).toMatch(title);
});

test("every word must match, from its beginning", () => {
  expect(search("raft photosynthesis")).toEqual([]);
  expect(search("uorum")).toEqual([]);
});
