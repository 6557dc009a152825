/**
 * A site keeps every merge rule's result, but traces parents and winners only under the rule in force. After a switch
 * they are derived again, from the writes' vectors and timestamps.
 */

import { groupBy, prefixLength } from "../../../kernel/lists";
import { byHlcOrder, byLwwOrder } from "./lww-order";
import { saw, type Write } from "./write";
import { isFieldRegisterWrite } from "./write-kind";

type Order = (a: Write, b: Write) => number;

/** Updates the writes to one key whose era has changed its rule. */
export function rejudge(keyWrites: readonly Write[]): void {
  const switched = keyWrites.filter(
    ({ era, f, dot }) => dot !== null && era?.hasSwitched === true && !isFieldRegisterWrite(era.rule, f),
  );
  for (const [era, writes] of groupBy(switched, (write) => write.era)) {
    const rule = era?.rule ?? "";
    if (rule.startsWith("lww")) rank(writes, rule.startsWith("lww-hlc") ? byHlcOrder : byLwwOrder);
    else restoreCausality(writes);
  }
}

/** Under last-write-wins, a site shows the highest write that it has. */
function rank(writes: readonly Write[], order: Order): void {
  const highestSeenBy = createHighestSeen(writes, order);
  const ops = new Set(writes.map(({ op }) => op));
  const shownAt = new Map<string, Write>();
  for (const write of writes.toSorted(order))
    for (const site of write.holders.keys()) shownAt.set(site, write);
  const beatenAtOnce = new Map<Write, Write>();
  for (const write of writes) {
    const shown = highestSeenBy(write);
    if (shown !== undefined && order(shown, write) > 0) beatenAtOnce.set(write, shown);
    // A parent from an earlier era, or one that was evicted, stands.
    if (write.over === null || ops.has(write.over))
      write.over = beatenAtOnce.has(write) ? null : (shown?.op ?? null);
  }
  const parents = new Set(writes.map(({ over }) => over));
  for (const write of writes) {
    write.lostTo.clear();
    write.beatenAt.clear();
    for (const site of parents.has(write.op) ? [] : write.holders.keys()) {
      const winner = beatenAtOnce.get(write) ?? shownAt.get(site);
      if (winner === undefined || winner === write) continue;
      write.lostTo.add(winner.op);
      if (write.f !== "delete" || winner.f !== "delete") write.beatenAt.set(site, winner.op);
    }
  }
}

/** Under the other rules, no write loses to one that it has seen. */
function restoreCausality(writes: readonly Write[]): void {
  const latestSeenBy = createHighestSeen(writes, byHlcOrder);
  const byId = new Map(writes.map((write) => [write.op, write]));
  for (const write of writes) {
    const seen = [...write.lostTo].filter((op) => saw(write, byId.get(op) ?? write));
    if (seen.length === 0) continue;
    write.over = latestSeenBy(write)?.op ?? write.over;
    for (const op of seen) write.lostTo.delete(op);
    for (const [site, op] of write.beatenAt) if (seen.includes(op)) write.beatenAt.delete(site);
  }
}

/** A write has seen a prefix of each stream, so one look-up per stream finds the highest write that it has seen. */
function createHighestSeen(writes: readonly Write[], order: Order): (write: Write) => Write | undefined {
  const higher = (a: Write | undefined, b: Write | undefined) => (!a || (b && order(b, a) > 0) ? b : a);
  const streams = [...groupBy(writes, ({ dot }) => dot?.stream ?? "")].map(([stream, own]) => {
    const seqOf = ({ shadow }: Write) => shadow[stream] ?? 0;
    const inOrder = own.toSorted((a, b) => seqOf(a) - seqOf(b));
    const highest: (Write | undefined)[] = [undefined];
    for (const write of inOrder) highest.push(higher(highest.at(-1), write));
    return (write: Write) =>
      highest[prefixLength(inOrder, (each) => each !== write && seqOf(each) <= seqOf(write))];
  });
  return (write) => streams.map((highestIn) => highestIn(write)).reduce(higher, undefined);
}
