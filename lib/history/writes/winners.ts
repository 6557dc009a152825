import { saw, type Write } from "./write";
import { replacesWholeValue } from "./write-kind";

/** Finds the write to which `lost` lost. Undefined if the trace does not show it yet. */
export type WinnerOver = (lost: Write) => Write | undefined;

/**
 * An increment survives in every total built on it, so the winner is the first write along that chain that had not
 * seen it. Results are memoised: create a new instance after the writes change.
 */
export function createWinners(write: (op: string) => Write | undefined): WinnerOver {
  const winners = new Map<Write, Write | undefined>();
  const buildsOn = (lost: Write, next: Write) => !replacesWholeValue(next.f) && saw(next, lost);

  /** Prefers the replacement at the write's own site, since other sites may differ. */
  const replacementOf = ({ beatenAt, author }: Write) =>
    write(beatenAt.get(author ?? "") ?? [...beatenAt.values()].at(-1) ?? "");

  function winnerOver(lost: Write): Write | undefined {
    const passed = new Set<Write>();
    let next = replacementOf(lost);
    for (; next !== undefined && buildsOn(lost, next) && !passed.has(next); next = winners.get(next))
      passed.add(next);
    if (next !== undefined && !saw(next, lost)) return next;
    // The local replacement may merely follow the write that beat it elsewhere.
    const beaters = [...lost.lostTo].map(write);
    return beaters.find((other) => other !== undefined && !saw(other, lost)) ?? next;
  }

  return (lost) => {
    // Iterate from the far end, because a chain of thousands of votes would overflow the stack.
    const chain: Write[] = [];
    for (let at: Write | undefined = lost; at !== undefined && !winners.has(at); at = replacementOf(at)) {
      winners.set(at, undefined);
      chain.push(at);
    }
    for (const each of chain.reverse()) winners.set(each, winnerOver(each));
    return winners.get(lost);
  };
}
