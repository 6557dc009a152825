import type { Measures } from "../../protocol/lab/measures";
import type { Act, Prediction } from "./schema";

/** Index of the measured answer: the first whose upper bound covers the measured value. Null if there is none. */
export function correctAnswerOf({ truth }: Prediction, measures: Measures): number | null {
  const measured = measures[truth.metric];
  if (measured === null) return null;
  const answer = truth.upTo.findIndex((bound) => measured <= bound);
  return answer === -1 ? null : answer;
}

/** The measured answer, provided that the act expects it. */
export function markedAnswerOf(act: Pick<Act, "predict" | "expect">, measures: Measures): number | null {
  const answer = act.predict && correctAnswerOf(act.predict, measures);
  return answer !== null && expectedAnswers(act).includes(answer) ? answer : null;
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
