/** The options that a class has tried, and the one that it runs next. */

import type { Attempt } from "../protocol/lab/poll";
import type { TeacherSnapshot } from "../protocol/lab/teacher";
import { hasPassed } from "./choice";
import { countsIn, type Polled } from "./polls";
import { runsOf } from "./runs";
import type { Act } from "./schema";
import type { LessonState } from "./state";

/** Oldest first. A run whose system the teacher switched says nothing about its option. */
export function attemptsAt(state: LessonState, act: Act, index: number): Attempt[] {
  return runsOf(state).flatMap((run) => {
    const { requirements, system } = run.result ?? {};
    if (run.index !== index || run.option === undefined || requirements === undefined || system) return [];
    const votes = countsIn({ state, act, run }, "choice");
    return { option: run.option, passed: hasPassed(requirements), requirements, votes };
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
    hasPassed(run.result?.requirements ?? []) === false &&
    !attempts.some(({ passed }) => passed) &&
    failed.size < (act.choice?.options.length ?? 0)
  );
}
