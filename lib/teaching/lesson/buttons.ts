/** What the teacher's Next and Back do on each screen. Unlike a bare `next`, they visit every slide. */

import type { Slide } from "../../protocol/lab/poll";
import type { StepCommand, TeacherSnapshot } from "../../protocol/lab/teacher";
import { picksIn, shouldChooseAgain } from "./attempts";
import { nextButtonLabel } from "./labels";
import { isChoosing, openPollIn, type Polled, polledIn } from "./polls";
import { recapOf } from "./recap";
import { finishedRunOf, shownRun } from "./runs";
import type { Lesson, Stop } from "./schema";
import { isTakeawayNext, type LessonState } from "./state";
import { currentStop, isFinal } from "./stops";

type Button = { readonly label: string; readonly command: StepCommand };

/** Names the screen. The name changes whenever the same command would do something else. */
export function positionOf(lesson: Lesson, state: LessonState): string {
  if (state.atStop !== undefined) return `${state.atStop}/${state.slide ?? "stop"}`;
  const polled = polledIn(lesson, state);
  const recap = recapOf(lesson, state);
  if (recap !== null && recap.page > 0) return `recap/${recap.page}`;
  if (polled === null) return state.slide ?? (state.isOver ? "end" : "lobby");
  const { act, run } = polled;
  const position = `${act.id}/${run.step}`;
  if (state.slide !== null) return `${position}/${state.slide}`;
  if (run.step === "break") return `${position}/${run.done}${run.manualStep === null ? "" : "/asked"}`;
  if (run.step === "explain" && run.showsTakeaway) return `${position}/takeaway`;
  if (openPollIn(polled)?.kind === "revote") return `${position}/revote`;
  return run.step === "predict" && run.option !== undefined ? `${position}/chosen` : position;
}

/** `next` is the main button's label, and `forward` its command. `moveOn` is a second button. */
type Forward = Pick<TeacherSnapshot, "next" | "forward" | "moveOn">;

export function buttonsOf(
  lesson: Lesson,
  state: LessonState,
  isSwitched: boolean,
): Forward & Pick<TeacherSnapshot, "position" | "backward"> {
  const position = positionOf(lesson, state);
  const stop = currentStop(lesson, state);
  if (stop !== undefined) return { position, ...atStop(lesson, state, stop, position) };
  const polled = polledIn(lesson, state);
  const backward = turnRecap(lesson, state, -1) ?? backwardOf(lesson, state, polled, position);
  const forward =
    polled === null ? outsideActs(lesson, state, position) : inAct(lesson, polled, position, isSwitched);
  return { position, ...(backward && { backward }), ...forward };
}

const asMain = ({ label, command }: Button): Forward => ({ next: label, forward: command });

/** Leaves the current step, for the act's next one or the next act. */
function nextStepButton(lesson: Lesson, state: LessonState, position: string): Button {
  const skipOptional = skipsOptional(lesson, state);
  return {
    label: nextButtonLabel(lesson, { ...state, run: shownRun(state) }, skipOptional),
    command: { do: "next", position, showTerms: true, ...(skipOptional && { skipOptional }) },
  };
}

/** After a failed attempt, the class chooses again by default, and going on becomes the second button. */
function inAct(lesson: Lesson, polled: Polled, position: string, isSwitched: boolean): Forward {
  const { state, run } = polled;
  const onward = withinStep(polled, position, isSwitched) ?? nextStepButton(lesson, state, position);
  const isAtResult = run.step === "explain" && !run.showsTakeaway && state.slide === null;
  return isAtResult && shouldChooseAgain(polled)
    ? { next: "Choose again", forward: { do: "back", position }, moveOn: onward }
    : asMain(onward);
}

function atStop(lesson: Lesson, state: LessonState, stop: Stop, position: string) {
  const reveal = stop.question?.right === undefined ? "Show the class’s answers" : "Show the answer";
  const isAsking = stop.question !== undefined && state.slide === null;
  const canReopen = state.slide !== null && !isFinal(state, stop);
  const backward: StepCommand = canReopen ? { do: "slide", show: null, position } : { do: "back", position };
  return {
    backward,
    ...asMain(isAsking ? slideButton(reveal, "answer", position) : nextStepButton(lesson, state, position)),
  };
}

