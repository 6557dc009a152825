import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { challenges } from "@/lib/teaching/challenge/bundled/all";
import { findBrief } from "@/lib/teaching/challenge/design/briefs/all";
import type { Answer } from "@/lib/teaching/challenge/homework/answer";
import { course, itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import { markAnswer } from "@/lib/teaching/challenge/homework/mark";
import {
  lectureHomework,
  preparingActs,
  suggestedItems,
} from "@/lib/teaching/challenge/homework/suggestions";
import { shownFixes } from "@/lib/teaching/challenge/wording";
import { bundledLessons } from "@/lib/teaching/lesson/bundled/all";
import { lectures } from "@/lib/teaching/lesson/bundled/lectures";
import { dataLossSolution } from "../../../support/submissions";

const dataLoss = { kind: "challenge", id: "async-data-loss" } as const;
const payments = { kind: "design", id: "payments" } as const;
const trip = { kind: "exercise", id: "trip" } as const;

test.each<[string, string, Answer]>([
  ["an attack with the wrong fix", "attackOnly", { ...dataLoss, ...dataLossSolution, fix: "stonith" }],
  ["a revealed solution", "revealed", { ...dataLoss, ...dataLossSolution, revealed: true }],
  ["a losing attack with the right fix", "unsolved", { ...dataLoss, moves: ["wait"], fix: "sync" }],
  ["an unknown move", "unsolved", { ...dataLoss, moves: ["flood"] }],
  ["a wrong “The claim is true”", "unsolved", { ...dataLoss, holds: true }],
  [
    "the starting design",
    "unsolved",
    { ...payments, design: must(findBrief("payments"), "the brief").start },
  ],
  ["an invalid design", "unsolved", { ...payments, design: { sites: [], cluster: { mode: 1 } } }],
  ["wrong code", "unsolved", { ...trip, versions: ["function merge(a, b) { return b; }"] }],
  ["an infinite loop", "unsolved", { ...trip, versions: ["function merge() { for (;;); }"] }],
  ["a remedy where there is none", "unsolved", { ...trip, versions: [], remedy: true }],
])("%s is marked %s", async (_, outcome, answer) => {
  expect(await markAnswer(answer)).toMatchObject({ outcome });
});

test("course ids are unique, and none hides the review page", () => {
  expect(new Set([...course.map(({ id }) => id), "review"]).size).toBe(course.length + 1);
});

test("suggestions name real items and acts, and cover every bundled lesson", () => {
  const named = Object.values(preparingActs).flat();
  const bundled = bundledLessons.flatMap(({ lesson }) => lesson.acts.map(({ id }) => id));
  expect(itemsWithIds(Object.keys(preparingActs))).toHaveLength(Object.keys(preparingActs).length);
  expect(named.filter((id) => !bundled.includes(id))).toEqual([]);
  const uncovered = bundledLessons.filter(({ lesson }) => !lesson.acts.some(({ id }) => named.includes(id)));
  expect(uncovered.map(({ id }) => id)).toEqual([]);
});

test("suggestions follow the acts played, or else the kind of their results", () => {
  const suggestedAfter = (id: string) => suggestedItems([{ id, shows: "merge" }]).map((item) => item.id);
  expect(suggestedAfter("same-typo")).toEqual(["oversell"]);
  // A stored lab still has this act.
  expect(suggestedAfter("one-fast-clock")).toEqual(["clock-skew"]);
  expect(suggestedAfter("my-own-act")).toEqual(["lost-update", "clock-skew"]);
});

test("each lecture has its own homework set, and no item is set twice", () => {
  const sets = lectures.map(({ lesson }) =>
    suggestedItems(lesson.acts.map(({ id }) => ({ id, shows: "failover" }))).map(({ id }) => id),
  );
  expect(sets.map((ids) => ids.toSorted())).toEqual(
    Object.values(lectureHomework).map((ids) => ids.toSorted()),
  );
  expect(new Set(sets.flat()).size).toBe(sets.flat().length);
});

test("always choosing the fix in one position solves few more challenges than chance", () => {
  const shown = challenges.map(shownFixes).filter((fixes) => fixes.length > 0);
  const solved = [0, 1, 2, -1].map((at) => shown.filter((fixes) => fixes.at(at)?.result === "stops").length);
  expect(Math.max(...solved)).toBeLessThanOrEqual(6);
});
