/** What was kept in place of a write that lost a conflict. */

import type { SideWrites } from "../cluster/partitions";
import type { Judge } from "./judge";
import { addToGroup } from "./key-state";
import { byLwwOrder } from "./lww-order";
import { type Divergence, groupBySide } from "./sides";
import { isDropped, saw, siteOf, type Write } from "./write";
import { isFieldRegisterWrite } from "./write-kind";

/** `keptSide` is the side that won, if the loser's whole side of a partition lost. */
type Winner = { readonly write: Write; readonly keptSide?: SideWrites };

/** Undefined if the trace does not show a winner yet. */
export type WinnerOver = (lost: Write) => Winner | undefined;

/** Results are memoised: create a new instance after the writes change. */
export function createWinners(judge: Judge, apart: Divergence | null): WinnerOver {
  const lostOps = new Set(judge.lost().map(({ op }) => op));
  const isKept = (write: Write) => !lostOps.has(write.op) && !isDropped(write);
  const byKey = new Map<string, Write[]>();
  for (const write of lostOps.size === 0 ? [] : judge.attempts()) addToGroup(byKey, write.key, write);
  const known = new Map<string, ReturnType<typeof winnersAmong>>();
  const lastBeforeHeal = new Map<SideWrites, Write | undefined>();

  /** A partition may deepen, so two of its sides may still have been together when the write was made. */
  function hadReached(lost: Write, side: SideWrites): boolean {
    if (apart === null || apart.partition.sides.some(({ offline }) => offline)) return false;
    const isOwn = (write: Write) =>
      write.atMs < (apart.partition.healedMs ?? Infinity) && apart.sideOf(write) === side;
    if (!lastBeforeHeal.has(side)) lastBeforeHeal.set(side, judge.attempts().findLast(isOwn));
    const last = lastBeforeHeal.get(side);
    return last !== undefined && saw(last, lost);
  }

  return (lost) => {
    const winners = known.get(lost.key) ?? winnersAmong(byKey.get(lost.key) ?? [], isKept, apart);
    known.set(lost.key, winners);
    const { nextKept, ofMerge } = winners;
    const hasMet = (write: Write) => write.holders.has(siteOf(lost)) || lost.holders.has(siteOf(write));
    const side = apart?.sideOf(lost);
    const isAcross = ofMerge && side && side !== ofMerge.keptSide && !hadReached(lost, ofMerge.keptSide);
    if (isAcross && hasMet(ofMerge.write)) return ofMerge;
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

function winnersAmong(writes: readonly Write[], isKept: (write: Write) => boolean, apart: Divergence | null) {
  const inOrder = writes.toSorted(byLwwOrder);
  const bySide = groupBySide(apart, inOrder);
  // A side that has returned goes on writing with the others, so the last writer's side is not always the winner.
  const keptShare = (own: readonly Write[]) => own.filter(isKept).length / own.length;
  const [[keptSide] = []] = [...bySide].sort(([, a], [, b]) => keptShare(b) - keptShare(a));
  const write = inOrder.findLast((each) => isKept(each) && apart?.sideOf(each));
  return { nextKept: nextKeptIn(inOrder, isKept), ofMerge: write && keptSide && { write, keptSide } };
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
