import { expect, test } from "vitest";
import { cities } from "../../../../lib/cluster/presets/cities";
import { must } from "../../../../lib/kernel/assert";
import type { SeatId } from "../../../../lib/protocol/ids";
import { exercises } from "../../../../lib/teaching/exercise/exercises";
import { lessonNamed } from "../../../../lib/teaching/lesson/bundled/all";
import { conduct } from "../../../../lib/teaching/lesson/conductor";
import type { LessonEvent } from "../../../../lib/teaching/lesson/events";
import { lessonOf } from "../../../../lib/teaching/lesson/read";
import { lobby } from "../../../../lib/teaching/lesson/state";
import { submissionsIn } from "../../../../lib/teaching/lesson/submissions";
import { teacherSnapshot } from "../../../../lib/teaching/lesson/teacher-snapshot";
import { foldLesson } from "./fold-lesson";

const lesson = must(lessonNamed("write-your-own-merge"), "a bundled lesson");
const here = cities.slice(0, 4).map(({ id, lat, lon }) => ({ site: id, lat, lon, isBot: false }));
const writing = "write-your-own-merge";
const begin = (id: string): LessonEvent => ({ type: "act", atMs: 0, here, id, step: "predict" });
const tried = (seat: string, code: string, wrong: number, made: number): LessonEvent => ({
  type: "tried",
  seat: seat as SeatId,
  act: writing,
  tried: { code, wrong, made },
});

function after(...events: readonly LessonEvent[]) {
  const state = foldLesson(lesson, events);
  const rules = state.run?.formation.cluster.app.rules ?? [];
  return { state, runs: rules[0]?.code, functions: teacherSnapshot(lesson, state).functions };
}

const attempts = [
  tried("anna12345678", "return b;", 198, 1),
  tried("bert12345678", "return   all;", 0, 2),
  tried("cleo12345678", "return all;", 0, 2),
];

test("groups equivalent functions and runs the most common unless the teacher chooses another", () => {
  const { functions } = after(begin(writing), ...attempts);
  expect(functions).toEqual([
    { code: "return all;", wrong: 0, cities: 2, isChosen: true },
    { code: "return b;", wrong: 198, cities: 1, isChosen: false },
  ]);
  const live = begin("your-merge-runs");
  expect(after(begin(writing), ...attempts, live).runs).toBe("return all;");
  const choose: LessonEvent = { type: "choose", atMs: 9000, here, code: "return b;" };
  const chosen = after(begin(writing), ...attempts, choose, live);
  expect(chosen.runs).toBe("return b;");
  // Choosing during the act restarts it with the new function.
  const again = after(begin(writing), ...attempts, live, choose);
  expect(again.runs).toBe("return b;");
  expect(again.state.rounds).toBe(3);
});

test("a student's function runs only in its designated act, with the model answer as fallback", () => {
  expect(after(begin(writing), ...attempts, begin("one-cart-two-halves")).runs).toBeUndefined();
  const right = exercises.find(({ id }) => id === "cart")?.answers[0]?.code;
  expect(after(begin("your-merge-runs")).runs).toBe(right);
  expect(conduct(lesson, lobby, { type: "choose", atMs: 0, here, code: "x" }).ok).toBe(false);
});

test("a failing attempt never replaces a passing one, and only the current act accepts attempts", () => {
  const worse = tried("bert12345678", "return a;", 150, 3);
  const { state } = after(
    begin(writing),
    ...attempts,
    worse,
    begin("your-merge-runs"),
    tried("dora12345678", "x", 0, 4),
  );
  expect(submissionsIn(lesson, state)).toMatchObject([
    { ask: "Why are the eggs back?", tried: 3, solved: 2, functions: [{ cities: 2, isChosen: false }, {}] },
  ]);
});

test("Next skips the break step in a merge exercise", () => {
  const { state } = after(begin(writing), { type: "next", atMs: 60_000, here });
  expect(state.run?.step).toBe("explain");
});

test("validates the exercise id and the act that runs its functions", () => {
  const [shop, write, live] = lesson.acts;
  const problemOf = (acts: readonly object[]) => {
    const read = lessonOf({ name: "One of my own", minutes: 20, acts });
    return read.ok ? null : read.error.path;
  };
  expect(problemOf([write, live] as object[])).toBeNull();
  expect(problemOf([live, write] as object[])).toBe("$.acts[0].runs");
  expect(problemOf([{ ...write, task: { do: "merge", exercise: "soup" } }])).toBe("$.acts[0].task.exercise");
  expect(problemOf([write, { ...live, task: { do: "book" } }] as object[])).toBe("$.acts[1].task.do");
  expect(problemOf([write, { ...shop, runs: writing }] as object[])).toBe("$.acts[1].cluster.merge");
});
