/** Every vote of a lesson: the choice, the prediction, the second vote and the check. */

import { err, ok, type Result } from "../../kernel/result";
import type { Poll } from "../../protocol/lab/poll";
import type { PrivateSeatState } from "../../protocol/lab/seat";
import type { LessonEventOf } from "./events";
import { actOf, runsOf, shownRun } from "./runs";
import type { Act, Lesson } from "./schema";
import type { ActRun, LessonState, Votes } from "./state";
import { answerAtStop, currentStop, withdrawAtStop } from "./stops";

type Kind = Poll["kind"];

/** A run with its act, and the state that holds its votes. */
export type Polled = { readonly state: LessonState; readonly act: Act; readonly run: ActRun };

/** By default, for the run on the class's screens. */
export function polledIn(lesson: Lesson, state: LessonState, run = shownRun(state)): Polled | null {
  const act = actOf(lesson, run);
  return run === null || act === undefined ? null : { state, act, run };
}

/** Each attempt at a choice has its own votes. A restart before the experiment is still the same attempt. */
function keyOf({ state, act, run }: Polled, kind: Kind): string {
  if (act.choice === undefined || kind === "check") return `${act.id}/${kind}`;
  const earlier = state.past.filter(
    ({ index, round, isPlayed, step }) =>
      index === run.index && round < run.round && (isPlayed || step === "explain"),
  );
  return `${act.id}/${kind}/${earlier.length}`;
}

/** Undefined for a second vote or a check that has not been opened. */
export function votesIn(polled: Polled, kind: Kind): Votes | undefined {
  return polled.state.polls[keyOf(polled, kind)];
}

export function withVotes(polled: Polled, kind: Kind, votes: Votes | undefined): LessonState {
  return { ...polled.state, polls: { ...polled.state.polls, [keyOf(polled, kind)]: votes } };
}

export function withoutPredictions(polled: Polled): LessonState {
  return withVotes({ ...polled, state: withVotes(polled, "revote", undefined) }, "prediction", undefined);
}

function answersOf({ choice, check, predict }: Act, kind: Kind): readonly unknown[] {
  return (kind === "choice" ? choice?.options : (kind === "check" ? check : predict)?.answers) ?? [];
}

/** A first vote stands in the second until its student votes again, so `revote` gives the final predictions. */
export function countsIn(polled: Polled, kind: Kind): number[] {
  const given = Object.values({
    ...(kind === "revote" && votesIn(polled, "prediction")),
    ...votesIn(polled, kind),
  });
  return answersOf(polled.act, kind).map((_, index) => given.filter((each) => each === index).length);
}

export function firstVoteIn(polled: Polled): { firstVote?: number[] } {
  return votesIn(polled, "revote") === undefined ? {} : { firstVote: countsIn(polled, "prediction") };
}

export function isChoosing({ act, run }: Polled): boolean {
  return run.step === "predict" && act.choice !== undefined && run.option === undefined;
}

/** The poll that an `answer` goes to. A prediction is open behind a choice too, since a bare `next` closes both. */
export function openQuestionIn(polled: Polled): Kind | null {
  if (polled.state.slide === "check") return "check";
  if (polled.run.step !== "predict" || polled.act.predict === null) return null;
  return votesIn(polled, "revote") === undefined ? "prediction" : "revote";
}

/** The poll that the phones show. */
export function openPollIn(polled: Polled): Poll | null {
  const kind = isChoosing(polled) ? "choice" : openQuestionIn(polled);
  return kind && { kind, id: `${keyOf(polled, kind)}/${polled.run.option ?? ""}` };
}

/** An error means that the vote does not count. A prediction stays open while an earlier result is reviewed. */
export function recordVote(
  lesson: Lesson,
  state: LessonState,
  vote: LessonEventOf<"answer" | "pick">,
): Result<LessonState, string> {
  const stop = currentStop(lesson, state);
  if (stop !== undefined) return answerAtStop(state, stop, vote);
  const { type, seat, index, act, poll } = vote;
  const polled = polledIn(lesson, state, state.slide === "check" ? shownRun(state) : state.run);
  const kind = polled && (type === "answer" ? openQuestionIn(polled) : isChoosing(polled) && "choice");
  if (!polled || !kind) return err("No question is open.");
  if ((act !== undefined && act !== polled.act.id) || (poll !== undefined && poll !== openPollIn(polled)?.id))
    return err("That question has closed.");
  if (index >= answersOf(polled.act, kind).length) return err("The question has no such answer.");
  const votes = votesIn(polled, kind);
  return ok(votes?.[seat] === index ? state : withVotes(polled, kind, { ...votes, [seat]: index }));
}

/** Removed students may be back in other seats, and would count twice. Answers that were already marked are kept. */
export function withdrawVotes(lesson: Lesson, state: LessonState, seats: readonly string[]): LessonState {
  const stop = currentStop(lesson, state);
  if (stop !== undefined) return withdrawAtStop(state, stop, seats);
  const polled = polledIn(lesson, state, state.run);
  if (polled === null) return state;
  const kinds: Kind[] = polled.run.step === "explain" ? [] : ["prediction", "revote"];
  const open = openPollIn(polled);
  if (open !== null) kinds.push(open.kind);
  const polls = { ...state.polls };
  for (const key of kinds.map((kind) => keyOf(polled, kind)))
    polls[key] &&= Object.fromEntries(Object.entries(polls[key]).filter(([seat]) => !seats.includes(seat)));
  return { ...state, polls };
}

export function openSecondVote(lesson: Lesson, state: LessonState): Result<LessonState, string> {
  const polled = polledIn(lesson, state);
  if (polled?.run.step !== "predict" || polled.act.predict === null)
    return err("There is no open prediction to discuss.");
  return ok({ ...withVotes(polled, "revote", votesIn(polled, "revote") ?? {}), slide: null });
}

/** Each question with a seat's answer, if any. Like the report, it judges a poll by its last result. */
export function predictionsOf(lesson: Lesson, state: LessonState, seat: string) {
  const played = runsOf(state).flatMap((run) => (run.result && polledIn(lesson, state, run)) ?? []);
  const latest = new Map(played.map((polled) => [keyOf(polled, "prediction"), polled]));
  return [...latest.values()].map((polled) => ({
    question: polled.act.predict,
    own: votesIn(polled, "revote")?.[seat] ?? votesIn(polled, "prediction")?.[seat],
    truth: polled.run.result?.verdict.truth,
  }));
}

/** A seat's votes in the act on screen. */
export function votesOfSeat(polled: Polled | null, seat: string): Pick<PrivateSeatState, "answer" | "votes"> {
  if (polled === null) return { answer: null };
  const own = (kind: Kind) => votesIn(polled, kind)?.[seat];
  const standing = openQuestionIn(polled) === "revote" ? undefined : own("prediction");
  const votes = {
    first: votesIn(polled, "revote") && own("prediction"),
    pick: own("choice"),
    check: own("check"),
  };
  const cast = Object.entries(votes).filter(([, index]) => index !== undefined);
  return {
    answer: own("revote") ?? standing ?? null,
    ...(cast.length > 0 && { votes: Object.fromEntries(cast) }),
  };
}
