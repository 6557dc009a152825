import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { draftKey } from "@/app/_shared/drafts/storage";
import { newDraftRef } from "@/app/_shared/drafts/store";
import { type LessonChange, lessonDraftReducer } from "@/app/(teach)/_shared/lesson-drafts/draft";
import {
  deleteStoredLesson,
  listStoredLessons,
  saveLessonDraft,
} from "@/app/(teach)/_shared/lesson-drafts/lesson-storage";
import { must } from "@/lib/kernel/assert";
import { readSource } from "@/lib/teaching/lesson/files/lesson-file";
import { newAct } from "@/lib/teaching/lesson/lesson-repair";
import { lessonYaml } from "../../../../support/lesson-yaml";
import { memoryStorage } from "./memory-storage";

beforeEach(() => void vi.stubGlobal("localStorage", memoryStorage()));
afterEach(() => void vi.unstubAllGlobals());

const named = (name: string) => ({ lesson: { name, minutes: 8, acts: [newAct] } });
const names = () =>
  listStoredLessons()
    .map(({ lesson }) => lesson.name)
    .sort();

test("no lesson is evicted", () => {
  for (let n = 0; n < 30; n += 1) saveLessonDraft(newDraftRef(), named(`Week ${n}`));
  expect(names()).toHaveLength(30);
});

test("a legacy lesson can be edited in two tabs and deleted without affecting the others", () => {
  localStorage.setItem("faultline-lessons", JSON.stringify(["a", "b"].map((id) => ({ id, ...named(id) }))));
  const opened = must(listStoredLessons()[0], "a legacy lesson");
  saveLessonDraft(opened, named("tab 1"));
  saveLessonDraft(opened, named("tab 2"));
  expect(names()).toEqual(["b", "tab 1", "tab 2"]);
  deleteStoredLesson("a");
  expect(names()).toEqual(["b", "tab 2"]);
});

test("an unreadable draft hides no other and is not deleted", () => {
  localStorage.setItem(draftKey("lesson", "x"), "{");
  saveLessonDraft(newDraftRef(), named("a"));
  expect(names()).toEqual(["a"]);
  expect(localStorage.getItem(draftKey("lesson", "x"))).toBe("{");
});

/** Applies changes to a typed file, and checks that the text still matches the lesson. */
function edit(text: string, ...changes: LessonChange[]) {
  const typed = lessonDraftReducer(
    { ...named("x"), at: 0, problems: [], undoStack: [], typing: null },
    { do: "file", text },
  );
  const draft = changes.reduce(lessonDraftReducer, typed);
  expect(readSource(draft.source ?? "")).toEqual({
    ok: true,
    value: { lesson: draft.lesson, problems: draft.problems },
  });
  return draft;
}

test("comments survive edits and move with their act", () => {
  const { source } = edit(
    lessonYaml.replace("None, Some", "True, 1.50"),
    { do: "name", name: "Raft" },
    { do: "add", act: newAct },
    { do: "move", from: 0, to: 1 },
  );
  expect(source).toContain("# For week 3\nname: Raft # rename next term");
  expect(source).toContain("# Warm-up\n  - id: one");
  expect(edit(lessonYaml, { do: "name", name: "Raft" }, { do: "undo" }).source).toBe(lessonYaml);
});

test("an invalid field stays in the text and is still reported after another edit", () => {
  const { source, problems } = edit(lessonYaml.replace("etcd-raft", "oracle"), { do: "lang", lang: "de" });
  expect(source).toContain("oracle");
  expect(problems).toHaveLength(1);
});

test.each([
  ["an alias", lessonYaml.replace("minutes: 5", "minutes: &m 5").replace("minutes: 5", "minutes: *m")],
  ["a repaired key", lessonYaml.replace("answers:", "Answers:")],
  ["a dropped step", lessonYaml.replace("- { do: crash", "- { do: explode }\n      - { do: crash")],
])("a file with %s can be edited", (_, text) => {
  expect(edit(text, { do: "act", act: newAct }).source).toContain("# Warm-up");
});

test("discarding unreadable text can be undone", () => {
  const changes: LessonChange[] = [{ do: "file", text: "a: b: c" }, { do: "discard-invalid" }];
  expect(edit(lessonYaml, ...changes).invalidSource).toBeUndefined();
  expect(edit(lessonYaml, ...changes, { do: "undo" }).invalidSource).toBe("a: b: c");
});
