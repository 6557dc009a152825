import { expect, test } from "vitest";
import {
  type Draft,
  type LessonChange,
  lessonDraftReducer,
} from "../../../../../app/(teach)/_shared/lesson-drafts/draft";
import { type Control, customiseAct } from "../../../../../app/(teach)/lesson/_components/phrase";
import { botsFor, sentencesOf } from "../../../../../app/(teach)/lesson/_components/sentences";
import { adviceFor } from "../../../../../app/(teach)/lesson/_components/trial-panel";
import { describeProblemPath } from "../../../../../app/(teach)/lesson/_components/yaml-view";
import { importableActs, lessonNamed } from "../../../../../lib/teaching/lesson/bundled/all";
import { newAct } from "../../../../../lib/teaching/lesson/lesson-repair";
import { lessonOf } from "../../../../../lib/teaching/lesson/read";
import type { Act, Lesson } from "../../../../../lib/teaching/lesson/schema";
import { tryAct } from "../../../../../lib/teaching/rehearsal/play";

const named = (id: string) => {
  const lesson = lessonNamed(id);
  if (lesson === null) throw new Error(id);
  return lesson;
};
const draftOf = (lesson: Lesson): Draft => ({ lesson, at: 0, problems: [], undoStack: [], typing: null });

/** The acts that a control can produce: every option and action, the longest text, and both ends of a range. */
function actsAfter(control: Control): readonly Act[] {
  switch (control.kind) {
    case "one":
      return control.options.flatMap(({ act }) => act ?? []);
    case "buttons":
      return control.buttons.map(({ act }) => act);
    case "text":
      return [control.change("x".repeat(control.maxLength))];
    case "number":
      return control.range.map(control.change);
    case "more":
      return control.controls.flatMap(actsAfter);
  }
}

/** Only the acts that this one is linked to can be affected by an edit, and validating the others is slow. */
function withLinkedActs(lesson: Lesson, act: Act): Lesson {
  const links = lesson.acts.flatMap(({ id, compareWith, runs }) =>
    (compareWith ?? runs) ? [id, compareWith, runs] : [],
  );
  return {
    ...lesson,
    acts: lesson.acts.filter(({ id }) => id === act.id || (links.includes(act.id) && links.includes(id))),
  };
}

const bundledActs = importableActs().flatMap(({ id: _, ...lesson }) =>
  lesson.acts.map((act) => [act.id, act, lesson] as const),
);

test.each(bundledActs)("%s: the lesson stays valid after any single edit", (_, act, whole) => {
  const linked = withLinkedActs(whole, act);
  const at = linked.acts.indexOf(act);
  const edits = sentencesOf(act, [])
    .flat()
    .flatMap((part) => (typeof part === "string" ? [] : part.controls.flatMap(actsAfter)));
  const from = whole.acts.indexOf(act);
  const changes: [Lesson, ...LessonChange[]][] = [
    ...edits.map((next): [Lesson, ...LessonChange[]] => [
      linked,
      { do: "select", at },
      { do: "act", act: next },
    ]),
    [whole, { do: "add", act }],
    [whole, { do: "move", from, to: 0 }],
  ];
  if (whole.acts.length > 1) changes.push([whole, { do: "remove", at: from }]);
  for (const [lesson, ...change] of changes) {
    const next = change.reduce(lessonDraftReducer, draftOf(lesson)).lesson;
    const read = lessonOf(next);
    expect(read.ok ? null : [change.at(-1), read.error]).toBeNull();
  }
});

test("removing an act shortens the lesson, and undo restores it", () => {
  const lesson = named("taster");
  const without = lessonDraftReducer(draftOf(lesson), { do: "remove", at: 0 });
  expect(without.lesson.acts.map(({ id }) => id)).toEqual(["offline-lww"]);
  expect(without.lesson.minutes).toBe(lesson.minutes - (lesson.acts[0]?.minutes ?? 0));
  expect(lessonDraftReducer(without, { do: "undo" }).lesson).toEqual(lesson);
});

test("error paths are described in readable form", () => {
  expect(describeProblemPath({ path: "$.acts[2].predict.answers" })).toBe("Act 3, prediction, answers");
  expect(describeProblemPath({ path: "$.minutes" })).toBe("duration");
});

test("consecutive keystrokes form one undo step", () => {
  const lesson = named("taster");
  const [act] = lesson.acts;
  if (act === undefined) throw new Error("no act");
  const type = (title: string): LessonChange => ({
    do: "act",
    act: { ...act, title },
    typing: "Name of the act",
  });
  const typed = ["T", "Te", "Tea"].map(type).reduce(lessonDraftReducer, draftOf(lesson));
  expect(typed.lesson.acts[0]?.title).toBe("Tea");
  expect(lessonDraftReducer(typed, { do: "undo" }).lesson).toEqual(lesson);
});

test("a wrong answer's explanation can be edited, and is dropped when the system changes", () => {
  const [act] = named("taster").acts;
  if (act === undefined) throw new Error("no act");
  const why = sentencesOf(act, [])
    .flat()
    .flatMap((part) => (typeof part === "string" ? [] : part.controls))
    .flatMap((control) => (control.kind === "more" ? control.controls : []))
    .find((control) => "label" in control && control.label === "Not “Yes, saved is saved”, because");
  if (why?.kind !== "text") throw new Error("nowhere to type it");
  const typed = why.change("Not copied.");
  expect(typed.predict?.whyNot?.[0]).toBe("Not copied.");
  expect(customiseAct(typed, { seeMs: 5000 }).predict).toEqual(typed.predict);
  const { whyNot: _, ...question } = typed.predict ?? {};
  expect(customiseAct(typed, { cluster: { preset: "etcd-raft" } }).predict).toEqual(question);
});

/** Simulates an act with bots, as the editor does. */
function runsOf(act: Act) {
  return Array.from({ length: 8 }, (_, seed) => {
    const tried = tryAct({ name: "Tea", minutes: 8, acts: [act] }, 0, { seed, students: botsFor(act) });
    if (!tried.ok) throw new Error(tried.error);
    return tried.value;
  });
}
const countLossyRuns = (runs: ReturnType<typeof runsOf>) =>
  runs.filter(({ measures }) => (measures.lostShare ?? 0) > 0).length;

test("a plain primary crash rarely loses writes; with the editor's suggested partition every run does", () => {
  const crashOnly = customiseAct(newAct, { break: newAct.break.filter(({ do: verb }) => verb === "crash") });
  const runs = runsOf(crashOnly);
  expect(countLossyRuns(runs)).toBeLessThan(runs.length / 2);
  const advice = adviceFor(crashOnly, countLossyRuns(runs));
  if (advice === null) throw new Error("no advice");
  const advisedRuns = runsOf(advice.act);
  expect(countLossyRuns(advisedRuns)).toBe(advisedRuns.length);
  expect(adviceFor(advice.act, advisedRuns.length)).toBeNull();

  const notes = sentencesOf(advice.act, advisedRuns)
    .flat()
    .flatMap((part) => (typeof part === "string" ? [] : part.controls))
    .flatMap((control) => (control.kind === "text" && control.note !== undefined ? [control.note] : []));
  expect(notes).toEqual(["not correct in any run", "correct in 8 of 8 runs", "not correct in any run"]);
});
