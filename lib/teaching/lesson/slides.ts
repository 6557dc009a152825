/** Moves between the screens of one step. A bare `next` passes over all of them. */

import { err, ok, type Result } from "../../kernel/result";
import type { Slide } from "../../protocol/lab/poll";
import { type Polled, polledIn, votesIn, withVotes } from "./polls";
import { shownRun } from "./runs";
import type { Lesson } from "./schema";
import type { LessonState } from "./state";
import { currentStop, showAtStop } from "./stops";

type Transition = Result<LessonState, string>;

export function showTakeaway(lesson: Lesson, state: LessonState, showsTakeaway: boolean): Transition {
  const run = shownRun(state);
  if (run?.step !== "explain") return err("The takeaway comes after an act's result.");
  if (lesson.acts[run.index]?.takeaway === undefined) return err("This act has no takeaway.");
  return state.review === null
    ? ok({ ...state, slide: null, run: { ...run, showsTakeaway } })
    : ok({ ...state, slide: null, review: { ...state.review, showsTakeaway } });
}

export function showSlide(
  lesson: Lesson,
  state: LessonState,
  slide: Slide | null,
  recapPage = 0,
): Transition {
  const stop = currentStop(lesson, state);
  if (stop !== undefined) return showAtStop(state, stop, slide);
  const polled = polledIn(lesson, state);
  if (slide === "check" || slide === "answer") return showCheck(polled, slide);
  if (slide === "terms" && !(polled?.run.step === "predict" && polled.act.terms?.length))
    return err("There are no terms to define at this step.");
  if (slide === "remedy" && !(polled?.run.step === "explain" && polled.act.remedy))
    return err("There is no remedy to show at this step.");
  if (slide === "results" && (polled !== null || !state.isOver))
    return err("The results come after the last act.");
  if (slide === "opening" || slide === "recap") {
    if (lesson.opening === undefined) return err("This lesson has no opening question or recap.");
    if (polled !== null || state.isOver !== (slide === "recap"))
      return err("The opening comes before the first act, and the recap after the last.");
  }
  return ok({ ...state, slide, recapPage });
}

/** Votes are final once the class has seen the answer. A check that nobody answered can be asked again. */
function showCheck(polled: Polled | null, slide: "check" | "answer"): Transition {
  if (polled?.run.step !== "explain") return err("The check question comes after an act's result.");
  const { state, act } = polled;
  if (act.check === undefined) return err("This act has no check question.");
  if (state.finalChecks.includes(act.id)) return ok({ ...state, slide: "answer" });
  const votes = votesIn(polled, "check");
  if (slide === "check") return ok({ ...withVotes(polled, "check", votes ?? {}), slide });
  if (votes === undefined) return err("Ask the check question before showing its answer.");
  const isFinal = Object.keys(votes).length > 0;
  return ok({ ...state, slide, ...(isFinal && { finalChecks: [...state.finalChecks, act.id] }) });
}
