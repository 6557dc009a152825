import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { SeatId } from "@/lib/protocol/ids";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { Measures } from "@/lib/protocol/lab/measures";
import { recordVote } from "@/lib/teaching/lesson/polls";
import { lessonOf } from "@/lib/teaching/lesson/read";
import { lessonSnapshot } from "@/lib/teaching/lesson/snapshot";
import { type Deviation, lobby } from "@/lib/teaching/lesson/state";
import { teacherSnapshot } from "@/lib/teaching/lesson/teacher-snapshot";
import { verdictOf } from "@/lib/teaching/lesson/verdict";
import { aResult } from "@/tests/pictures/lab-builders";
import { polledAct, polledLesson } from "./polled-lesson";
import { createClass, here, read, result, tallies } from "./two-acts";

const lesson = read(polledLesson);
const now = { atMs: 1000, here };

function atChoice(of = lesson) {
  const room = createClass(of);
  const run = () => must(room.state().run, "a run");
  room.press("next");
  return {
    ...room,
    run,
    shown: () => lessonSnapshot(of, room.state(), { progress: null }),
    teacher: () => teacherSnapshot(of, room.state()),
    vote(type: "answer" | "pick", ...indexes: number[]) {
      for (const [n, index] of indexes.entries())
        room.send({ type, seat: "abcdef".charAt(n).repeat(8) as SeatId, index });
    },
    play(passed: boolean) {
      room.press("next");
      for (const atMs of [2000, 30_000, 60_000]) room.tick(atMs);
      room.send({
        type: "measured",
        tallies,
        round: run().round,
        result: aResult({ ...result, verdict: { truth: 1, requirements: [{ value: 0, passed }] } }),
      });
    },
  };
}

test("[L50] a bare next takes four steps, and closes the choice with its prediction", () => {
  const room = atChoice();
  expect(room.shown().slide).toBeUndefined();
  room.vote("pick", 2, 1, 2);
  room.vote("answer", 1);
  room.press("next");
  expect(room.run()).toMatchObject({
    step: "break",
    option: 2,
    pod: "pod-2",
    formation: { cluster: { mode: "active-active" } },
  });
  expect(room.teacher().counts).toEqual([0, 1, 0]);
  for (const step of ["see", "explain", null]) {
    room.press("next");
    expect(room.step()).toBe(step);
  }
});

test("[L51] the teacher breaks a tie, and regrouping keeps the option", () => {
  const room = atChoice(read({ ...polledLesson, acts: [{ ...polledAct, predict: null }] }));
  expect(room.teacher().picks?.tied, "no picks are no tie").toEqual([]);
  room.vote("pick", 2, 1, 3);
  expect(room.teacher().picks).toEqual({ counts: [0, 1, 1], winner: 1, tied: [1, 2] });
  expect(room.send({ type: "closeChoice", ...now, option: 3 })).toBe("This act has no option 3.");
  room.send({ type: "closeChoice", ...now, option: 2 });
  room.send({ type: "regroup", ...now, here: here.slice(1) });
  expect(room.run()).toMatchObject({
    step: "break",
    round: 3,
    option: 2,
    formation: { cluster: { merge: "crdt" } },
  });
});

test("[L52] with no votes each option runs in turn, and Next moves on once all have failed", () => {
  const room = atChoice();
  room.vote("pick", 1);
  for (const next of ["Choose again", "Choose again", "Show the takeaway"]) {
    room.vote("answer", 0);
    room.play(false);
    expect(room.teacher().next).toBe(next);
    room.press("back");
    expect(room.teacher()).toMatchObject({ counts: [0, 0, 0], picks: { counts: [0, 0, 0] } });
  }
  expect(room.shown().acts[0]?.attempts).toMatchObject([
    { option: 1, passed: false, votes: [0, 1, 0] },
    { option: 0 },
    { option: 2 },
  ]);
  room.press("back");
  expect(room.shown().act).toMatchObject({ isReview: true, option: 2 });
  expect(room.shown().acts[0]?.expected).toEqual([1, 0, 0]);
});

test("[L52] overruling or reopening a choice drops its predictions, and keeps its picks", () => {
  const room = atChoice();
  room.vote("pick", 1);
  room.send({ type: "closeChoice", ...now });
  room.vote("answer", 0);
  room.send({ type: "closeChoice", ...now, option: 2 });
  expect(room.teacher().counts).toEqual([0, 0, 0]);
  room.vote("answer", 0);
  room.press("back");
  expect(room.teacher()).toMatchObject({ counts: [0, 0, 0], picks: { counts: [0, 1, 0] } });
  room.send({ type: "act", ...now, id: "pick", step: "break" });
  expect(room.run().option).toBe(1);
});

const verdicts: [passes: boolean | undefined, Partial<Measures>, Deviation[], boolean, (boolean | null)[]][] =
  [
    [undefined, { lostShare: 0, downMs: 15_000 }, [], false, [true, true]],
    [undefined, { lostShare: 0, downMs: 3000 }, [], true, [true, null]],
    [true, { lostShare: 0, downMs: 15_000 }, [], false, [true, true]],
    [true, { lostShare: 0.1, downMs: 15_000 }, [], false, [null, null]],
    [false, { lostShare: 0, downMs: 15_000 }, [], false, [null, null]],
    [false, { lostShare: 0, downMs: 15_000 }, ["hurried"], false, [null, null]],
    [false, { lostShare: 0.1, downMs: null }, ["hurried"], false, [false, null]],
    [false, { lostShare: 0, downMs: 15_001 }, [], true, [true, false]],
  ];

