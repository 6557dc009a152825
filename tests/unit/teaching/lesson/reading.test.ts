import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { withoutDeadlines } from "@/lib/teaching/lesson/by-hand";
import { forReader } from "@/lib/teaching/lesson/reading";
import type { Act, Lesson } from "@/lib/teaching/lesson/schema";

const lecture = must(lessonNamed("lecture-1"), "a lecture");
const read = (lesson: Lesson) => forReader(lesson).acts.find(({ id }) => id === "close-the-tab");
const withActs = (change: (act: Act) => Act | Act[]) => ({ ...lecture, acts: lecture.acts.flatMap(change) });

test("a library act gets a reader's words, also from a lab without deadlines", () => {
  for (const lesson of [lecture, withoutDeadlines(lecture)])
    expect(read(lesson)).toMatchObject({ title: "A clean shutdown", intro: expect.stringMatching(/^Now/) });
});

test("an act that its teacher has changed keeps their words and faults", () => {
  const changed = read(withActs((act) => ({ ...act, premises: ["Mine."] })));
  expect(changed).toMatchObject({ premises: ["Mine."] });
  expect(changed?.intro).toBeUndefined();
});

test("an introduction goes with the act that it follows on from", () => {
  const moved = read(withActs((act) => (act.id === "a-copy-by-hand" ? [] : act)));
  expect([moved?.title, moved?.intro]).toEqual(["A clean shutdown", undefined]);
});

test("a reader gets the teacher's questions that have an answer, and no speaking note", () => {
  const stop = { title: "A stop", minutes: 1, say: "Private" };
  const question = { ask: "Why?", answers: ["A", "B"] };
  const lesson = forReader({
    ...withActs((act) => ({ ...act, say: { ...act.say, see: "Private" } })),
    stops: [
      { ...stop, id: "slides" },
      { ...stop, id: "opinion", question },
      { ...stop, id: "quiz", question: { ...question, right: 1 } },
    ],
  });
  expect(lesson.stops?.map(({ id }) => id)).toEqual(["quiz"]);
  expect(JSON.stringify(lesson)).not.toContain("Private");
});
