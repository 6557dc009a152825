import { createElement, type ReactElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test } from "vitest";
import { isPlayed } from "@/app/_shared/results/wording";
import { frameCaptionsOf } from "@/app/(learn)/learn/_components/lecture/captions";
import { ActExplanation } from "@/app/(learn)/learn/_components/lecture/explanation";
import { buttonLabelAt } from "@/app/(learn)/learn/_components/lecture/path";
import { findingsOf } from "@/lib/analysis/results/findings";
import { openMergeCalls } from "@/lib/cluster/quickjs/for-rules";
import { assert, must } from "@/lib/kernel/assert";
import { expectedAnswers } from "@/lib/teaching/lesson/answers";
import type { ReaderAct, ReaderLecture } from "@/lib/teaching/lesson/reading";
import { actsAfter, recordAct } from "@/lib/teaching/rehearsal/record";
import { readerLectures, readerLessons } from "../support/reader-lessons";

const textOf = (element: ReactElement) =>
  renderToStaticMarkup(element)
    .replace(/<\/?button.*?>/g, "")
    .replace(/(<.*?>|\s)+/g, " ")
    .trim();
const classroomWords = /\b(phones?|tabs?|class|students?|teacher|projector|of you|pairs)\b/i;

/** The headline and button wherever time waits, without running totals, and then the result. */
function transcriptOf(lecture: ReaderLecture, act: ReaderAct, option: number): string {
  const { frames, run } = recordAct(lecture, act.id, option);
  const acts = actsAfter(lecture, [run]);
  const shown = acts[run.index];
  assert(isPlayed(shown), "the act has a result");
  expect.soft(shown.result.verdict.inconclusive, act.id).toBeNull();
  if (act.choice) expect.soft(shown.attempts?.[0]?.passed, act.id).toBe(act.choice.options[option]?.passes);
  else if (act.predict) expect.soft(expectedAnswers(act), act.id).toContain(shown.result.verdict.truth);

  const { stale, lost } = frames.at(-1)?.pod.live ?? {};
  const { result } = findingsOf(shown);
  if (lost !== undefined) expect.soft(lost, act.id).toBe(result.writes.lost);
  if (stale?.isOwn === false) expect.soft(stale.count, act.id).toBe(result.requests.staleReads);

  const lines = [`# ${act.id} ${act.choice?.options[option]?.label ?? ""}`.trim()];
  for (const frame of frames) {
    const { headline, footer } = frameCaptionsOf(act, frame.pod);
    expect.soft(`${headline} ${footer}`, act.id).not.toMatch(classroomWords);
    if (frame.action || frame === frames.at(-1))
      lines.push(`${headline.replace(/\d+(\.\d+)?/g, "N")} [${buttonLabelAt(frame)}]`);
  }
  const explanation = createElement(ActExplanation, {
    act,
    shown,
    acts,
    answer: option,
    isUnsolved: shown.attempts?.[0]?.passed === false,
  });
  return [...lines, textOf(explanation), ""].join("\n");
}

test("[L43] a reader is neither right nor wrong after an unusual run", () => {
  const lecture = must(readerLectures[0], "a lecture");
  const written = must(
    lecture.acts.find(({ id }) => id === "leader-dies"),
    "the act",
  );
  const act = { ...written, cluster: { preset: "postgres-sync" } };
  const lesson = { ...lecture, acts: [act] };
  const acts = actsAfter(lesson, [recordAct(lesson, act.id).run]);
  const [shown] = acts;
  assert(isPlayed(shown), "the act has a result");
  const text = textOf(createElement(ActExplanation, { act, shown, acts, answer: 0, isUnsolved: false }));
  expect(text).toMatch(/^Every saved vote survived.* not the usual outcome.* No answer is marked/);
  expect(text).not.toMatch(/[✓✗]/);
});

describe.each(readerLectures)("$id, taken alone", (lecture) => {
  test("every run ends as its author expects, and reads as recorded", async () => {
    const text = lecture.acts
      .flatMap((act) =>
        (act.choice?.options ?? [null]).map((_, option) => transcriptOf(lecture, act, option)),
      )
      .join("\n");
    await expect(text).toMatchFileSnapshot(`learn/${lecture.id}.txt`);
    expect(classroomWords.exec(text.replace(/^#.*/gm, ""))?.[0]).toBeUndefined();
  });

  test("every default act has one to three sentences of its own, and none mentions a classroom", () => {
    for (const {
      optional,
      intro,
      explanation,
      title,
      premises,
      predict,
      choice,
      check,
      terms,
    } of lecture.acts) {
      if (!optional)
        expect([1, 2, 3], title).toContain(
          [intro, explanation].flatMap((text) => text?.split(". ") ?? []).length,
        );
      expect
        .soft(JSON.stringify([intro, title, premises, predict, choice, check, terms]))
        .not.toMatch(classroomWords);
    }
  });
});

test("the acts of the single lessons can be taken alone too", async () => {
  await openMergeCalls();
  const seen = new Set(readerLectures.flatMap(({ acts }) => acts.map(({ id }) => id)));
  const text = readerLessons.flatMap((lesson) =>
    lesson.acts.flatMap((act) => {
      const { title, premises, predict, check, terms } = act;
      expect.soft(JSON.stringify([title, premises, predict, check, terms])).not.toMatch(classroomWords);
      if (seen.has(act.id) || act.task.do === "merge") return [];
      seen.add(act.id);
      return transcriptOf(lesson, act, 0);
    }),
  );
  await expect(text.join("\n")).toMatchFileSnapshot("learn/single-lessons.txt");
  expect(classroomWords.exec(text.join("\n").replace(/^#.*/gm, ""))?.[0]).toBeUndefined();
});
