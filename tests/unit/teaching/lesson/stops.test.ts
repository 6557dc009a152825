import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { SeatId } from "@/lib/protocol/ids";
import { lessonSnapshotSchema } from "@/lib/protocol/lab/lesson";
import { readSource } from "@/lib/teaching/lesson/files/lesson-file";
import { repairLesson } from "@/lib/teaching/lesson/lesson-repair";
import { lessonOf } from "@/lib/teaching/lesson/read";
import { lessonSnapshot } from "@/lib/teaching/lesson/snapshot";
import { reportedQuestions } from "@/lib/teaching/lesson/stops";
import { teacherSnapshot } from "@/lib/teaching/lesson/teacher-snapshot";
import { scheduleOf } from "@/lib/teaching/lesson/timing";
import { createClass, here, read, lesson as twoActs } from "./two-acts";

const question = {
  ask: "Is a replica a backup?",
  answers: ["Yes", "No"],
  right: 1,
  why: ["It copies mistakes.", ""],
};
const stops = [
  { id: "welcome", title: "Welcome", minutes: 3, say: "A private note." },
  { id: "quiz", title: "Quiz", minutes: 2, after: "leader-dies", question },
  { id: "outlook", title: "Outlook", minutes: 4, after: "one-server" },
];
const lesson = read({ ...twoActs, stops });
const seatOf = (letter: string) => letter.repeat(8) as SeatId;

function classOf(of = lesson) {
  const room = createClass(of);
  const shown = () => lessonSnapshotSchema.parse(lessonSnapshot(of, room.state(), { progress: null }));
  return {
    ...room,
    shown,
    place: () => (shown().stop ?? shown().act)?.id ?? (shown().isOver ? "end" : "lobby"),
    teacher: () => teacherSnapshot(of, room.state()),
    goTo: (id: string) => room.send({ type: "act", id, step: "predict", atMs: 1000, here }),
    answer: (letter: string, index: number) => room.send({ type: "answer", seat: seatOf(letter), index }),
  };
}

test("stops come before, between and after the acts, forwards and backwards", () => {
  const room = classOf();
  const order = ["lobby", "welcome", "leader-dies", "quiz", "one-server", "outlook", "end"];
  for (const place of order.slice(1)) {
    room.press("skip");
    expect(room.place()).toBe(place);
  }
  for (const place of order.toReversed().slice(1)) {
    room.press("back");
    expect(room.place()).toBe(place);
  }
});

test("a stop has no cluster and no result, and only the teacher sees its note", () => {
  const room = classOf();
  expect(room.teacher().next).toBe("Stop for your slides: Welcome");
  room.press("next");
  expect(room.state()).toMatchObject({ run: null, past: [], rounds: 0 });
  expect(room.teacher()).toMatchObject({ say: "A private note.", next: "Start act 1: The leader dies" });
  expect(JSON.stringify(room.shown())).not.toContain("private");
  expect(room.answer("a", 0)).toBe("No question is open.");
});

test("a stop is shown even if the optional act before it is passed over", () => {
  const room = classOf(read({ ...lesson, acts: lesson.acts.map((act) => ({ ...act, optional: true })) }));
  room.goTo("welcome");
  room.send({ type: "next", skipOptional: true, atMs: 1000, here });
  expect(room.place()).toBe("quiz");
});

test("a question's counts and answer stay secret until they are shown, and are then final", () => {
  const room = classOf();
  room.goTo("quiz");
  for (const [letter, index] of [
    ["a", 1],
    ["b", 1],
    ["b", 0],
    ["c", 1],
    ["d", 0],
  ] as const)
    room.answer(letter, index);
  expect(room.answer("e", 2)).toBe("The question has no such answer.");
  expect(room.send({ type: "answer", seat: seatOf("e"), index: 0, act: "leader-dies" })).toBe(
    "That question has closed.",
  );
  room.send({ type: "removed", seats: [seatOf("d")] });
  expect(room.shown().stop?.question).toEqual({ ask: question.ask, answers: question.answers });
  expect(reportedQuestions(lesson, room.state())).toEqual([]);
  expect(room.teacher()).toMatchObject({ counts: [1, 2], next: "Show the answer" });

  room.send({ type: "slide", show: "answer" });
  room.press("next");
  room.press("back");
  expect(room.answer("e", 1)).toBe("No question is open.");
  expect(room.shown().stop?.question?.solution).toEqual({ right: 1, why: question.why, counts: [1, 2] });
  expect(reportedQuestions(lesson, room.state())).toEqual([
    { id: "quiz", title: "Quiz", ...question, counts: [1, 2] },
  ]);
});

test("Back reopens a question that nobody answered", () => {
  const room = classOf();
  room.goTo("quiz");
  room.send({ type: "slide", show: "answer" });
  expect(room.teacher().backward).toMatchObject({ do: "slide", show: null });
  room.send({ type: "slide", show: null });
  expect(room.answer("a", 0)).toEqual([]);
});

test("stops take their minutes from the spare time", () => {
  expect(scheduleOf(twoActs).spare - scheduleOf(lesson).spare).toBe(9 * 60);
});

test.each([
  [{ id: "one-server" }, "$.stops[0].id"],
  [{ after: "gone" }, "$.stops[0].after"],
  [{ title: undefined }, "$.stops[0].title"],
  [{ question: { ...question, right: 2 } }, "$.stops[0].question.right"],
  [{ question: { ...question, why: [""] } }, "$.stops[0].question.why"],
])("a stop with %j is refused, and the editor keeps it", (change, path) => {
  const file = { ...twoActs, stops: [{ ...stops[1], ...change }] };
  expect(lessonOf(file)).toMatchObject({ ok: false, error: { path } });
  expect(repairLesson(file)).toMatchObject({
    value: { lesson: { stops: [{ question: { ask: question.ask } }] } },
  });
});

test("a stop's answers keep their spelling in YAML", () => {
  const text = `{ name: A, minutes: 5, acts: ${JSON.stringify([must(twoActs.acts[1], "an act")])},
    stops: [{ id: q, title: 2024, minutes: 1, question: { ask: Which?, answers: [1.50, True] } }] }`;
  expect(readSource(text)).toMatchObject({
    value: { problems: [], lesson: { stops: [{ title: "2024", question: { answers: ["1.50", "True"] } }] } },
  });
});
