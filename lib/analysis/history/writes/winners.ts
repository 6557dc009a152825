/** What was kept in place of a write that lost a conflict. */

import type { Side } from "../../../cluster/faults/sides";
import { groupBy } from "../../../kernel/lists";
import type { Judge } from "./judge";
import { byLwwOrder } from "./lww-order";
import { type Divergence, groupBySide } from "./sides";
import { isDropped, saw, siteOf, type Write } from "./write";
import { isFieldRegisterWrite } from "./write-kind";

/** `keptSide` is the side that won, if the loser's whole side of a partition, `lostSide`, lost. */
type Winner = { readonly write: Write; readonly keptSide?: Side; readonly lostSide?: Side };

/** Undefined if the trace does not show a winner yet. */
export type WinnerOver = (lost: Write) => Winner | undefined;

/** Results are memoised: create a new instance after the writes change. */
export function createWinners(judge: Judge, apart: Divergence | null): WinnerOver {
  const lostOps = new Set(judge.lost().map(({ op }) => op));
  const isKept = (write: Write) => !lostOps.has(write.op) && !isDropped(write);
  const writes = lostOps.size === 0 ? [] : judge.attempts();
  const byKey = groupBy(writes, ({ key }) => key);
  const hadSeen = createSeenTest(writes, apart);
  const known = new Map<string, ReturnType<typeof winnersAmong>>();

  return (lost) => {
    const winners = known.get(lost.key) ?? winnersAmong(byKey.get(lost.key) ?? [], isKept, apart);
    known.set(lost.key, winners);
    const { nextKept, acrossOf } = winners;
    const hasMet = (write: Write) => write.holders.has(siteOf(lost)) || lost.holders.has(siteOf(write));
    const across = acrossOf(lost);
    if (across?.keptSide && hasMet(across.write) && !hadSeen(across.keptSide, lost)) return across;
    // A vote survives in every total built on it, so the write that beat it may never have met it.
    const rule = lost.era?.rule ?? "";
    const next =
      rule.startsWith("lww") && !isFieldRegisterWrite(rule, lost.f) ? nextKept.get(lost) : undefined;
    const beaters = [...lost.lostTo].flatMap((op) => judge.write(op) ?? []);
    const rivals = [...beaters, ...(next && hasMet(next) ? [next] : [])].filter((other) => !saw(other, lost));
    const write = rivals.find(isKept) ?? rivals[0] ?? beaters.at(-1);
    return write && { write };
  };
}

/** Tests whether a side had received a write before the first repair. If so, a later cut separated it from the writer. */
function createSeenTest(writes: readonly Write[], apart: Divergence | null) {
  const endMs = Math.min(...(apart?.partition.separations ?? []).map(({ toMs }) => toMs ?? Infinity));
  const bySide = groupBySide(
    apart,
    writes.filter(({ atMs }) => atMs < endMs),
  );
  return (side: Side, write: Write) => {
    const last = bySide.get(side)?.at(-1);
    return last !== undefined && saw(last, write);
  };
}

function winnersAmong(writes: readonly Write[], isKept: (write: Write) => boolean, apart: Divergence | null) {
  const inOrder = writes.toSorted(byLwwOrder);
  const isKeptApart = (write: Write) => isKept(write) && apart?.sideOf(write) !== undefined;
  const nextApart = nextKeptIn(inOrder, isKeptApart);
  const kept = inOrder.filter(isKeptApart);
  const keptBySide = groupBySide(apart, kept);

  /** The final winner's last write. If that side made or saw the lost write, the side that first overwrote it is used. */
  function acrossOf(lost: Write): Winner | undefined {
    const side = apart?.sideOf(lost);
    const rival = [kept.at(-1), nextApart.get(lost)].find(
      (each) => each && apart?.sideOf(each) !== side && !saw(each, lost),
    );
    const keptSide = rival && apart?.sideOf(rival);
    const write = keptSide && keptBySide.get(keptSide)?.at(-1);
    return side && write ? { write, keptSide, lostSide: side } : undefined;
  }
  return { nextKept: nextKeptIn(inOrder, isKept), acrossOf };
}

/** Under last-write-wins, a lost write was replaced by the next one in order that was kept. */
export function nextKeptIn<Item>(inOrder: readonly Item[], isKept: (item: Item) => boolean): Map<Item, Item> {
  const next = new Map<Item, Item>();
  const waiting: Item[] = [];
  for (const item of inOrder) {
    if (!isKept(item)) waiting.push(item);
    else for (const lost of waiting.splice(0)) next.set(lost, item);
  }
  return next;
}