test.each(verdicts)(
  "[L53] an option with passes: %s measures %o (%o, still down: %s)",
  (passes, measures, deviations, isStillDown, passed) => {
    const act = must(lesson.acts[0], "the act");
    const choice = must(act.choice, "its choice");
    const options = choice.options.map((option) => ({ ...option, passes }));
    const room = atChoice();
    room.play(false);
    const { requirements } = verdictOf(
      { ...act, choice: { ...choice, options } },
      { ...room.run(), deviations },
      {
        cluster: room.run().formation.cluster,
        result: aResult({ outage: { isStillDown } }),
        measures: measures as Measures,
        hasMerged: false,
        hadAccident: false,
      },
    );
    expect(requirements?.map((each) => each.passed)).toEqual(passed);
  },
);

test("[L54] a divided class votes twice, and sees both votes only with the result", () => {
  const room = atChoice();
  room.send({ type: "closeChoice", ...now });
  room.vote("answer", 0, 0, 0, 1);
  expect(room.teacher().discussion).toBe("possible");
  room.vote("answer", 0, 0, 1, 1);
  expect(room.teacher().discussion).toBe("suggested");
  room.send({ type: "discuss" });
  room.vote("answer", 1);
  room.send({ type: "discuss" });
  expect(room.shown()).toMatchObject({
    act: { answered: 1, poll: { kind: "revote" } },
    acts: [{ expected: null }],
  });
  expect(room.shown().acts[0]?.firstVote).toBeUndefined();
  room.play(true);
  expect(room.shown().acts[0]).toMatchObject({ firstVote: [2, 2, 0], expected: [1, 3, 0] });
  expect(room.send({ type: "discuss" })).toBe("There is no open prediction to discuss.");
});

test("a check, even in a review, hides its answer until the votes are final", () => {
  const room = atChoice();
  expect(room.send({ type: "slide", show: "check" })).toMatch(/after an act's result/);
  room.play(true);
  room.press("next");
  room.press("back");
  room.send({ type: "slide", show: "check" });
  room.vote("answer", 0, 1, 1);
  expect(JSON.stringify(room.shown())).not.toMatch(/"right"|A majority/);
  room.send({ type: "slide", show: "answer" });
  room.send({ type: "slide", show: "check" });
  room.vote("answer", 1);
  const check = must(room.shown().act?.check, "the check");
  expect(check.solution).toMatchObject({ right: 1, counts: [1, 2] });
  expect(displayedAnswers(check)[0]).toEqual({ index: 1, letter: "A", text: "2" });
});

test("the lobby knows that Raft will need a third city", () => {
  expect([2, 3].map((cities) => teacherSnapshot(lesson, lobby, { cities }).upcomingShortfall)).toEqual([
    { index: 0, cities: 3, bots: 1 },
    undefined,
  ]);
});

test.each([
  ["check.order", { check: { ...polledAct.check, order: [1, 1] } }],
  ["check.right", { check: { ...polledAct.check, right: 2 } }],
  ["check.why", { check: { ...polledAct.check, why: ["One."] } }],
  ["predict.order", { predict: { ...polledAct.predict, order: [0, 1] } }],
  [
    "choice.requirements[0].atMost",
    { choice: { ...polledAct.choice, requirements: [{ text: "Fast", metric: "downMs" }] } },
  ],
])("a lesson with a bad %s is refused", (path, change) => {
  expect(lessonOf({ ...polledLesson, acts: [{ ...polledAct, ...change }] })).toMatchObject({
    error: { path: `$.acts[0].${path}` },
  });
});

test("the teacher has a line for an unsolved choice, an unexplained answer and the table before the recap", () => {
  const room = atChoice(
    read({ ...polledLesson, acts: [{ ...polledAct, check: { ...polledAct.check, why: ["", ""] } }] }),
  );
  room.play(false);
  room.send({ type: "takeaway", show: true });
  expect(room.teacher().say).toBe(lesson.acts[0]?.say.explain);
  room.send({ type: "slide", show: "check" });
  room.send({ type: "slide", show: "answer" });
  expect(room.teacher().say).toBe("Who can explain why this answer is right?");
  room.press("next");
  expect(room.teacher().say).toMatch(/^Here is what we measured/);
});

test.each([
  ["pick", polledAct.choice.options.length],
  ["answer", must(polledAct.predict, "a question").answers.length],
] as const)("%s accepts the last of %i answers, and none beyond it", (type, count) => {
  const state = atChoice().state();
  const vote = (index: number) => recordVote(lesson, state, { type, seat: "aaaaaaaa" as SeatId, index });
  expect(vote(count - 1).ok).toBe(true);
  expect(vote(count)).toEqual({ ok: false, error: "The question has no such answer." });
});
