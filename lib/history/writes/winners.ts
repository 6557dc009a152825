import { saw, type Write } from "./write";
import { isWhole } from "./write-kind";

/** Tells to which write one was lost; undefined where the trace does not say, or not yet. */
export type WinnerOver = (lost: Write) => Write | undefined;

/**
 * A vote that the next one was added to is not lost to that one: it lives on in its total, and dies with the last
 * total that had it. The winner is the first write on that way which had not seen it. Answers are remembered, so this
 * holds for the writes as they stand now.
 */
export function createWinners(write: (op: string) => Write | undefined): WinnerOver {
  const winners = new Map<Write, Write | undefined>();
  const goesOn = (lost: Write, next: Write) => !isWhole(next.f) && saw(next, lost);

  /** What replaced it where it was made; at other sites others may have replaced it first. */
  const after = ({ beatenAt, author }: Write) =>
    write(beatenAt.get(author ?? "") ?? [...beatenAt.values()].at(-1) ?? "");

  function winnerOver(lost: Write): Write | undefined {
    const passed = new Set<Write>();
    let next = after(lost);
    for (; next !== undefined && goesOn(lost, next) && !passed.has(next); next = winners.get(next))
      passed.add(next);
    // What replaced it here may only have come after what beat it elsewhere.
    const beaters = [next, ...[...lost.yieldedTo].map(write)];
    return beaters.find((other) => other !== undefined && !saw(other, lost)) ?? next;
  }

  return (lost) => {
    // From the far end, and without recursion: thousands of votes stand on one another.
    const way: Write[] = [];
    for (let at: Write | undefined = lost; at !== undefined && !winners.has(at); at = after(at)) {
      winners.set(at, undefined);
      way.push(at);
    }
    for (const each of way.reverse()) winners.set(each, winnerOver(each));
    return winners.get(lost);
  };
}
