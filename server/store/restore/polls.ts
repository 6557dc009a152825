/** The votes, slides and merge functions in a log of formats 2 to 8. */

import { openQuestionIn, polledIn, votesIn, withVotes } from "../../../lib/teaching/lesson/polls";
import type { Lesson } from "../../../lib/teaching/lesson/schema";
import type { LessonState } from "../../../lib/teaching/lesson/state";
import type { OldEvent } from "./old-events";

export function applyPollEvent(lesson: Lesson, state: LessonState, event: OldEvent): LessonState {
  const polled = polledIn(lesson, state);
  switch (event.type) {
    case "answer":
    case "pick": {
      const voting = state.slide === "check" ? polled : polledIn(lesson, state, state.run);
      const kind = voting && (event.type === "pick" ? "choice" : openQuestionIn(voting));
      if (!voting || !kind) return state;
      return withVotes(voting, kind, { ...votesIn(voting, kind), [event.seat]: event.index });
    }
    case "removed":
      return withoutVotes(lesson, state, event.seats);
    case "discuss":
      return polled
        ? { ...withVotes(polled, "revote", votesIn(polled, "revote") ?? {}), slide: null }
        : state;
    case "slide": {
      const { show: slide, page: recapPage } = event;
      if (polled === null || (slide !== "check" && slide !== "answer")) return { ...state, slide, recapPage };
      if (state.finalChecks.includes(polled.act.id)) return { ...state, slide: "answer" };
      const votes = votesIn(polled, "check") ?? {};
      const final = slide === "answer" && Object.keys(votes).length > 0 ? [polled.act.id] : [];
      return { ...withVotes(polled, "check", votes), slide, finalChecks: [...state.finalChecks, ...final] };
    }
    case "tried": {
      const { act, seat, tried } = event;
      return { ...state, written: { ...state.written, [act]: { ...state.written[act], [seat]: tried } } };
    }
    default:
      return state;
  }
}

/** Withdraws some seats' votes in the open run's unmarked polls. */
export function withoutVotes(lesson: Lesson, state: LessonState, seats: readonly string[]): LessonState {
  const polled = polledIn(lesson, state, state.run);
  if (polled === null) return state;
  const isUnmarked = polled.run.result === null;
  const isOpen = {
    prediction: isUnmarked,
    revote: isUnmarked,
    choice: polled.run.option === undefined,
    check: state.slide === "check",
  };
  return (["prediction", "revote", "choice", "check"] as const).reduce((before, kind) => {
    const votes = votesIn(polled, kind);
    if (votes === undefined || !isOpen[kind]) return before;
    const kept = Object.entries(votes).filter(([seat]) => !seats.includes(seat));
    return withVotes({ ...polled, state: before }, kind, Object.fromEntries(kept));
  }, state);
}
