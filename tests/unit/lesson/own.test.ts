import { expect, test } from "vitest";
import { bundledLessons, lessonNamed } from "../../../lib/lesson/bundled/all";
import { mendedLesson, newAct } from "../../../lib/lesson/mended";
import { lessonOf, plainLesson } from "../../../lib/lesson/read";
import type { LessonInput } from "../../../lib/lesson/schema";
import { fileOf, lessonIn } from "../../../lib/tools/lesson/lesson-file";

const bytesOf = (text: string) => new TextEncoder().encode(text);
const fresh = (): LessonInput => ({
  name: "Café",
  minutes: 10,
  acts: [plainLesson({ name: "x", minutes: 1, acts: [newAct] }).acts[0] as LessonInput["acts"][number]],
});

test.each(bundledLessons.map(({ id }) => id))("%s round-trips through a lesson file", (id) => {
  const lesson = lessonNamed(id);
  if (lesson === null) throw new Error(id);
  const text = fileOf(lesson);
  expect(lessonIn(bytesOf(text))).toEqual({ ok: true, value: { lesson, problems: [] } });
  expect(text).not.toContain("oneWay: false");
});

test("an invalid lesson is repaired, and each problem's path is reported", () => {
  const draft = {
    ...fresh(),
    name: "x".repeat(101),
    colour: "blue",
    acts: [
      {
        ...fresh().acts[0],
        cluster: { preset: "oracle-7" },
        predict: { ask: "?", answers: ["a", "b"], truth: { metric: "lostShare", upTo: [0] } },
      },
      fresh().acts[0],
      "a whole act in words",
    ],
  };
  const mended = mendedLesson(draft);
  if (!mended.ok) throw new Error(mended.error);
  const { lesson, problems } = mended.value;
  expect(problems.map(({ path }) => path).sort()).toEqual([
    "$.acts[0].cluster.preset",
    "$.acts[0].predict.truth.upTo",
    "$.acts[1].id",
    "$.acts[2]",
    "$.colour",
    "$.name",
  ]);
  expect(lesson.name).toBe("x".repeat(100));
  expect(lesson.acts).toHaveLength(3);
  // The author's question is preserved. Only the missing bound is added.
  expect(lesson.acts[0]?.predict).toMatchObject({ answers: ["a", "b"], truth: { upTo: [0, 1] } });
  expect(lessonOf(lesson).ok).toBe(true);
});

test("repairing a list's length preserves the author's items", () => {
  const [act] = fresh().acts;
  const predict = { ask: "?", answers: ["Tea"], truth: { metric: "lostShare", upTo: [0] } };
  const acts = Array.from({ length: 32 }, (_, i) => ({ ...act, id: `a${i}`, ...(i === 0 && { predict }) }));
  const mended = mendedLesson({ ...fresh(), acts });
  if (!mended.ok) throw new Error(mended.error);
  expect(mended.value.problems[0]).toEqual({ path: "$.acts", expected: "expected at most 30 items" });
  expect(mended.value.lesson.acts.map(({ id }) => id)).toEqual(acts.slice(0, 30).map(({ id }) => id));
  expect(mended.value.lesson.acts[0]?.predict?.answers[0]).toBe("Tea");
});

test("rejects other files and newer versions, and accepts an unversioned lesson", () => {
  const later = mendedLesson({ ...fresh(), version: 2 });
  expect(later.ok ? "" : later.error).toBe("This lesson was made with a newer version of Faultline.");
  expect(mendedLesson({ ...fresh(), version: 1 }).ok).toBe(true);
  expect(mendedLesson(fresh()).ok).toBe(true);
  for (const text of ["", "hello", "[1, 2", '{"scenario": "x"}', "\u0000\u0001", "PK\u0003\u0004"]) {
    const opened = lessonIn(bytesOf(text));
    expect(opened.ok ? text : opened.error).toMatch(/^(This|line 1:|expected JSON: line 1:) .*[a-z]{3,}/);
  }
});
