/** Which writes one site has. Its own trace may be late or have gaps, so a later write vouches for earlier ones. */

import { addToGroup } from "../../../kernel/lists";
import { SmallMap } from "../../../kernel/small-collections";
import type { Position } from "../../../protocol/position";
import { byLwwOrder } from "../../history/writes/lww-order";
import type { Write } from "../../history/writes/write";
import { isDropped, isInPastOf } from "../../history/writes/write";
import type { VotesUnderLww } from "../votes";

/** The end of a running Raft site's log, by its own report. A follower traces an entry only once it is committed. */
export type ReportedLog = { readonly end: Position; readonly committed: number };

/** A saved write whose leader has lost its disk seems lost, until the followers that have it learn that it is committed. */
export function withReportedHolders(write: Write, logs: ReadonlyMap<string, ReportedLog>): Write {
  const { place, absent, discarded, formerHolders } = write;
  if (!place || absent || discarded) return write;
  const holders = new SmallMap<string, number>();
  for (const [site, { end }] of logs)
    if (end.lsn >= place.lsn && !formerHolders.includes(site))
      holders.set(site, write.holders.get(site) ?? write.atMs);
  return holders.size === 0 ? write : { ...write, holders };
}

/** The writes of one sequence reach a site in order, or replace one another. */
function sequenceOf({ era, key, dot }: Write): string {
  return era === null ? "" : era.mode === "quorum" ? key : (dot?.stream ?? "");
}

/** Returns a test for each site. `isAlsoHeld` is what is known besides the site's own trace. */
export function createHoldingTests(writes: readonly Write[]) {
  const sequences = new Map<string, Write[]>();
  for (const write of writes) if (!isDropped(write)) addToGroup(sequences, sequenceOf(write), write);
  return (site: string, isAlsoHeld: (write: Write) => boolean) => {
    const has = (write: Write) =>
      write.holders.has(site) || (isAlsoHeld(write) && !write.formerHolders.includes(site));
    const newest = new Map([...sequences].map(([name, each]) => [name, each.findLast(has)]));
    return (write: Write) => {
      if (has(write)) return true;
      const later = newest.get(sequenceOf(write));
      return later !== undefined && !isDropped(write) && isInPastOf(later, write);
    };
  };
}

/** Under last-write-wins, a site's total consists of its latest vote and the votes that this one was added to. */
export function createLwwTotals(votes: readonly Write[], { totalOf }: VotesUnderLww) {
  const inOrder = votes.toSorted(byLwwOrder);
  const totals = new Map<string, ReadonlySet<string>>();
  return (holds: (write: Write) => boolean): ReadonlySet<string> => {
    const latest = inOrder.findLast(holds)?.op ?? "";
    const total = totals.get(latest) ?? totalOf(latest);
    totals.set(latest, total);
    return total;
  };
}

/** Returns a test of whether a write got the confirmations that its cluster waits for. */
export function createCommitTest(
  writes: readonly Write[],
  isSaved: (write: Write) => boolean,
  logs: readonly ReportedLog[],
) {
  const committed = new Map<number, number>();
  const advance = (epoch: number, lsn: number) =>
    committed.set(epoch, Math.max(lsn, committed.get(epoch) ?? 0));
  for (const log of logs) advance(log.end.epoch, log.committed);
  for (const write of writes) {
    const isApplied = write.holders.size > Number(write.holders.has(write.author ?? ""));
    if (write.place && (isApplied || isSaved(write))) advance(write.epoch, write.place.lsn);
  }
  return (write: Write) =>
    write.place ? write.place.lsn <= (committed.get(write.epoch) ?? 0) : isSaved(write);
}
