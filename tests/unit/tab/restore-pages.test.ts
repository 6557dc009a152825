import { expect, test } from "vitest";
import { tabMemory } from "@/lib/tab/disk/tab-memory";
import { takeSessionPages } from "@/lib/tab/restore/pages";

const pages = { generation: 1, merged: null, lww: { text: "Hello", wall: 1, site: "pune" } };

test.each([
  ["pod-1", pages],
  ["pod-2", null],
])("pages that a tab kept for disk pod-1 are read at most once, by %s", (disk, expected) => {
  tabMemory.save("pages:seat", JSON.stringify({ disk: "pod-1", pages }));
  expect(takeSessionPages("seat", disk)).toEqual(expected);
  expect(takeSessionPages("seat", "pod-1")).toBeNull();
});
