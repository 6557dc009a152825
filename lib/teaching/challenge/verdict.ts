import type { Attempt } from "./attempt";
import { outcomeOf } from "./outcome";
import { type AttemptRun, runAttempt } from "./run";
import { type Challenge, maxMoves } from "./schema";
import { describeTurn } from "./turns";

export type Verdict = {
  readonly won: boolean;
  /** The result in terms of the goal, such as "4 acknowledged writes were lost." */
  readonly headline: string;
  /** How that came about, or what happened instead. */
  readonly detail: string;
  /** What changed during each move's turn. */
  readonly changes: readonly string[];
  /** What happened between the last turn and the repair. */
  readonly ending: string;
  /** The challenge's comment on exactly this sequence, if it has one. */
  readonly aside: string | null;
};

/** Simulates the attempt and reports whether it reached the goal. */
export function wins(attempt: Attempt): boolean {
  return runAttempt(attempt).won;
}

/** Simulates the attempt and explains its result. */
export function judgeAttempt(attempt: Attempt): Verdict {
  return verdictOf(runAttempt(attempt));
}

export function verdictOf(run: AttemptRun): Verdict {
  const { challenge, moves, fix } = run.attempt;
  const { headline, detail } = outcomeOf(run);
  const played = moves.map(({ id }) => id).join();
  const aside = fix === null ? challenge.asides.find((each) => each.moves.join() === played) : undefined;
  return {
    won: run.won,
    headline,
    detail,
    changes: moves.map((_, i) => describeTurn(run, i)),
    ending: describeTurn(run, moves.length),
    aside: aside?.text ?? null,
  };
}

/** Judges the answer "The claim is true". No single run can confirm it, so this relies on the exhaustive proof. */
export function judgeHolds({ answer, moves, winsByLength }: Challenge): {
  readonly isCorrect: boolean;
  readonly text: string;
} {
  if (answer === "breaks")
    return { isCorrect: false, text: "This claim can be broken with the moves you have." };
  const total = winsByLength.reduce((sum, _, i) => sum + moves.length ** (i + 1), 0);
  return {
    isCorrect: true,
    text: `None of the ${total.toLocaleString("en-GB")} sequences of up to ${maxMoves} moves breaks this claim.`,
  };
}
