/** What the class, the teacher and the report are told about the polls. */

import type { SeatId } from "../../protocol/ids";
import type { ClassReport } from "../../protocol/lab/class-report";
import type { ActSnapshot } from "../../protocol/lab/lesson";
import type { TeacherSnapshot } from "../../protocol/lab/teacher";
import { attemptsAt, picksIn } from "./attempts";
import { describeUpcomingFault } from "./labels";
import { countsIn, firstVoteIn, isChoosing, openPollIn, type Polled, votesIn } from "./polls";
import { shownRun } from "./runs";
import type { Act, Prediction } from "./schema";
import type { LessonState } from "./state";

/** A question without its solution. */
function asked({ ask, answers, order }: Pick<Prediction, "ask" | "answers" | "order">) {
  return { ask, answers, ...(order && { order }) };
}

function solutionOf(polled: Polled, { right, why }: NonNullable<Act["check"]>) {
  return { right, why, counts: countsIn(polled, "check") };
}

export const total = (counts: readonly number[]) => counts.reduce((sum, count) => sum + count, 0);

export function publicPolls(polled: Polled, isHere: (seat: SeatId) => boolean = () => true) {
  const { state, act, run } = polled;
  const { check, predict } = act;
  const poll = openPollIn(polled);
  const voters = Object.keys((poll && votesIn(polled, poll.kind)) ?? {}) as SeatId[];
  const answeredAway = voters.filter((seat) => !isHere(seat)).length;
  return {
    question: predict && { ...asked(predict), soon: describeUpcomingFault(act) },
    answered: poll === null ? total(countsIn(polled, "revote")) : voters.length,
    ...(answeredAway > 0 && { answeredAway }),
    ...(poll && { poll }),
    ...(run.option !== undefined && { option: run.option }),
    ...(check && state.slide === "check" && { check: asked(check) }),
    ...(check &&
      state.slide === "answer" && { check: { ...asked(check), solution: solutionOf(polled, check) } }),
  };
}

export function publicChoice(
  state: LessonState,
  act: Act,
  index: number,
): Pick<ActSnapshot, "choice" | "attempts"> {
  if (act.choice === undefined) return {};
  const { ask, requirements, options } = act.choice;
  const attempts = attemptsAt(state, act, index);
  const shown = shownRun(state);
  const isSettled =
    shown?.index === index
      ? shown.step === "explain" && (act.takeaway ? shown.showsTakeaway : attempts.at(-1)?.passed)
      : state.isOver;
  return {
    choice: {
      ask,
      requirements: requirements.map(({ text, metric }) => ({ text, metric })),
      options: options.map(({ label }) => label),
      ...(isSettled &&
        options.some(({ why }) => why) && { reasons: options.map(({ why, passes }) => ({ why, passes })) }),
    },
    attempts,
  };
}

/** With a larger majority, few students sit next to somebody who disagrees. */
const maxDividedShare = 0.7;

export function teacherPolls(
  polled: Polled,
): Pick<TeacherSnapshot, "counts" | "firstVote" | "discussion" | "picks" | "check"> {
  const { slide } = polled.state;
  const { check } = polled.act;
  const counts = countsIn(polled, "revote");
  const isDivided = total(counts) > 0 && Math.max(...counts) / total(counts) <= maxDividedShare;
  const canDiscuss = slide === null && openPollIn(polled)?.kind === "prediction";
  return {
    counts,
    ...firstVoteIn(polled),
    ...(canDiscuss && { discussion: isDivided ? "suggested" : "possible" }),
    ...(isChoosing(polled) && { picks: picksIn(polled) }),
    ...(check &&
      (slide === "check" || slide === "answer") && {
        check: { counts: countsIn(polled, "check"), right: check.right },
      }),
  };
}

/**
 * It has every prediction, even if no answer was marked. Students can read the report during the lesson, so it has a
 * check only once they have seen the answer or left the act.
 */
export function reportedPolls(
  polled: Polled,
  isOnScreen: boolean,
): Pick<ClassReport["acts"][number], "question" | "expected" | "firstVote" | "check"> {
  const { id, predict, check } = polled.act;
  const isClosed =
    votesIn(polled, "check") !== undefined && (!isOnScreen || polled.state.finalChecks.includes(id));
  return {
    question: predict && asked(predict),
    expected: predict && countsIn(polled, "revote"),
    ...firstVoteIn(polled),
    ...(check && isClosed && { check: { ...asked(check), ...solutionOf(polled, check) } }),
  };
}
