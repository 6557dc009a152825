import type { PodMetrics } from "../../protocol/lab/snapshot";
import type { TraceEvent } from "../../protocol/trace";
import { type CompletedOp, createClientCompletions } from "../operations";
import { isRead } from "../outcomes";
import { createRecent } from "../recent";
import { inferKeyState, isLoss, type LedgerOutcome } from "./key-state";
import type { Write } from "./write";
import { createWriteLog } from "./write-log";
import { isSilentConflict, outcomesForKey } from "./write-outcomes";

/**
 * Classifies writes during a run, inferring the sites' state from the trace. The final report applies the same rules
 * (`outcomesForKey`) to their actual state.
 */
export type Judge = {
  readonly add: (event: TraceEvent) => void;
  readonly write: (op: string) => Write | undefined;
  /** The numbers of lost acknowledged writes and of writes overwritten by a concurrent one. */
  readonly counts: () => { readonly lostWrites: number; readonly silentConflicts: number };
  /** Restores a checkpoint. */
  readonly restore: (counts: Pick<PodMetrics, "lostWrites" | "silentConflicts">) => void;
  /** Lost acknowledged writes, oldest first. */
  readonly lost: () => readonly JudgedLoss[];
  /**
   * True once these sites have all reported every write up to `untilMs`, so that no merges are pending. Always true
   * outside active-active mode.
   */
  readonly hasCaughtUp: (sites: readonly string[], untilMs: number) => boolean;
  /** The outcome as of the last call to `counts` or `lost`. */
  readonly writeOutcomeOf: (op: string) => LedgerOutcome | undefined;
};

/**
 * An acknowledged write that is lost: `erased` with the log or disk that had it, or `silentlyLost` to a write whose
 * author had not seen it.
 */
export type JudgedLoss = Write & { readonly outcome: "erased" | "silentlyLost" };

/** Older writes are evicted and keep their last outcome. */
export const maxTrackedWrites = 20_000;

type KeyVerdicts = {
  readonly outcomes: ReadonlyMap<string, LedgerOutcome>;
  readonly lost: readonly JudgedLoss[];
  readonly conflicts: number;
};

/** Re-evaluates only the keys that have changed. */
export function createJudge(): Judge {
  const log = createWriteLog();
  const completionIn = createClientCompletions();
  const ends = createRecent<string, "ok" | "fail" | "unknown">(2 * maxTrackedWrites);
  const keys = new Map<string, KeyVerdicts>();
  /** Counts for writes that are not in `log`: evicted, or restored from a checkpoint. */
  const settled = { lostWrites: 0, silentConflicts: 0 };
  let dirtyKeys = new Set<string>();

  function judge(key: string): void {
    const keyWrites = log.on(key);
    const outcomes = outcomesForKey(keyWrites, inferKeyState(keyWrites));
    const lost: JudgedLoss[] = [];
    let conflicts = 0;
    for (const write of keyWrites) {
      const outcome = outcomes.get(write.op);
      if (isSilentConflict(outcome, write, ends.get(write.op))) conflicts += 1;
      if (isLoss(outcome) && ends.get(write.op) === "ok") lost.push({ outcome, ...write });
    }
    keys.set(key, { outcomes, lost, conflicts });
  }

  function catchUp(): void {
    const changed = new Set([...log.takeChanged(), ...dirtyKeys]);
    dirtyKeys = new Set();
    for (const key of changed) judge(key);
    if (log.size() <= maxTrackedWrites) return;
    for (const write of log.forget(maxTrackedWrites * 0.9)) {
      const { op, key } = write;
      const outcome = keys.get(key)?.outcomes.get(op);
      if (isSilentConflict(outcome, write, ends.get(op))) settled.silentConflicts += 1;
      if (isLoss(outcome) && ends.get(op) === "ok") settled.lostWrites += 1;
    }
    catchUp();
  }

  function counts(): { lostWrites: number; silentConflicts: number } {
    catchUp();
    const sum = { ...settled };
    for (const { lost, conflicts } of keys.values()) {
      sum.lostWrites += lost.length;
      sum.silentConflicts += conflicts;
    }
    return sum;
  }

  return {
    add(event) {
      log.add(event);
      const end = completionIn(event);
      if (end === null || isRead(end.f)) return;
      ends.set(end.id, end.kind);
      dirtyKeys.add(end.key);
    },
    write: log.get,
    counts,
    restore({ lostWrites, silentConflicts }) {
      const now = counts();
      settled.lostWrites += lostWrites - now.lostWrites;
      settled.silentConflicts += silentConflicts - now.silentConflicts;
    },
    lost() {
      catchUp();
      return [...keys.values()].flatMap(({ lost }) => lost).sort((a, b) => a.atMs - b.atMs);
    },
    hasCaughtUp(sites, untilMs) {
      const isAwaited = ({ era, atMs, holders }: Write) =>
        era?.mode === "active-active" && atMs <= untilMs && sites.some((site) => holders.has(site));
      return [...log.all().values()]
        .filter(isAwaited)
        .every(({ holders }) => sites.every((site) => holders.has(site)));
    },
    writeOutcomeOf: (op) => keys.get(log.get(op)?.key ?? "")?.outcomes.get(op),
  };
}

/**
 * Acknowledged writes that appear in no site's trace, because their holders failed before reporting. Their outcome is
 * unknown.
 */
export type UnreportedWrites = {
  readonly add: (event: TraceEvent) => void;
  /** Records an acknowledged write. `isReported` is true if a site has already traced it. */
  readonly saved: (write: CompletedOp, isReported: boolean) => void;
  readonly count: (nowMs: number) => number;
};

/** In a live run the sites' traces arrive later than the clients' answers, by up to this many ms. */
const lateMs = 5_000;
const maxUnreported = 20_000;

export function createUnreportedWrites(): UnreportedWrites {
  const ackedMs = createRecent<string, number>(maxUnreported);
  return {
    add(event) {
      if (event.kind === "append" || event.kind === "apply") ackedMs.forget(event.op);
    },
    saved({ end }, isReported) {
      // A no-op, such as deleting an absent key, is never logged.
      if (!isReported && end.kind === "ok" && end.version === end.id) ackedMs.set(end.id, end.atMs);
    },
    count: (nowMs) => [...ackedMs.entries.values()].filter((atMs) => atMs < nowMs - lateMs).length,
  };
}
