import { isRead } from "../../../cluster/trace/outcomes";
import { createRecent } from "../../../kernel/recent";
import { authorOf, isBackground } from "../../../protocol/seat-name";
import type { TraceEvent } from "../../../protocol/trace";
import { createClientOps } from "../operations";
import type { OpFilter } from "../uncounted-requests";
import { createWriteLog, type WriteLog } from "../writes/write-log";
import { createMissedWriteFinder, type MissedWriteFinder } from "./missed-writes";

/** Tracks reads that missed a write acknowledged, at any site, before they began. */
export type StaleReads = Pick<MissedWriteFinder, "add" | "saved" | "read" | "isPending"> & {
  /** Counts the stale reads that are decidable at `nowMs`. */
  readonly count: (nowMs: number) => StaleCounts;
  /** The same for one site's answers, as of the last call to `count`. */
  readonly servedBy: (site: string) => StaleCounts;
  /** Counts the retained stale reads by seat name. */
  readonly bySeat: () => Readonly<Record<string, number>>;
  /** The oldest retained stale reads, up to `maxListed`. */
  readonly reads: (isWanted?: OpFilter) => readonly StaleRead[];
};

/** `own` counts the reads that missed a write of their own session. */
type StaleCounts = Readonly<Record<"all" | "foreground" | "own" | "ownForeground", number>>;

/** A read and the write that it missed. */
export type StaleRead = {
  readonly op: string;
  readonly missed: string;
  readonly calledMs: number;
  readonly atMs: number;
};

/** A read that lacked writes, of which some may turn out to be lost. */
type Candidate = Omit<StaleRead, "missed"> & {
  readonly site: string | null;
  readonly missedWrites: readonly string[];
};

const none: StaleCounts = { all: 0, foreground: 0, own: 0, ownForeground: 0 };
const maxListed = 200;
/** This many recent reads are re-evaluated as write outcomes change. */
const maxCandidates = 2_000;

/**
 * Counts reads invoked after `sinceMs`. A read that missed only lost writes is not stale, however late the loss
 * appears.
 */
export function createStaleReads(
  writeOf: WriteLog["get"],
  isLost: (op: string) => boolean,
  sinceMs: () => number,
  limit = maxCandidates,
): StaleReads {
  /** Stale reads evicted from `recent`, whose verdict is final. */
  let settled = none;
  const settledAt = new Map<string | null, StaleCounts>();
  function plus(counts: StaleCounts, { op, missedWrites }: Candidate): StaleCounts {
    const session = op.slice(0, op.lastIndexOf(":") + 1);
    const isOwn = missedWrites.some((write) => write.startsWith(session) && !isLost(write));
    return {
      all: counts.all + 1,
      foreground: counts.foreground + Number(!isBackground(op)),
      own: counts.own + Number(isOwn),
      ownForeground: counts.ownForeground + Number(isOwn && !isBackground(op)),
    };
  }
  const isCounted = (read: Candidate) => read.calledMs >= sinceMs() && missedBy(read) !== undefined;
  const missedBy = ({ missedWrites }: Candidate) => missedWrites.find((op) => !isLost(op));
  const recent = createRecent<string, Candidate>(limit, (oldest) => {
    if (!isCounted(oldest)) return;
    settled = plus(settled, oldest);
    settledAt.set(oldest.site, plus(settledAt.get(oldest.site) ?? none, oldest));
  });
  const candidates = () => [...recent.entries.values()];
  const { settle, ...finder } = createMissedWriteFinder(writeOf, ({ call, end }, missedWrites) => {
    if (missedWrites.length === 0) recent.forget(end.id);
    else
      recent.set(end.id, {
        op: end.id,
        site: end.servedBy,
        missedWrites,
        calledMs: call.atMs,
        atMs: end.atMs,
      });
  });
  return {
    ...finder,
    count(nowMs) {
      settle(nowMs);
      return candidates().filter(isCounted).reduce(plus, settled);
    },
    servedBy: (site) =>
      candidates()
        .filter((each) => each.site === site && isCounted(each))
        .reduce(plus, settledAt.get(site) ?? none),
    bySeat() {
      const counts: Record<string, number> = {};
      for (const seat of candidates()
        .filter(isCounted)
        .flatMap(({ op }) => authorOf(op) ?? []))
        counts[seat] = (counts[seat] ?? 0) + 1;
      return counts;
    },
    reads: (isWanted = () => true) =>
      candidates()
        .flatMap((each): readonly StaleRead[] => {
          const missed = missedBy(each);
          const { op, calledMs, atMs } = each;
          return missed === undefined || !isWanted(op) ? [] : [{ op, missed, calledMs, atMs }];
        })
        .slice(0, maxListed),
  };
}

/** The writes and the stale reads (A3) of a whole trace. `isLost` is asked only once the reads are counted. */
export function writesAndReadsOf(
  events: readonly TraceEvent[],
  isLost: (op: string) => boolean,
  sinceMs = -Infinity,
) {
  const log = createWriteLog();
  const ops = createClientOps();
  const reads = createStaleReads(log.get, isLost, () => sinceMs, Infinity);
  for (const event of events) {
    reads.add(event);
    log.add(event);
    const operation = ops.add(event);
    if (operation === null || operation.call.atMs < sinceMs) continue;
    if (isRead(operation.end.f)) reads.read(operation);
    else if (operation.end.kind === "ok") reads.saved(operation);
  }
  return { writes: log.all(), staleReads: () => reads.count(Infinity).all };
}
