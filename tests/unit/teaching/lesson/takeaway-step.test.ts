import { expect, test } from "vitest";
import type { SiteId } from "../../../../lib/protocol/ids";
import { conduct } from "../../../../lib/teaching/lesson/conductor";
import type { LessonEvent } from "../../../../lib/teaching/lesson/events";
import { lessonSchema } from "../../../../lib/teaching/lesson/schema";
import { lessonSnapshot } from "../../../../lib/teaching/lesson/snapshot";
import { teacherSnapshot } from "../../../../lib/teaching/lesson/teacher-snapshot";
import { foldLesson } from "./fold-lesson";

const takeaway = { term: "Failover", text: "A replica is promoted." };
const act = {
  title: "An act",
  minutes: 1,
  cluster: { preset: "single" },
  task: { do: "vote" },
  say: { predict: "Ask.", break: "Break.", see: "See.", explain: "Explain." },
};
const lesson = lessonSchema.parse({
  name: "Two acts",
  minutes: 2,
  acts: [
    { ...act, id: "first", takeaway },
    { ...act, id: "second" },
  ],
});
const here = ["mumbai", "lima"].map((site) => ({ site: site as SiteId, lat: 0, lon: 0, isBot: false }));
const next = (times: number) => Array<LessonEvent>(times).fill({ type: "next", atMs: 0, here });
const show = { type: "takeaway", show: true } as const;

function after(...events: LessonEvent[]) {
  const state = foldLesson(lesson, events);
  return {
    ...lessonSnapshot(lesson, state, { progress: null }),
    teacher: teacherSnapshot(lesson, state),
  };
}

test("the takeaway is withheld until the result, then offered as the next step", () => {
  expect(after(...next(3)).acts[0]?.takeaway).toBeUndefined();
  expect(after(...next(4)).acts[0]?.takeaway).toEqual(takeaway);
  expect(after(...next(4)).teacher).toMatchObject({ isTakeawayNext: true, next: "Show the takeaway" });
});

test("the takeaway is shown and hidden within the step explain", () => {
  const shown = after(...next(4), show);
  expect(shown.act).toMatchObject({ step: "explain", showsTakeaway: true });
  expect(shown.teacher.isTakeawayNext).toBeUndefined();
  expect(after(...next(4), show, { ...show, show: false })).toEqual(after(...next(4)));
});

test("the next command takes four steps per act, whether or not the takeaway was shown", () => {
  expect(after(...next(5)).act).toMatchObject({ id: "second", step: "predict" });
  expect(after(...next(4), show, ...next(1))).toEqual(after(...next(5)));
});

test.each([
  [3, "The takeaway comes after an act's result."],
  [8, "This act has no takeaway."],
])("after %i steps the command is refused: %s", (steps, error) => {
  expect(conduct(lesson, foldLesson(lesson, next(steps)), show)).toEqual({ ok: false, error });
});
