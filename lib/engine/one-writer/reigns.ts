import type { SiteId } from "../../protocol/ids";
import { origin, type Position, type Reign } from "../../protocol/position";
import type { LogEntry } from "../../protocol/site/log-entry";
import { appendEntry, endOf, holds, type Log, truncate } from "../log/log";
import type { Site } from "../site";

/** A log that forked before the retained tenures needs a full sync. */
const reignsKept = 500;

/** What is needed to compare logs: the tenures, oldest first, and the last position. */
type Lineage = { readonly history: readonly Reign[]; readonly end: Position };

/** Appends a tenure, dropping any that start at or after it, since those wrote nothing. */
export function addReign(history: readonly Reign[], reign: Reign): readonly Reign[] {
  if (isSame(history.at(-1), reign)) return history;
  const before = cutReigns(history, reign.beginLsn - 1);
  return isSame(before.at(-1), reign) ? before : [...before, reign].slice(-reignsKept);
}

/** `history` of the same log cut off after `lsn`. */
export function cutReigns(history: readonly Reign[], lsn: number): readonly Reign[] {
  return history.filter((reign) => reign.beginLsn <= lsn);
}

/** The tenure that covers `lsn`; null before the first. */
export function reignAt(history: readonly Reign[], lsn: number): Reign | null {
  return history.findLast((reign) => reign.beginLsn <= lsn) ?? null;
}

/** Who wrote `lsn` in the log with this history; null before the first entry. */
export function authorAt(history: readonly Reign[], lsn: number): SiteId | null {
  return lsn === 0 ? null : (reignAt(history, lsn)?.by ?? null);
}

export function isSame(a: Pick<Reign, "epoch" | "by"> | null | undefined, b: Pick<Reign, "epoch" | "by">) {
  return a?.epoch === b.epoch && a.by === b.by;
}

/**
 * The last position two logs share, found as PostgreSQL compares timelines. Logs that share an `(epoch, by, lsn)`
 * match up to it, so this is the end of their overlap in the last common tenure, or else the origin.
 */
export function forkOf(a: Lineage, b: Lineage): Position {
  for (let i = a.history.length - 1; i >= 0; i -= 1) {
    const reign = a.history[i];
    if (reign === undefined) continue;
    const mine = rangeOf(a, reign);
    const theirs = rangeOf(b, reign);
    if (mine === null || theirs === null) continue;
    const lsn = Math.min(mine.last, theirs.last);
    if (lsn >= Math.max(mine.first, theirs.first)) return { epoch: reign.epoch, lsn };
  }
  return origin;
}

/** The LSN range written in a tenure, or null if the log lacks it. */
function rangeOf({ history, end }: Lineage, sought: Reign): { first: number; last: number } | null {
  const i = history.findIndex((reign) => isSame(reign, sought));
  const reign = history[i];
  if (reign === undefined) return null;
  const next = history[i + 1];
  return { first: reign.beginLsn, last: Math.min(end.lsn, next === undefined ? end.lsn : next.beginLsn - 1) };
}

/** A primary-replica log. Two primaries can share an epoch, so `site.history` also records each tenure's site. */
export type WriterLog = Log<LogEntry>;

/** True when the log holds exactly this position, and the same site wrote it: then all before is equal too. */
export function agrees(site: Site, log: WriterLog, position: Position, by: SiteId | null): boolean {
  return holds(log, position) && authorAt(site.history, position.lsn) === by;
}

export function lineageOf(site: Site, log: WriterLog): Lineage {
  return { history: site.history, end: endOf(log) };
}

/** Appends an entry and updates the tenure history. */
export function appendToReign(site: Site, log: WriterLog, entry: LogEntry): void {
  appendEntry(site, log, entry);
  site.history = addReign(site.history, { epoch: entry.epoch, by: entry.by, beginLsn: entry.lsn });
}

/** Truncates the log and the tenure history after `fork`, which the log must hold. */
export function rewindTo(site: Site, log: WriterLog, fork: Position): void {
  truncate(log, fork.lsn);
  site.history = cutReigns(site.history, fork.lsn);
}
