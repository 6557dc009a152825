import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { draftKey, hasUnsavedProgress, writeItem } from "@/app/_shared/drafts/storage";
import { newDraftRef, saveDraft } from "@/app/_shared/drafts/store";
import { saveFinishedAct } from "@/app/(learn)/_shared/drafts/finished-acts";
import { mergeDrafts, saveSolved } from "@/app/(learn)/_shared/drafts/merge-work";
import {
  currentProgress,
  deleteProgress,
  importProgress,
  recordChallenge,
  recordDesign,
  recordName,
} from "@/app/(learn)/_shared/progress/store";
import { must } from "@/lib/kernel/assert";
import { course } from "@/lib/teaching/challenge/homework/course";
import { submissionWith } from "../../../../support/submissions";
import { memoryStorage } from "../../shared/drafts/memory-storage";

beforeEach(() => {
  vi.stubGlobal("localStorage", memoryStorage());
  deleteProgress();
});
afterEach(() => void vi.unstubAllGlobals());

const stored = currentProgress;

test("a write keeps what another tab has stored since", () => {
  expect(stored().challenges).toEqual({});
  writeItem(draftKey("challenge", "oversell"), { moves: ["a"] });
  recordChallenge("oversell", { moves: ["a", "b"], fix: "bounded" });
  expect(stored().challenges).toEqual({ oversell: { moves: ["a"], fix: "bounded" } });
});

test("a solution counts as revealed only if it was seen before the claim was broken", () => {
  recordChallenge("before", { revealed: true });
  recordChallenge("before", { moves: ["a"] });
  recordChallenge("after", { moves: ["a", "b"] });
  recordChallenge("after", { revealed: true, moves: ["a"] });
  expect(stored().challenges).toEqual({
    before: { revealed: true, moves: ["a"] },
    after: { moves: ["a", "b"] },
  });
});

test("the code that passed is handed in even after further edits", () => {
  saveSolved("trip", "passing");
  saveDraft("merge", newDraftRef(), { exercise: "trip", code: "broken" });
  expect(stored().exercises.trip).toMatchObject({ solved: true, versions: ["passing", "broken"] });
});

test("finished acts are imported, shared and deleted with the rest", () => {
  saveFinishedAct("one-server");
  importProgress(submissionWith({ acts: ["missing"] }), course);
  expect(stored().acts).toEqual(["one-server", "missing"]);
  deleteProgress();
  expect(stored().acts).toBeUndefined();
});

test("importing, even twice, adds to local work and replaces none of it", () => {
  const [mine, theirs] = [
    { sites: ["lima"], cluster: {} },
    { sites: ["tokyo"], cluster: {} },
  ];
  recordName("Ada");
  recordChallenge("oversell", { moves: ["a", "b"] });
  recordDesign("payments", { draft: mine });
  saveDraft("merge", newDraftRef(), { exercise: "trip", code: "mine" });
  const imported = submissionWith({
    name: "Bo",
    challenges: {
      oversell: { moves: ["c"], revealed: true, fix: "bounded" },
      "split-brain": { revealed: true },
      unknown: {},
    },
    designs: { payments: { draft: theirs, passed: theirs } },
    exercises: { trip: { versions: ["theirs"], solved: true } },
  });
  importProgress(imported, course);
  importProgress(imported, course);
  expect(stored()).toEqual({
    name: "Ada",
    challenges: { oversell: { moves: ["a", "b"], fix: "bounded" }, "split-brain": { revealed: true } },
    designs: { payments: { draft: mine, passed: theirs } },
    exercises: { trip: { versions: ["theirs", "mine"], solved: true, remedy: false } },
  });
  expect(mergeDrafts()).toHaveLength(2);
});

function fillStorage(): void {
  Object.getPrototypeOf(localStorage).setItem = () => {
    throw new DOMException("full", "QuotaExceededError");
  };
}

test.each([
  ["blocked", () => vi.stubGlobal("localStorage", undefined)],
  ["full", fillStorage],
])("every kind of progress stays in memory when storage is %s", (_, refuse) => {
  recordName("Old");
  refuse();
  recordName("Ada");
  recordChallenge("oversell", { moves: ["a"] });
  recordDesign("payments", { draft: { sites: ["lima"], cluster: {} } });
  const draft = must(saveDraft("merge", newDraftRef(), { exercise: "trip", code: "first" }), "a draft");
  saveDraft("merge", draft, { exercise: "trip", code: "second" });
  saveSolved("trip", "passing");
  saveFinishedAct("one-server");
  expect(stored()).toEqual({
    name: "Ada",
    challenges: { oversell: { moves: ["a"] } },
    designs: { payments: { draft: { sites: ["lima"], cluster: {} } } },
    exercises: { trip: { versions: ["passing", "second"], solved: true, remedy: false } },
    acts: ["one-server"],
  });
  expect(hasUnsavedProgress()).toBe(true);
  deleteProgress();
  expect(stored()).toEqual({ name: "", challenges: {}, designs: {}, exercises: {} });
  expect(hasUnsavedProgress()).toBe(false);
});

test("a refused lesson is reported as lost, because no progress file holds it", () => {
  fillStorage();
  expect(saveDraft("lesson", newDraftRef(), {})).toBeNull();
  expect(hasUnsavedProgress()).toBe(false);
});

test("progress that was read already follows a solved exercise and a finished act", () => {
  expect(stored().exercises).toEqual({});
  saveSolved("trip", "passing");
  saveFinishedAct("one-server");
  expect(stored()).toMatchObject({ exercises: { trip: { solved: true } }, acts: ["one-server"] });
});
