import { beforeAll, expect, test } from "vitest";
import { effectOf } from "../../lib/cluster/faults/all";
import { openMergeCalls } from "../../lib/cluster/quickjs/for-rules";
import { correctAnswerOf, expectedAnswers } from "../../lib/teaching/lesson/answers";
import { importableActs } from "../../lib/teaching/lesson/bundled/all";
import type { Act, BreakVerb, Lesson } from "../../lib/teaching/lesson/schema";
import { playAct } from "../../lib/teaching/rehearsal/play";
import { isFullRun } from "../support/seeds";

beforeAll(openMergeCalls);

/** Changes nothing, but starts the measurements that begin at an act's first fault. */
const placebo = { do: "clock", site: "$leader", jumpMs: 0 } as const;

/** The act's control: the same requests on the same schedule, without the faults. Null if it has none. */
function withoutFaults(act: Act): Act | null {
  const isRequest = (step: BreakVerb) => step.do === "op" || step.do === "resolve";
  if (act.break.every(isRequest)) return null;
  const steps = act.break.map((step): BreakVerb => {
    if (isRequest(step)) return step;
    const isFault = effectOf(step.do) === "interrupts" || step.do === "disk";
    return { ...(isFault ? placebo : { do: "heal" }), afterMs: step.afterMs, when: step.when };
  });
  return { ...act, break: steps };
}

const classSizes = isFullRun ? [4, 30, 300] : [4];

const controls = importableActs()
  .flatMap((lesson) => lesson.acts.map((act) => ({ lesson, act, control: withoutFaults(act) })))
  .flatMap(({ lesson, act, control }) =>
    control === null || act.predict === null
      ? []
      : classSizes.map((students) => [act.id, students, lesson, act, control] as const),
  );

function play(lesson: Lesson, act: Act, students: number) {
  const index = lesson.acts.findIndex(({ id }) => id === act.id);
  const options = { seed: 1, students, isBrief: true };
  const played = playAct({ ...lesson, acts: lesson.acts.with(index, act) }, index, options);
  if (!played.ok) throw new Error(played.error);
  return played.value.report;
}

test.each(controls)(
  "%s with %i students: the effect needs the fault",
  (_, students, lesson, act, control) => {
    const report = play(lesson, control, students);
    const answer = act.predict && correctAnswerOf(act.predict, report.measures);
    const isSameAnswer = answer !== null && expectedAnswers(act).includes(answer);
    // Without a partition there are no sides, so the loss is measured for the whole class.
    if (act.harmless && act.predict?.truth.metric === "lostBySide")
      return expect(report.measures.lostShare).toBe(0);
    if (act.harmless) return expect(expectedAnswers(act)).toContain(answer);
    const broken = report.expect.filter(({ ok }) => !ok);
    expect(broken).not.toEqual([]);
    // These answers name a final value or a number of sides, and a connected network counts as one side.
    const isShownOtherwise =
      broken.some(({ expectation }) => "key" in expectation) ||
      act.predict?.truth.metric === "sidesThatSaved";
    if (!isSameAnswer || isShownOtherwise) return;
    // Last-write-wins loses simultaneous votes without any fault, but far fewer.
    expect(report.result.writes.lost).toBeGreaterThan(0);
    expect(play(lesson, act, students).result.writes.lost).toBeGreaterThan(3 * report.result.writes.lost);
  },
);
