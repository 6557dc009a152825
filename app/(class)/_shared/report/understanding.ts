import type { ClassReport } from "@/lib/protocol/lab/class-report";

type Act = ClassReport["acts"][number];

/** How many of those who answered were right. */
export type Score = { readonly right: number; readonly all: number; readonly percent: number };

function scoreOf(counts: readonly number[] | null | undefined, answer: number | null = null): Score | null {
  const all = counts?.reduce((sum, count) => sum + count, 0) ?? 0;
  if (all === 0 || answer === null) return null;
  const right = counts?.[answer] ?? 0;
  return { right, all, percent: Math.round((100 * right) / all) };
}

/** A score is null if that poll was not held, nobody answered, or the run marked no answer. */
export function scoresOf({ firstVote, expected, result, check }: Act) {
  // `expected` has the latest answers, which are the second ones if the class discussed the question.
  const [first, second] = firstVote ? [firstVote, expected] : [expected, null];
  return {
    first: scoreOf(first, result?.verdict.truth),
    second: scoreOf(second, result?.verdict.truth),
    check: scoreOf(check?.counts, check?.right),
  };
}

export const understoodPercent = 70;

export const ideaOf = ({ takeaway, title }: Act) => takeaway?.term ?? title;

/**
 * The acts to go over again, weakest first. Predictions come before the explanation and are meant to surprise, so they
 * count only if no check was answered, and then only the hardest.
 */
export function actsToRepeat(acts: readonly Act[]) {
  const isChecked = acts.some((act) => scoresOf(act).check !== null);
  const weak = acts
    .flatMap((act) => {
      const { first, second, check } = scoresOf(act);
      const score = isChecked ? check : (second ?? first);
      return score !== null && score.percent < understoodPercent ? [{ act, score }] : [];
    })
    .sort((a, b) => a.score.percent - b.score.percent);
  return { isChecked, weak: isChecked ? weak : weak.slice(0, 1) };
}
