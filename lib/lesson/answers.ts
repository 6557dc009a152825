import type { ActResult } from "../protocol/lab/lesson";
import type { Measures } from "../protocol/lab/measures";
import type { Act, Prediction } from "./schema";

/** Index of the correct answer: the first whose upper bound covers the measured value. Null if there is none. */
export function correctAnswerOf({ truth }: Prediction, measures: Measures): number | null {
  const measured = measures[truth.metric];
  if (measured === null) return null;
  const answer = truth.upTo.findIndex((bound) => measured <= bound);
  return answer === -1 ? null : answer;
}

/** The answers consistent with the act's `expect` bounds. All qualify if it sets none for the predicted metric. */
export function expectedAnswers({ predict, expect }: Pick<Act, "predict" | "expect">): readonly number[] {
  if (predict === null) return [];
  const { metric, upTo } = predict.truth;
  const expectations = expect.flatMap((each) => ("metric" in each && each.metric === metric ? [each] : []));
  return upTo.flatMap((bound, answer) => {
    const above = upTo[answer - 1] ?? -Infinity;
    const isAllowed = expectations.every(
      ({ atLeast, atMost, equals }) =>
        (equals ?? atLeast ?? -Infinity) <= bound && (equals ?? atMost ?? Infinity) > above,
    );
    return isAllowed ? [answer] : [];
  });
}

/** The yearly downtime budget at five nines. */
export const fiveNinesBudgetMs = 315_000;

const outagesPerYear = ({ downMs }: ActResult) =>
  downMs < 1 ? null : `Five nines allow that ${times(Math.floor(fiveNinesBudgetMs / downMs))} a year.`;
const price = ({ lostWrites }: ActResult) => `The ${lostWrites > 0 ? "older" : "newer"} price wins.`;
const twoPrimaries = ({ sides = [], leaderChanges = 0 }: ActResult) =>
  leaderChanges > 0 && sides.filter(({ canSave }) => canSave).length > 1 ? "Two primaries at once." : null;
const tent = ({ lostWrites }: ActResult) => (lostWrites > 0 ? "The tent is back." : "The tent stays out.");
const healthyDatabase = ({ gone = [], downMs }: ActResult) =>
  downMs > 0 && gone.length === 0 ? "No database server failed." : null;
const secondBalancer = ({ refused, saved }: ActResult) =>
  saved > 0 && refused === 0 ? "The second balancer carried on." : null;
const conflicts = ({ lostWrites }: ActResult) =>
  lostWrites > 0 ? "Clients overwrote their own votes." : "There were no conflicts.";

/** Result sentences that answer an act's specific question, by act id. */
const answers: Readonly<Record<string, (result: ActResult) => string | null>> = {
  "somebody-comes": outagesPerYear,
  "by-itself": outagesPerYear,
  "old-price": price,
  "clocks-that-learn": price,
  "the-tent-is-back": tent,
  "the-tent-stays-out": tent,
  "no-fencing": twoPrimaries,
  "one-balancer": healthyDatabase,
  "two-balancers": secondBalancer,
  "sticky-sessions": conflicts,
  "clients-move": conflicts,
};

/** Null if the standard result metrics already answer the act's question. */
export function actSpecificAnswer(act: string, result: ActResult): string | null {
  return (Object.hasOwn(answers, act) ? answers[act] : undefined)?.(result) ?? null;
}

export function times(count: number): string {
  return count === 1 ? "once" : `${count} times`;
}
