import { assert } from "../../../kernel/assert";
import type { Json } from "../../../kernel/json";
import type { OpId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import { origin, type Position } from "../../../protocol/position";
import { isBackground } from "../../../protocol/seat-name";
import type { LogEntry, StoredKey } from "../../../protocol/site/log-entry";
import { mergeVectors } from "../../clock/vector";
import { siteRules } from "../invariants";
import type { Site } from "../site";
import type { ClassWrites, ShownEntry } from "../types";
import { applyEntry, cloneKeys, emptyKeys, type Keys, keysFrom } from "./keys";

/** A logged write's position and result. */
export type Logged = {
  readonly lsn: number;
  readonly value: Json;
  /** True once this site has told a client that the write is done. */
  acknowledged: boolean;
};

type Write = Pick<LogEntry, "op" | "opId" | "shadow">;

/**
 * An ordered log and three states of its keys: `baseKeys` before the first retained entry, `tip` after the last, and
 * `appliedKeys` after the last one visible to readers. A rewind truncates and replays from the base.
 */
export type Log<Entry extends Position> = {
  /** The position of the last compacted entry. */
  base: Position;
  baseKeys: Keys;
  entries: Entry[];
  tip: Keys;
  appliedKeys: Keys;
  appliedLsn: number;
  /** The end of what is on disk. */
  flushed: Position;
  /** The writes in `entries` by id, to deduplicate retries. */
  readonly logged: Map<OpId, Logged>;
  /** Incremented when `appliedKeys` changes, for cache invalidation. */
  changes: number;
  /** Null for a no-op entry. */
  readonly writeOf: (entry: Entry) => Write | null;
};

export function createLog<Entry extends Position>(writeOf: Log<Entry>["writeOf"]): Log<Entry> {
  return {
    base: origin,
    baseKeys: emptyKeys(),
    entries: [],
    tip: emptyKeys(),
    appliedKeys: emptyKeys(),
    appliedLsn: 0,
    flushed: origin,
    logged: new Map(),
    changes: 0,
    writeOf,
  };
}

/** The position of an entry kept, or of the base; null before and after. */
export function positionAt<Entry extends Position>(log: Log<Entry>, lsn: number): Position | null {
  if (lsn === log.base.lsn) return log.base;
  const entry = log.entries[lsn - log.base.lsn - 1];
  return entry === undefined ? null : positionOf(entry);
}

export function endOf<Entry extends Position>(log: Log<Entry>): Position {
  const last = log.entries.at(-1);
  return last === undefined ? log.base : positionOf(last);
}

/** The last position that readers see. */
export function appliedPositionOf<Entry extends Position>(log: Log<Entry>): Position {
  return positionAt(log, log.appliedLsn) ?? log.base;
}

/** True when the log holds exactly this position. */
export function holds<Entry extends Position>(log: Log<Entry>, { epoch, lsn }: Position): boolean {
  return positionAt(log, lsn)?.epoch === epoch;
}

/** The entries from `lsn` on, at most `count`. */
export function entriesFrom<Entry extends Position>(
  log: Log<Entry>,
  lsn: number,
  count: number,
): readonly Entry[] {
  const first = Math.max(0, lsn - log.base.lsn - 1);
  return log.entries.slice(first, first + count);
}

/** Validates a peer's entries: consecutive LSNs after `prev`, with non-decreasing epochs up to `epoch`. */
export function isContiguous(prev: Position, entries: readonly Position[], epoch: number): boolean {
  let last = prev;
  for (const entry of entries) {
    if (entry.lsn !== last.lsn + 1 || entry.epoch < last.epoch || entry.epoch > epoch) return false;
    last = entry;
  }
  return last.epoch <= epoch;
}

/** Appends an entry and advances the shadow vector. */
export function appendEntry<Entry extends Position>(site: Site, log: Log<Entry>, entry: Entry): void {
  const last = log.entries.at(-1) ?? log.base;
  assert(entry.lsn === last.lsn + 1 && entry.epoch >= last.epoch, siteRules.log);
  log.entries.push(entry);
  const write = log.writeOf(entry);
  if (write === null) return;
  const value = applyEntry(log.tip, write);
  log.logged.set(write.opId, { lsn: entry.lsn, value, acknowledged: false });
  site.shadow = mergeVectors(site.shadow, write.shadow);
  // The write was retried at a later primary, so it is not lost.
  if (site.discarded.length > 0) {
    site.discarded = site.discarded.filter(({ opId }) => opId !== write.opId);
  }
}

/** Notes that everything up to `position` is on disk. False when the log no longer holds it. */
export function flushTo<Entry extends Position>(log: Log<Entry>, position: Position): boolean {
  if (!holds(log, position)) return false;
  if (position.lsn >= log.flushed.lsn) log.flushed = position;
  return true;
}

/** Lets readers see the log up to `lsn`, calling `each` before an entry is applied. */
export function applyThrough<Entry extends Position>(
  log: Log<Entry>,
  lsn: number,
  each: (entry: Entry) => void,
): void {
  if (lsn <= log.appliedLsn) return;
  for (const entry of entriesFrom(log, log.appliedLsn + 1, lsn - log.appliedLsn)) {
    each(entry);
    applyTo(log.appliedKeys, log, entry);
    log.appliedLsn = entry.lsn;
    log.changes += 1;
  }
}

export function assertAppliedWithinLog<Entry extends Position>({
  appliedLsn,
  base,
  entries,
}: Log<Entry>): void {
  assert(appliedLsn <= base.lsn + entries.length, siteRules.shown);
}

/** Removes the entries after `lsn`, rolling back the visible state if needed. */
export function truncate<Entry extends Position>(log: Log<Entry>, lsn: number): void {
  for (const entry of log.entries.splice(lsn - log.base.lsn)) unlog(log, entry);
  log.tip = cloneKeys(log.baseKeys);
  for (const entry of log.entries) applyTo(log.tip, log, entry);
  if (log.flushed.lsn > lsn) log.flushed = endOf(log);
  if (log.appliedLsn > lsn) {
    log.appliedLsn = lsn;
    log.appliedKeys = cloneKeys(log.tip);
    log.changes += 1;
  }
}

/** Resets the log to a snapshot at `position`. It counts as durable only after `flushTo`. */
export function restartAt<Entry extends Position>(
  log: Log<Entry>,
  position: Position,
  stored: readonly StoredKey[],
): void {
  log.base = position;
  log.baseKeys = keysFrom(stored);
  log.entries = [];
  log.tip = cloneKeys(log.baseKeys);
  log.appliedKeys = cloneKeys(log.baseKeys);
  log.appliedLsn = position.lsn;
  log.flushed = origin;
  log.logged.clear();
  log.changes += 1;
}

/** Compacts applied, durable entries into the base. Half the log limit stays, so that replicas can catch up. */
export function compactLog<Entry extends Position>(log: Log<Entry>): void {
  const upTo = Math.min(endOf(log).lsn - limits.logEntries / 2, log.appliedLsn, log.flushed.lsn);
  for (const entry of log.entries.splice(0, Math.max(0, upTo - log.base.lsn))) {
    applyTo(log.baseKeys, log, entry);
    unlog(log, entry);
    log.base = positionOf(entry);
  }
}

function applyTo<Entry extends Position>(keys: Keys, { writeOf }: Log<Entry>, entry: Entry): void {
  const write = writeOf(entry);
  if (write !== null) applyEntry(keys, write);
}

function unlog<Entry extends Position>({ logged, writeOf }: Log<Entry>, entry: Entry): void {
  const write = writeOf(entry);
  if (write !== null) logged.delete(write.opId);
}

function positionOf({ epoch, lsn }: Position): Position {
  return { epoch, lsn };
}

/** The last few entries, for display, after enough earlier ones for a page that hides background traffic. */
export function tailOf<Entry extends Position>(log: Log<Entry>): readonly ShownEntry[] {
  const count = limits.entriesShown;
  const earlier = log.entries
    .slice(0, -count)
    .filter((entry) => !isBackground(log.writeOf(entry)?.opId ?? ""));
  return [...earlier.slice(-count), ...log.entries.slice(-count)].map((entry) => {
    const { epoch, lsn } = entry;
    const { op = null, opId = null } = log.writeOf(entry) ?? {};
    return { epoch, lsn, op, opId, isApplied: lsn <= log.appliedLsn };
  });
}

export function classWritesOf<Entry extends Position>(log: Log<Entry>, settledLsn: number): ClassWrites {
  const writes = log.entries.filter((entry) => {
    const write = log.writeOf(entry);
    return write !== null && !isBackground(write.opId);
  });
  // Compacted votes can still be counted from their counter. Other compacted writes cannot.
  const compacted = [...log.baseKeys.live.values()].filter(({ version }) => !isBackground(version ?? ""));
  const votes = compacted.flatMap(({ typed }) => (typed.type === "counter" ? Math.max(0, typed.value) : []));
  return {
    count: votes.reduce((sum, count) => sum + count, writes.length),
    pending: writes.filter(({ lsn }) => lsn > settledLsn).length,
    isExact: votes.length === compacted.length,
  };
}
