/** When a lesson may be set aside for experiments of the teacher's own, and what becomes of its state. */

import { standingResultOf } from "./result";
import { endRun, isFinished, runsOf, shownRun } from "./runs";
import type { ActRun, LessonState } from "./state";

/** The class is looking at a result, or at the conclusion. */
export function offersWhatIf(state: LessonState): boolean {
  const run = shownRun(state);
  if (run === null) return isFinished(state);
  return state.review !== null || standingResultOf(run) !== null;
}

/** The run whose system the experiments start from: the one on screen or, at the conclusion, the last one played. */
export function sourceRunOf(state: LessonState): ActRun | undefined {
  return shownRun(state) ?? runsOf(state).findLast(({ result }) => result !== null);
}

/** Ends the current run, whose pod must make way, and keeps its screen as a review. */
export function setAside(state: LessonState): LessonState {
  const run = shownRun(state);
  if (run?.step !== "explain") return state;
  const { round, showsTakeaway } = run;
  return { ...endRun(state), slide: state.slide, review: { round, showsTakeaway } };
}
