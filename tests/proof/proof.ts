import { type Challenge, type Fix, type Move, maxMoves } from "../../lib/teaching/challenge/schema";
import { wins } from "../../lib/teaching/challenge/verdict";

/** The result of playing every sequence up to some length against one cluster. */
type Proof = {
  readonly sequences: number;
  readonly winsByLength: readonly number[];
  readonly shortestWin: readonly string[] | null;
  /** Where the challenge's file disagrees with the simulator. */
  readonly problems: readonly string[];
};

/** Checks what the file says about the original cluster or one fix, as far as `depth` moves can. */
export function prove(challenge: Challenge, fix: Fix | null, depth: number): Proof {
  // A fix with a counterexample makes no claim about sequences longer than both it and par.
  const claimedDepth = fix?.counterexample
    ? Math.max(challenge.par ?? 0, fix.counterexample.length)
    : maxMoves;
  const levels = Array.from({ length: Math.min(depth, claimedDepth) }, (_, i) =>
    sequencesOf(challenge.moves, i + 1),
  );
  const winners = levels.map((level) =>
    level.filter((moves) => wins({ challenge, moves, fix })).map((moves) => moves.map(({ id }) => id)),
  );
  return {
    sequences: levels.flat().length,
    winsByLength: winners.map((level) => level.length),
    shortestWin: winners.flat()[0] ?? null,
    problems: winners.flatMap((level, i) => problemsAt(challenge, fix, i + 1, level)),
  };
}

function sequencesOf(moves: readonly Move[], length: number): readonly (readonly Move[])[] {
  if (length === 0) return [[]];
  return sequencesOf(moves, length - 1).flatMap((prefix) => moves.map((move) => [...prefix, move]));
}

function problemsAt(
  challenge: Challenge,
  fix: Fix | null,
  length: number,
  winners: readonly (readonly string[])[],
): readonly string[] {
  const problems: string[] = [];
  for (const expected of new Set(claimedWins(challenge, fix, length))) {
    if (expected !== winners.length)
      problems.push(`wins of length ${length}: expected ${expected}, found ${winners.length}`);
  }
  const stored = fix === null ? challenge.solution : fix.counterexample;
  if (stored?.length === length && !winners.some((ids) => ids.join() === stored.join()))
    problems.push(`expected ${stored.join()} to win`);
  return problems;
}

/** Every number that the file states or implies for the wins of this length. */
function claimedWins({ par, winsByLength }: Challenge, fix: Fix | null, length: number): readonly number[] {
  if (fix === null) return winsByLength.slice(length - 1, length);
  const isSafe = fix.counterexample === null || (fix.result === "stops" && length <= (par ?? 0));
  return [...(isSafe ? [0] : []), ...(length === par ? [fix.winsAtPar] : [])];
}
