import { expect, test } from "vitest";
import {
  actToResume,
  buttonLabelAt,
  isUnsolvedChoice,
  nextAct,
  playsOf,
  questionOf,
  stepsOf,
  stopFrom,
} from "@/app/(learn)/learn/_components/lecture/path";
import { must } from "@/lib/kernel/assert";
import { actsAfter, recordAct } from "@/lib/teaching/rehearsal/record";
import { readerLectures } from "@/tests/support/reader-lessons";

const lecture = must(readerLectures[0], "lecture 1");
const act = (id: string) =>
  must(
    lecture.acts.find((each) => each.id === id),
    id,
  );
const defaultPath = [
  "one-server",
  "a-copy-by-hand",
  "close-the-tab",
  "primary-offline",
  "choose-a-timeout",
  "leader-dies",
  "copy-first",
];

test("Next follows the default path to the conclusion, and returns to it from an optional act", () => {
  expect(defaultPath.map((id) => nextAct(lecture, act(id))?.id)).toEqual([
    ...defaultPath.slice(1),
    undefined,
  ]);
  expect(nextAct(lecture, act("nervous"))?.id).toBe("choose-a-timeout");
});

test("a reader resumes at the first default act that they have not finished", () => {
  expect(defaultPath.map((_, i) => actToResume(lecture, defaultPath.toSpliced(i, 1))?.id)).toEqual(
    defaultPath,
  );
  expect(actToResume(lecture, [])?.id).toBe("one-server");
  expect(actToResume(lecture, defaultPath)).toBeUndefined();
});

test("an act opens with its prediction or choice, and ends with its check if it has one", () => {
  expect(stepsOf(act("one-server"))).toEqual(["Predict", "Break", "See", "Explain"]);
  expect(questionOf(act("one-server"))?.answers).toContain("When somebody restarts it");
  expect(stepsOf(act("choose-a-timeout"))[0]).toBe("Choose");
  expect(questionOf(act("choose-a-timeout"))?.answers[1]).toBe("8 seconds");
  expect(lecture.acts.filter((each) => stepsOf(each)[4] === "Check")).toHaveLength(3);
});

test("the run to watch comes after those that it is compared with", () => {
  expect(playsOf(act("copy-first"), [], 0, 2)).toEqual([
    { id: "leader-dies" },
    { id: "copy-first", option: 0, seed: 2 },
  ]);
  expect(playsOf(act("choose-a-timeout"), [0, 2], 0).map(({ option }) => option)).toEqual([2, 0]);
});

test("a choice is solved by an option that passes, and stays solved", () => {
  const choice = act("choose-a-timeout");
  const runs = [0, 1, 2].map((option) => recordAct(lecture, choice.id, option).run);
  const shownAfter = (count: number) =>
    actsAfter(lecture, runs.slice(0, count)).find(({ id }) => id === choice.id);
  expect([0, 1, 2, 3].map((count) => isUnsolvedChoice(choice, shownAfter(count)))).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect(isUnsolvedChoice(act("one-server"), undefined)).toBe(false);
});

test("a recording has the act's messages, and is in the Break step until its last fault", () => {
  const { frames, flights } = recordAct(lecture, "leader-dies", 0);
  expect(flights.filter(({ kind, isLost }) => kind === "write" && isLost)).not.toEqual([]);
  expect(frames.findIndex(({ step }) => step === "see")).toBe(
    frames.findLastIndex(({ action }) => action) + 1,
  );
});

test("playback waits before each fault, and at the end", () => {
  const { frames } = recordAct(lecture, "one-server", 0);
  const labels: string[] = [];
  for (let stop = stopFrom(frames, 0); stop !== -1; stop = stopFrom(frames, stop + 1))
    labels.push(buttonLabelAt(must(frames[stop], "a frame")));
  expect(labels).toEqual(["Crash Mumbai", "Restart Mumbai", "Show the result"]);
});
