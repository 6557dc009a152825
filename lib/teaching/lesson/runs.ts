/** Finds and updates the records of a lesson's runs. */

import type { PodId, SiteId } from "../../protocol/ids";
import { withOption } from "./choice";
import { startExplaining } from "./phases";
import type { Act, Lesson } from "./schema";
import type { ActRun, LessonState, PlayedStep } from "./state";

/** Every run, oldest first. */
export function runsOf({ past, run }: LessonState): readonly ActRun[] {
  return run === null ? past : [...past, run];
}

export function runWithPod(state: LessonState, pod: PodId): ActRun | undefined {
  return runsOf(state).findLast((run) => run.pod === pod);
}

/** The run whose result stands for an act. Playing the act again supersedes it. */
export function finishedRunOf(state: LessonState, index: number): ActRun | undefined {
  return runsOf(state).findLast((run) => run.index === index && run.result !== null);
}

/** The same, except that an earlier result is hidden while its act is being played again. */
export function shownResultOf(state: LessonState, index: number): ActRun | undefined {
  const shown = shownRun(state);
  const isPlaying = shown?.index === index && (shown.step !== "explain" || shown.isPlayed);
  return isPlaying ? shown : finishedRunOf(state, index);
}

/** The run on the class's screens: the current one, unless the teacher is reviewing another. */
export function shownRun({ run, past, review }: LessonState): ActRun | null {
  const reviewed = past.find(({ round }) => round === review?.round);
  return reviewed === undefined ? run : { ...startExplaining(reviewed, reviewed.sinceMs), ...review };
}

/** The run on screen if it has lost its pod, as to a "What if?", although the lesson has gone no further. */
export function heldRunOf(state: LessonState): ActRun | undefined {
  const last = state.past.at(-1);
  return state.run === null && !state.isOver && last?.round === state.review?.round ? last : undefined;
}

/** The last act has ended, and the teacher has not gone back to one. */
export function isFinished(state: LessonState): boolean {
  return state.isOver && shownRun(state) === null;
}

/** The id of the act or the stop on the class's screens. */
export function shownIdOf({ acts }: Lesson, state: LessonState): string | undefined {
  return state.atStop ?? acts[shownRun(state)?.index ?? -1]?.id;
}

/** A run's act, with the option that it runs. */
export function actOf({ acts }: Lesson, run: ActRun | null | undefined): Act | undefined {
  const act = run ? acts[run.index] : undefined;
  return act && withOption(act, run?.option);
}

export function endRun({ atStop: _, ...state }: LessonState): LessonState {
  return { ...state, run: null, past: runsOf(state), review: null, slide: null };
}

export function updateRun(state: LessonState, round: number, change: (run: ActRun) => ActRun): LessonState {
  const before = runsOf(state).find((run) => run.round === round);
  const after = before && change(before);
  if (after === undefined || after === before) return state;
  if (before === state.run) return { ...state, run: after };
  return { ...state, past: state.past.map((run) => (run === before ? after : run)) };
}

/** The sites that the act has sent away and has not finished calling back. */
export function plannedAbsences({ steps }: ActRun): readonly SiteId[] {
  const lastReturn = steps.findLastIndex(
    (step) => (step.do === "restart" || step.do === "heal") && step.toMs !== null,
  );
  return steps
    .slice(lastReturn + 1)
    .flatMap((step) => (step.do === "crash" || step.do === "isolate" ? step.sites : []));
}

/** The run's planned faults on its pod's clock, for the analysis of its trace. */
export function planOfRun(run: ActRun, nowMs: number, missing: readonly SiteId[]) {
  const { watched } = startExplaining(run, nowMs);
  const onPodClock = ({ fromMs, toMs }: Pick<PlayedStep, "fromMs" | "toMs">) => ({
    fromMs: fromMs - run.startedAtMs,
    toMs: (toMs ?? watched.toMs) - run.startedAtMs,
  });
  return {
    steps: run.steps.map((step) => ({ ...step, ...onPodClock(step) })),
    watched: onPodClock(watched),
    missing,
  };
}
