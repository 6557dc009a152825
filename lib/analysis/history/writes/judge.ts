import { isArrival, isRead } from "../../../cluster/trace/outcomes";
import { createRecent } from "../../../kernel/recent";
import type { PodMetrics } from "../../../protocol/lab/snapshot";
import type { TraceEvent } from "../../../protocol/trace";
import { createClientCompletions } from "../operations";
import { childrenIn, inferKeyState, isLoss, type LedgerOutcome } from "./key-state";
import { createVoteArchive, type EvictedWrite, isLwwVote, keepsParent } from "./vote-archive";
import type { Write } from "./write";
import { createWriteLog, type WriteLog } from "./write-log";
import { isSilentConflict, outcomesForKey } from "./write-outcomes";

/**
 * Classifies writes during a run, inferring the sites' state from the trace. The final report applies the same rules
 * (`outcomesForKey`) to their actual state.
 */
export type Judge = {
  readonly add: (event: TraceEvent) => void;
  readonly write: WriteLog["get"];
  /** The numbers of lost acknowledged writes and of writes overwritten by a concurrent one. */
  readonly counts: () => { readonly lostWrites: number; readonly silentConflicts: number };
  /** The tracked writes that `silentConflicts` counts, as of the last call to `counts` or `lost`. */
  readonly conflicting: () => readonly string[];
  /** Restores a checkpoint. Events before `gapUntilMs` are missing. */
  readonly restore: (counts: Pick<PodMetrics, "lostWrites" | "silentConflicts">, gapUntilMs: number) => void;
  /** Lost acknowledged writes, oldest first. */
  readonly lost: () => readonly JudgedLoss[];
  /**
   * True once these sites have all reported every write up to `untilMs`, so that no merges are pending. Always true
   * outside active-active mode.
   */
  readonly hasCaughtUp: (sites: readonly string[], untilMs: number) => boolean;
  readonly mayReturn: WriteLog["mayReturn"];
  readonly attempts: WriteLog["attempts"];
  /** Writes up to this time may be missing, because they were evicted or the trace was cut short. 0 if none are. */
  readonly forgottenUntilMs: () => number;
  /** Its client was told that it failed or timed out. It is then never saved or lost, even if a site stored it. */
  readonly isUnconfirmed: (op: string) => boolean;
  /** The outcome as of the last call to `counts` or `lost`. */
  readonly writeOutcomeOf: (op: string) => LedgerOutcome | undefined;
};

/**
 * An acknowledged write that is lost: `erased` with the log or disk that had it, or `silentlyLost` to a write whose
 * author had not seen it.
 */
export type JudgedLoss = Write & { readonly outcome: "erased" | "silentlyLost" };

/** Older writes are evicted and keep their last outcome, unless the vote archive takes them. */
export const maxTrackedWrites = 20_000;

/** Current totals are not evicted, since the archived votes in them depend on their outcome. */
const maxPinnedWrites = 1_000;

type KeyVerdicts = {
  /** The last-write-wins votes that nothing has replaced or beaten. */
  readonly totals: readonly string[];
  readonly outcomes: ReadonlyMap<string, LedgerOutcome>;
  readonly lost: readonly JudgedLoss[];
  readonly conflicts: readonly string[];
};

/**
 * Re-evaluates only the keys that have changed. `onSettled` gets the evicted writes that now count as lost, and those
 * that no longer do.
 */
