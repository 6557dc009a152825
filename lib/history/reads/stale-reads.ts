import type { TraceEvent } from "../../protocol/trace";
import { createClientOps } from "../operations";
import { isRead } from "../outcomes";
import { createRecent } from "../recent";
import { type Fate, isLoss } from "../writes/standing";
import type { Write, Writes } from "../writes/write";
import { createWriteLog } from "../writes/write-log";
import { createLackFinder, type LackFinder } from "./lacking";

/** Reads that lacked a write which had been saved before they were asked, wherever that was. */
export type StaleReads = Pick<LackFinder, "add" | "saved" | "read"> & {
  /** How many there were; `nowMs` tells which of the last reads can be judged. */
  readonly count: (nowMs: number) => number;
  /** The first of them. */
  readonly reads: () => readonly StaleRead[];
};

/** A read, and a write that it should have known of. */
export type StaleRead = {
  readonly op: string;
  readonly missed: string;
  readonly calledMs: number;
  readonly atMs: number;
};

/** A read that lacked writes, of which some may turn out to be lost. */
type Candidate = Omit<StaleRead, "missed"> & { readonly lacked: readonly string[] };

const toldMost = 200;
/** What became of a write is looked up again for so many of the last reads. */
const candidatesKept = 2_000;

/**
 * A read that lacked only writes which are lost is not stale, however late their loss shows. Counts the reads that
 * were called after `sinceMs`.
 */
export function createStaleReads(
  writeOf: (op: string) => Write | undefined,
  isLost: (op: string) => boolean,
  sinceMs: () => number,
): StaleReads {
  let settled = 0;
  const isCounted = (read: Candidate) => read.calledMs >= sinceMs() && missedBy(read) !== undefined;
  const missedBy = ({ lacked }: Candidate) => lacked.find((op) => !isLost(op));
  const recent = createRecent<string, Candidate>(candidatesKept, (oldest) => {
    if (isCounted(oldest)) settled += 1;
  });
  const candidates = () => [...recent.entries.values()];
  const { add, saved, read, settle } = createLackFinder(writeOf, ({ call, end }, lacked) => {
    if (lacked.length === 0) recent.forget(end.id);
    else recent.set(end.id, { op: end.id, lacked, calledMs: call.atMs, atMs: end.atMs });
  });
  return {
    add,
    saved,
    read,
    count(nowMs) {
      settle(nowMs);
      return settled + candidates().filter(isCounted).length;
    },
    reads: () =>
      candidates()
        .flatMap((each): readonly StaleRead[] => {
          const missed = missedBy(each);
          const { op, calledMs, atMs } = each;
          return missed === undefined ? [] : [{ op, missed, calledMs, atMs }];
        })
        .slice(0, toldMost),
  };
}

/** What one reading of a trace tells of its writes, and of the reads that lacked some of them. */
type WritesAndReads = {
  readonly writes: Writes;
  /**
   * Reads that lacked a write which had been saved before they were asked, wherever that was (A3). Lost writes do
   * not count: what returned an older version then was a loss, not a late replica.
   */
  readonly staleReads: (fates: ReadonlyMap<string, Fate>) => number;
};

export function writesAndReadsOf(events: readonly TraceEvent[]): WritesAndReads {
  const log = createWriteLog();
  const ops = createClientOps();
  const lacking = new Map<string, readonly string[]>();
  const reads = createLackFinder(log.get, ({ end }, writes) => void lacking.set(end.id, writes));
  for (const event of events) {
    reads.add(event);
    log.add(event);
    const operation = ops.add(event);
    if (operation === null) continue;
    if (isRead(operation.end.f)) reads.read(operation);
    else if (operation.end.kind === "ok") reads.saved(operation);
  }
  reads.settle(Number.POSITIVE_INFINITY);
  return {
    writes: log.all(),
    staleReads: (fates) =>
      [...lacking.values()].filter((writes) => writes.some((op) => !isLoss(fates.get(op)))).length,
  };
}
