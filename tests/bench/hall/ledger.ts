import type { ActResult } from "../../../lib/protocol/lab/lesson";
import type { Outcome } from "../../../lib/protocol/operation";

/** One tap as its student saw it. `answer` is "ok" or an error code, and `total` is the count that came with it. */
export type Tap = {
  readonly atMs: number;
  readonly answer: string;
  readonly epoch: number;
  readonly total: number;
};

/** Each student's taps in one act, recorded without using the server's trace. */
export type Ledger = readonly (readonly Tap[])[];

export function tapOf(atMs: number, outcome: Outcome): Tap {
  const { epoch, value } = outcome;
  const answer = outcome.status === "ok" ? "ok" : outcome.error;
  return { atMs, answer, epoch, total: Number(value) };
}

export const acknowledged = (taps: readonly Tap[]) => taps.filter(({ answer }) => answer === "ok");
export const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

/** For example "2950 ok, 50 TIMEOUT". */
export function describeAnswers(ledger: Ledger): string {
  const counts = new Map<string, number>();
  for (const { answer } of ledger.flat()) counts.set(answer, (counts.get(answer) ?? 0) + 1);
  return [...counts].map(([answer, count]) => `${count} ${answer}`).join(", ");
}

/** Lists the disagreements between the ledger, the act's result and each student's number of receipts. */
export function audit(ledger: Ledger, receipts: readonly number[], result: ActResult): readonly string[] {
  const saved = ledger.map(acknowledged);
  const differ = (what: string, actual: number, expected: number) =>
    actual === expected ? [] : [`${what}: ${actual}, expected ${expected}`];
  const lost = result.failover === undefined ? null : lostInFailover(saved);
  return [
    ...differ("saved votes in the result", result.writes.saved, saved.flat().length),
    ...differ("votes unaccounted for", result.requests.unknownWrites, 0),
    ...differ("receipts", sum(receipts), result.writes.lost),
    // Students cannot tell which votes last-write-wins discarded, only that they lost no more than they saved.
    ...receipts.flatMap((count, i) =>
      differ(`receipts of student ${i + 1}`, count, lost?.[i] ?? Math.min(count, saved[i]?.length ?? 0)),
    ),
  ];
}

/** The new primary counts on from the last vote that reached it, so older votes with a higher total were lost. */
function lostInFailover(saved: Ledger): readonly number[] {
  const all = saved.flat();
  const lastEpoch = Math.max(...all.map(({ epoch }) => epoch));
  const resumedAt = Math.min(...all.filter(({ epoch }) => epoch === lastEpoch).map(({ total }) => total));
  return saved.map(
    (taps) => taps.filter(({ epoch, total }) => epoch < lastEpoch && total >= resumedAt).length,
  );
}

/** The answer to a tap that was not sent, because it was not the student's turn. */
export const heldBack = "held back by the page";
