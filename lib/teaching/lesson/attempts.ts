/** The options that a class has tried, and the one that it runs next. */

import { classResultOf } from "../../analysis/results/class-result";
import { must } from "../../kernel/assert";
import type { ActResult } from "../../protocol/lab/lesson";
import type { Attempt, Judged } from "../../protocol/lab/poll";
import type { TeacherSnapshot } from "../../protocol/lab/teacher";
import { hasPassed } from "./choice";
import { countsIn, type Polled } from "./polls";
import { runsOf } from "./runs";
import type { Act } from "./schema";
import type { ActRun, LessonState } from "./state";

/** Oldest first. A run whose system the teacher switched says nothing about its option. */
export function attemptedRuns(state: LessonState, index: number): readonly ActRun[] {
  return runsOf(state).filter(
    (run) =>
      run.index === index &&
      run.option !== undefined &&
      run.result?.verdict.requirements != null &&
      !run.result.notes.system,
  );
}

export function attemptsAt(state: LessonState, act: Act, index: number): Attempt[] {
  return attemptedRuns(state, index).map((run) => {
    const requirements = withLossCounts(act, must(run.result, "an attempt's result"));
    const votes = countsIn({ state, act, run }, "choice");
    return {
      option: must(run.option, "an attempt's option"),
      passed: hasPassed(requirements),
      requirements,
      votes,
    };
  });
}

/** Where no loss is allowed, the number says more than the share. Any other limit is itself a share. */
function withLossCounts({ choice, task }: Act, result: ActResult): Judged {
  return (result.verdict.requirements ?? []).map((judged, i) => {
    const { metric, atMost } = choice?.requirements[i] ?? {};
    if (metric !== "lostShare" || atMost !== 0) return judged;
    return { ...judged, count: classResultOf({ result, does: task.do, asks: metric }).writes.lost };
  });
}

/** Of the options with the most votes, the first untried one wins. With no votes, all have the most. */
export function picksIn(polled: Polled): NonNullable<TeacherSnapshot["picks"]> {
  const counts = countsIn(polled, "choice");
  const most = Math.max(...counts);
  const leading = [...counts.keys()].filter((option) => counts[option] === most);
  const tried = attemptsAt(polled.state, polled.act, polled.run.index).map(({ option }) => option);
  const winner = leading.find((option) => !tried.includes(option)) ?? counts.indexOf(most);
  return { counts, winner, tied: most > 0 && leading.length > 1 ? leading : [] };
}

/** This attempt has failed, none has passed, and some option still might. */
export function shouldChooseAgain({ state, act, run }: Polled): boolean {
  const attempts = attemptsAt(state, act, run.index);
  const failed = new Set(attempts.flatMap(({ option, passed }) => (passed === false ? option : [])));
  return (
    state.review === null &&
    hasPassed(run.result?.verdict.requirements ?? []) === false &&
    !attempts.some(({ passed }) => passed) &&
    failed.size < (act.choice?.options.length ?? 0)
  );
}
