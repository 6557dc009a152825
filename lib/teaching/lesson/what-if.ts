/** When a lesson may be set aside for experiments of the teacher's own, and what becomes of its state. */

import type { Cluster } from "../../protocol/cluster";
import { standingResultOf, switchedClusterOf } from "./result";
import { endRun, isFinished, runsOf, shownRun } from "./runs";
import { newPredictingRun } from "./start-run";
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

/**
 * Ends the run on screen, whose pod must make way, and keeps its screen. A run that is open behind a review has not
 * begun, so it only has to remember `cluster`, which the teacher may have switched.
 */
export function setAside(state: LessonState, cluster: Cluster | undefined): LessonState {
  const { run, slide } = state;
  if (run?.step === "explain")
    return { ...endRun(state), slide, review: { round: run.round, showsTakeaway: run.showsTakeaway } };
  if (run === null || cluster === undefined || switchedClusterOf(run, cluster) === null) return state;
  return { ...state, run: { ...run, formation: { ...run.formation, cluster }, isSwitched: true } };
}

/** An act's pod is named after its round, so the rounds pass over the numbers that the experiments took. */
export function resume(state: LessonState, lastPodNumber: number, atMs: number): LessonState {
  if (state.run === null) return { ...state, rounds: lastPodNumber };
  const { index, formation, option, sites, attendance, isSwitched } = state.run;
  const round = lastPodNumber + 1;
  const run = newPredictingRun({ index, round, formation, option }, { atMs, here: sites });
  return { ...state, rounds: round, run: { ...run, attendance, isSwitched } };
}