export function createJudge(
  onSettled: (lost: readonly string[], regained: readonly string[]) => void = () => {},
): Judge {
  const archive = createVoteArchive();
  const log = createWriteLog();
  const completionIn = createClientCompletions();
  const ends = createRecent<string, "ok" | "fail" | "unknown">(2 * maxTrackedWrites);
  const keys = new Map<string, KeyVerdicts>();
  /** Counts for writes that are not in `log`: evicted, or restored from a checkpoint. */
  const settled = { lostWrites: 0, silentConflicts: 0 };
  let allLost: readonly JudgedLoss[] | null = null;
  let dirtyKeys = new Set<string>();
  let forgottenUntilMs = 0;

  function judge(key: string): void {
    const keyWrites = log.on(key);
    const children = childrenIn(keyWrites);
    const state = inferKeyState(keyWrites, children);
    const outcomes = outcomesForKey(keyWrites, state, children);
    const lost: JudgedLoss[] = [];
    const conflicts: string[] = [];
    for (const write of keyWrites) {
      const outcome = outcomes.get(write.op);
      if (!isLoss(outcome) || log.awaitsRetry(write.op)) continue;
      const end = ends.get(write.op);
      if (isSilentConflict(outcome, write, end)) conflicts.push(write.op);
      // Tagged in place, since copying thousands of lost votes on every pass is slow.
      if (end === "ok") lost.push(Object.assign(write, { outcome }));
    }
    const totals = state.beside
      .flatMap((op) => log.get(op) ?? [])
      .filter(isLwwVote)
      .map(({ op }) => op);
    keys.set(key, { totals, outcomes, lost, conflicts });
    allLost = null;
    recount(archive.review(key, keyWrites, outcomes));
  }

  /** Counts evicted writes whose verdict has just changed. */
  function recount(changed: readonly EvictedWrite[]): void {
    if (changed.length === 0) return;
    const lost: string[] = [];
    const regained: string[] = [];
    for (const { op, isAcked, isConflict, isLost } of changed) {
      if (isConflict) settled.silentConflicts += isLost ? 1 : -1;
      if (isAcked) (isLost ? lost : regained).push(op);
    }
    settled.lostWrites += lost.length - regained.length;
    onSettled(lost, regained);
  }

  function evict(): void {
    const outcomeOf = ({ op, key }: Write) => keys.get(key)?.outcomes.get(op);
    const pinned = new Set([...keys.values()].flatMap(({ totals }) => totals).slice(0, maxPinnedWrites));
    for (const op of pinned) ends.set(op, ends.get(op) ?? "unknown");
    const writes = [...keys.keys()].flatMap(log.on);
    const builtOn = new Set(
      writes.filter((write) => keepsParent(write, outcomeOf(write))).map(({ over }) => over),
    );
    const final: (string | null)[] = [];
    const evicted = log.forget(maxTrackedWrites * 0.9, pinned).map((write) => {
      const { op, key, over } = write;
      forgottenUntilMs = Math.max(forgottenUntilMs, write.atMs);
      const [outcome, end] = [outcomeOf(write), ends.get(op)];
      const isLost = isLoss(outcome);
      const isConflict = isSilentConflict(isLost ? outcome : "silentlyLost", write, end);
      const rest = { op, key, isAcked: end === "ok", isConflict, isLost };
      if (isLwwVote(write) && outcome !== "erased") {
        archive.add(rest, over);
        // No write names it as its parent, for example because its successor's author never reported.
        if (!isLost && !builtOn.has(op)) final.push(op);
      } else if (keepsParent(write, outcome)) final.push(over);
      return rest;
    });
    for (const op of final) archive.settle(op);
    recount(evicted.filter(({ isLost }) => isLost));
  }

  function catchUp(): void {
    const changed = new Set([...log.takeChanged(), ...dirtyKeys]);
    dirtyKeys = new Set();
    for (const key of changed) judge(key);
    if (log.size() <= maxTrackedWrites) return;
    evict();
    catchUp();
  }

  function counts(): { lostWrites: number; silentConflicts: number } {
    catchUp();
    const sum = { ...settled };
    for (const { lost, conflicts } of keys.values()) {
      sum.lostWrites += lost.length;
      sum.silentConflicts += conflicts.length;
    }
    return sum;
  }

  return {
    add(event) {
      // After a long partition the other side applies votes that are already counted in the archive.
      if (isArrival(event) && archive.get(event.op) !== undefined) return;
      log.add(event);
      const end = completionIn(event);
      if (end === null || isRead(end.f)) return;
      ends.set(end.id, end.kind);
      dirtyKeys.add(end.key);
    },
    write: log.get,
    mayReturn: log.mayReturn,
    attempts: log.attempts,
    forgottenUntilMs: () => forgottenUntilMs,
    isUnconfirmed: (op) => (ends.get(op) ?? "ok") !== "ok",
    counts,
    conflicting: () => [...keys.values()].flatMap(({ conflicts }) => conflicts),
    restore({ lostWrites, silentConflicts }, gapUntilMs) {
      forgottenUntilMs = Math.max(forgottenUntilMs, gapUntilMs);
      const now = counts();
      settled.lostWrites += lostWrites - now.lostWrites;
      settled.silentConflicts += silentConflicts - now.silentConflicts;
    },
    lost() {
      catchUp();
      allLost ??= [...keys.values()].flatMap(({ lost }) => lost).sort((a, b) => a.atMs - b.atMs);
      return allLost;
    },
    hasCaughtUp(sites, untilMs) {
      const isAwaited = ({ era, atMs, holders }: Write) =>
        era?.mode === "active-active" &&
        !era.isOver &&
        atMs <= untilMs &&
        sites.some((site) => holders.has(site));
      // A stream is applied in order (M2), so its last write decides, even if a trace has a gap.
      const last = new Map(
        [...log.all().values()].filter(isAwaited).map((write) => [write.dot?.stream, write]),
      );
      return [...last.values()].every(({ holders }) => sites.every((site) => holders.has(site)));
    },
    writeOutcomeOf(op) {
      const archived = archive.get(op);
      if (archived !== undefined) return archived.isLost ? "silentlyLost" : "surviving";
      return keys.get(log.get(op)?.key ?? "")?.outcomes.get(op);
    },
  };
}
