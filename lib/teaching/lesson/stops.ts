/** A lesson's stops. No run is open during one, and its question is stored like an act's check. */

import { err, ok, type Result } from "../../kernel/result";
import type { SeatId } from "../../protocol/ids";
import type { Slide } from "../../protocol/lab/poll";
import type { ReportedQuestion, ShownStop } from "../../protocol/lab/stop";
import type { LessonEventOf } from "./events";
import { endRun } from "./runs";
import type { Lesson, Stop } from "./schema";
import type { LessonState, Votes } from "./state";

type Transition = Result<LessonState, string>;
type Question = NonNullable<Stop["question"]>;

export const currentStop = ({ stops }: Lesson, { atStop }: LessonState) =>
  stops?.find(({ id }) => id === atStop);

const pollIdOf = ({ id }: Stop) => `${id}/check`;
const votesAt = (state: LessonState, stop: Stop): Votes => state.polls[pollIdOf(stop)] ?? {};
const isOpen = (state: LessonState, stop: Stop) => stop.question !== undefined && state.slide === null;
export const isFinal = (state: LessonState, { id }: Stop) => state.finalChecks.includes(id);

function withVotes(state: LessonState, stop: Stop, votes: Votes): LessonState {
  return { ...state, polls: { ...state.polls, [pollIdOf(stop)]: votes } };
}

export function enterStop(state: LessonState, stop: Stop): LessonState {
  return { ...endRun(state), isOver: false, atStop: stop.id, slide: isFinal(state, stop) ? "answer" : null };
}

/** Answers are final once the class has seen the counts. A question that nobody answered can be asked again. */
export function showAtStop(state: LessonState, stop: Stop, slide: Slide | null): Transition {
  if (slide === null || slide === "check") return ok(enterStop(state, stop));
  if (slide !== "answer" || stop.question === undefined) return err("This stop has no such slide.");
  const becomesFinal = !isFinal(state, stop) && Object.keys(votesAt(state, stop)).length > 0;
  return ok({ ...state, slide, ...(becomesFinal && { finalChecks: [...state.finalChecks, stop.id] }) });
}

export function answerAtStop(
  state: LessonState,
  stop: Stop,
  { type, seat, index, act = stop.id, poll = pollIdOf(stop) }: LessonEventOf<"answer" | "pick">,
): Transition {
  if (type !== "answer" || !isOpen(state, stop)) return err("No question is open.");
  if (act !== stop.id || poll !== pollIdOf(stop)) return err("That question has closed.");
  if (stop.question?.answers[index] === undefined) return err("The question has no such answer.");
  const votes = votesAt(state, stop);
  return ok(votes[seat] === index ? state : withVotes(state, stop, { ...votes, [seat]: index }));
}

export function withdrawAtStop(state: LessonState, stop: Stop, seats: readonly string[]): LessonState {
  if (!isOpen(state, stop)) return state;
  const kept = Object.entries(votesAt(state, stop)).filter(([seat]) => !seats.includes(seat));
  return withVotes(state, stop, Object.fromEntries(kept));
}

export function countsAt(state: LessonState, stop: Stop): number[] {
  const given = Object.values(votesAt(state, stop));
  return stop.question?.answers.map((_, index) => given.filter((each) => each === index).length) ?? [];
}

const asked = ({ ask, answers, order }: Question) => ({ ask, answers, ...(order && { order }) });

function solutionOf({ answers, right, why }: Question, counts: number[]) {
  return { ...(right !== undefined && { right }), why: why ?? answers.map(() => ""), counts };
}

/** What every page may see. The counts and the right answer stay hidden while the question is open. */
export function shownStop(
  state: LessonState,
  stop: Stop,
  isHere: (seat: SeatId) => boolean = () => true,
): ShownStop {
  const { id, title, question } = stop;
  if (question === undefined) return { id, title };
  if (!isOpen(state, stop))
    return {
      id,
      title,
      question: { ...asked(question), solution: solutionOf(question, countsAt(state, stop)) },
    };
  const voters = Object.keys(votesAt(state, stop)) as SeatId[];
  return {
    id,
    title,
    question: asked(question),
    poll: { id: pollIdOf(stop), kind: "check" },
    turnout: { answered: voters.length, away: voters.filter((seat) => !isHere(seat)).length },
  };
}

/** Students can read the report during the lesson, so it leaves out a question that is open. */
export function reportedQuestions({ stops = [] }: Lesson, state: LessonState): ReportedQuestion[] {
  return stops.flatMap((stop) => {
    const { id, title, question } = stop;
    const counts = countsAt(state, stop);
    const isClosed = state.atStop !== id || !isOpen(state, stop);
    return question && isClosed && counts.some(Boolean)
      ? { id, title, ...asked(question), ...solutionOf(question, counts) }
      : [];
  });
}

/** A seat's answers, by the stop's id. */
export function stopAnswersOf({ stops = [] }: Lesson, state: LessonState, seat: string) {
  const given = stops.flatMap((stop) => {
    const index = votesAt(state, stop)[seat];
    return index === undefined ? [] : [[stop.id, index] as const];
  });
  return given.length > 0 ? { stopAnswers: Object.fromEntries(given) } : {};
}

/** The teacher's line. */
export function scriptAt({ slide }: LessonState, { say, question }: Stop): string {
  if (question === undefined) return say ?? "Put your phone down, but keep the page open.";
  if (slide === null) return say ?? "Here is a question. Answer on your own.";
  if (question.right === undefined) return "Here is what you answered. Who will argue for their answer?";
  return question.why?.[question.right] || "Who can explain why this answer is right?";
}