/** The lobby and the closing screens. On the last one, the main button has a label and no command. */
function outsideActs(lesson: Lesson, state: LessonState, position: string): Forward {
  const nextStep = nextStepButton(lesson, state, position);
  if (position === "end" && lesson.conclusion !== undefined)
    return { next: nextStep.label, moveOn: slideButton("Show every result", "results", position) };
  const slide = slideOutsideActs(lesson, state, position);
  return slide === null && state.isOver ? { next: nextStep.label } : asMain(slide ?? nextStep);
}

/** From a review, Next returns to an optional act that the teacher has opened. */
export function skipsOptional({ acts }: Lesson, { includesOptional, review, run }: LessonState): boolean {
  if (review !== null && run !== null && acts[run.index]?.optional) return false;
  return !includesOptional && acts.some(({ optional }) => optional);
}

function slideButton(label: string, show: Slide | null, position: string): Button {
  return { label, command: { do: "slide", show, position } };
}

/** Null unless the recap is on screen and has a page in that direction. */
function turnRecap(lesson: Lesson, state: LessonState, by: 1 | -1): StepCommand | null {
  const recap = recapOf(lesson, state);
  if (recap === null) return null;
  const page = recap.page + by;
  if (page < 0 || page >= recap.pages) return null;
  return { do: "slide", show: "recap", page, position: positionOf(lesson, state) };
}

function slideOutsideActs(lesson: Lesson, state: LessonState, position: string): Button | null {
  const command = turnRecap(lesson, state, 1);
  if (command !== null) return { label: "Show the next diagram", command };
  if (lesson.opening === undefined || state.slide === "opening" || state.slide === "recap") return null;
  return state.isOver
    ? slideButton("Show the recap", "recap", position)
    : slideButton("Show today’s question", "opening", position);
}

/** Null on the last screen of a step. */
function withinStep(polled: Polled, position: string, isSwitched: boolean): Button | null {
  const { state, act, run } = polled;
  if (state.slide === "terms")
    return slideButton(openPollIn(polled) === null ? "Show the task" : "Ask the question", null, position);
  if (state.slide === "check") return slideButton("Show the answer", "answer", position);
  if (isChoosing(polled) && !isSwitched) {
    const winner = act.choice?.options[picksIn(polled).winner]?.label;
    return { label: `Close the poll and use “${winner}”`, command: { do: "closeChoice", position } };
  }
  if (run.step !== "explain" || state.slide === "answer") return null;
  if (state.slide === null && isTakeawayNext(act, run))
    return { label: "Show the takeaway", command: { do: "takeaway", show: true, position } };
  if (state.slide === null && act.remedy)
    return slideButton(
      act.remedy.heading ? `Explain “${act.remedy.term}”` : "Show the remedy",
      "remedy",
      position,
    );
  if (act.check === undefined) return null;
  const label = state.finalChecks.includes(act.id)
    ? "Show the check question’s answer"
    : "Ask the check question";
  return { label, command: { do: "check", position } };
}

function backwardOf(
  lesson: Lesson,
  state: LessonState,
  polled: Polled | null,
  position: string,
): StepCommand | null {
  if (state.slide === "terms") return { do: "back", position };
  if (state.slide === "recap" && lesson.conclusion) return { do: "slide", show: "results", position };
  if (state.slide !== null) return { do: "slide", show: null, position };
  if (polled === null) return state.isOver ? { do: "back", position } : null;
  const { act, run } = polled;
  if (run.step === "explain" && run.showsTakeaway) return { do: "takeaway", show: false, position };
  const isFirstQuestion =
    run.step === "predict" && run.option === undefined && !finishedRunOf(state, run.index);
  return isFirstQuestion && act.terms?.length
    ? { do: "slide", show: "terms", position }
    : { do: "back", position };
}
