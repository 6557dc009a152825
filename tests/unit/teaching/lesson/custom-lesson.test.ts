import { expect, test } from "vitest";
import { bundledLessons, lessonNamed } from "../../../../lib/teaching/lesson/bundled/all";
import { lessonToYaml, readSource } from "../../../../lib/teaching/lesson/files/lesson-file";
import { newAct, repairLesson } from "../../../../lib/teaching/lesson/lesson-repair";
import { lessonOf, plainLesson } from "../../../../lib/teaching/lesson/read";
import type { LessonInput } from "../../../../lib/teaching/lesson/schema";

const newLesson = (): LessonInput => ({
  name: "Café",
  minutes: 10,
  acts: [plainLesson({ name: "x", minutes: 1, acts: [newAct] }).acts[0] as LessonInput["acts"][number]],
});

test.each(bundledLessons.map(({ id }) => id))("%s round-trips through a lesson file", (id) => {
  const lesson = lessonNamed(id);
  if (lesson === null) throw new Error(id);
  const text = lessonToYaml(lesson);
  expect(readSource(text)).toEqual({ ok: true, value: { lesson, problems: [] } });
  expect(text).not.toContain("oneWay: false");
});

test("an invalid lesson is repaired, and each problem's path is reported", () => {
  const draft = {
    ...newLesson(),
    name: "x".repeat(101),
    colour: "blue",
    acts: [
      {
        ...newLesson().acts[0],
        cluster: { preset: "oracle-7" },
        predict: { ask: "?", answers: ["a", "b"], truth: { metric: "lostShare", upTo: [0] } },
      },
      newLesson().acts[0],
      "a whole act in words",
    ],
  };
  const repaired = repairLesson(draft);
  if (!repaired.ok) throw new Error(repaired.error);
  const { lesson, problems } = repaired.value;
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
  const [act] = newLesson().acts;
  const predict = { ask: "?", answers: ["Tea"], truth: { metric: "lostShare", upTo: [0] } };
  const acts = Array.from({ length: 32 }, (_, i) => ({ ...act, id: `a${i}`, ...(i === 0 && { predict }) }));
  const repaired = repairLesson({ ...newLesson(), acts });
  if (!repaired.ok) throw new Error(repaired.error);
  expect(repaired.value.problems[0]).toEqual({ path: "$.acts", expected: "expected at most 30 items" });
  expect(repaired.value.lesson.acts.map(({ id }) => id)).toEqual(acts.slice(0, 30).map(({ id }) => id));
  expect(repaired.value.lesson.acts[0]?.predict?.answers[0]).toBe("Tea");
});

test("reports a bound that is out of order once, without calling the list too short", () => {
  const predict = { ...newAct.predict, truth: { metric: "lostShare", upTo: [0, 0.5, 0.1] } };
  expect(repairLesson({ ...newLesson(), acts: [{ ...newAct, predict }] })).toMatchObject({
    value: { problems: [{ path: "$.acts[0].predict.truth.upTo[2]" }] },
  });
});

test("rejects other files and newer versions, and accepts an unversioned lesson", () => {
  const later = repairLesson({ ...newLesson(), version: 2 });
  expect(later.ok ? "" : later.error).toBe("This lesson was made with a newer version of Faultline.");
  expect(repairLesson({ ...newLesson(), version: 1 }).ok).toBe(true);
  expect(repairLesson(newLesson()).ok).toBe(true);
  for (const text of ["", "hello", "[1, 2", '{"scenario": "x"}', "\u0000\u0001"]) {
    const opened = readSource(text);
    expect(opened.ok ? text : opened.error).toMatch(/^(This|line 1:|expected JSON: line 1:) .*[a-z]{3,}/);
  }
});
