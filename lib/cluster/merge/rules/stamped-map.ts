import { limits } from "../../../protocol/limits";
import type { StampedKey, Write } from "../../../protocol/site/merge-full-sync";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import { hasSeen, type TombstoneStamp } from "../write";

/**
 * The writes that contributed to a value, newest first. An increment's result includes all earlier increments, so
 * losing the value loses them all.
 */
type Chain = { readonly write: Write; readonly base: Chain | null; readonly depth: number };

/** Older contributions are not tracked. */
const maxChainWrites = 64;

function extendChain(write: Write, base: Chain | null): Chain {
  const kept = base !== null && base.depth >= 2 * maxChainWrites ? shorten(base) : base;
  return { write, base: kept, depth: (kept?.depth ?? 0) + 1 };
}

/** The newest writes of a chain. */
export function writesOf(chain: Chain): readonly Write[] {
  const writes: Write[] = [];
  for (let at: Chain | null = chain; at !== null && writes.length < maxChainWrites; at = at.base)
    writes.push(at.write);
  return writes;
}

/** Truncates a chain, which for a counter would otherwise grow without bound. */
function shorten(chain: Chain): Chain | null {
  return writesOf(chain).reduceRight<Chain | null>((base, write) => extendChain(write, base), null);
}

/** What a last-write-wins rule holds for a key; a null value is a tombstone. */
export type Stamped = {
  readonly value: TypedValue | null;
  readonly write: Write;
  /** The writes whose effect is in the value. */
  readonly chain: Chain;
};

/** A value and its write. `builds` is true for a read-modify-write. */
export type Candidate = {
  readonly value: TypedValue | null;
  readonly write: Write;
  readonly builds: boolean;
  /** The record field if timestamps are per field, or null for the whole key. */
  readonly field: string | null;
};

export type LwwConflict = { readonly winner: Stamped; readonly loser: Stamped };

/** Total order of writes: positive if `a` wins, 0 only for the same write. */
export type Compare = (a: Pick<Stamped, "value" | "write">, b: Pick<Stamped, "value" | "write">) => number;

/**
 * A last-write-wins map that stores the greatest write for each key and each record field. A field's write is visible
 * if it beats the whole-key write.
 */
export type StampedMap = {
  readonly get: (key: string) => Stamped | undefined;
  /** The write visible in a field, whether it wrote the field or the whole key. */
  readonly fieldTop: (key: string, field: string) => Write | null;
  /** Keeps the greater write and returns the result of each comparison with an existing one. */
  readonly offer: (key: string, candidate: Candidate) => readonly LwwConflict[];
  /**
   * The highest update count among the writes that a write to this field or key replaces. With no whole-key write, it
   * is at least `floor`, so the new write beats any purged tombstone.
   */
  readonly edits: (key: string, field: string | null) => number;
  /** The key's tombstones, or null if it is unknown or has a live value. */
  readonly tombstonesOf: (key: string) => readonly TombstoneStamp[] | null;
  /** True if a write is stored for the field, or for the whole key if `field` is null. */
  readonly holds: (key: string, field: string | null) => boolean;
  /** Removes the cells that match `isGone` and returns their keys. */
  readonly forget: (
    isGone: (key: string, field: string | null, write: Write) => boolean,
  ) => readonly string[];
  /** Purges a deleted key. */
  readonly purge: (key: string) => void;
  /** An update count above that of every purged tombstone. */
  readonly floor: () => number;
  /** Accounts for tombstones purged elsewhere, with update counts up to `edits`. */
  readonly raiseFloor: (edits: number) => void;
  readonly copy: () => StampedKey[];
};

/** One register: its winning write (`top`), the latest writes offered to it, and its number of slots in the ring. */
type Cell = { top: Stamped; readonly recent: Stamped[]; slots: number };
type Row = { whole: Cell | null; readonly fields: Map<string, Cell> };

/**
 * Recent writes kept per cell to find the base of a late write. The total is capped at the log size, since a site
 * further behind gets a snapshot.
 */
const maxRecentPerCell = 16;
const maxRecentTotal = limits.logEntries;

/** An empty map ordered by `compare`. */
export function createStampedMap(compare: Compare): StampedMap {
  const rows = new Map<string, Row>();
  let floor = 0;
  /** The cell of each recent offer. It enforces `maxRecentTotal` without retaining a write that its cell has dropped. */
  const ring: Cell[] = [];
  let offers = 0;

  function remember(cell: Cell, stamped: Stamped): void {
    cell.recent.push(stamped);
    if (cell.recent.length > maxRecentPerCell) cell.recent.shift();
    const oldest = ring[offers % maxRecentTotal];
    ring[offers % maxRecentTotal] = cell;
    cell.slots += 1;
    offers += 1;
    if (oldest === undefined) return;
    oldest.slots -= 1;
    if (oldest.recent.length > oldest.slots) oldest.recent.shift();
  }

  function rowOf(key: string): Row {
    const row = rows.get(key) ?? { whole: null, fields: new Map<string, Cell>() };
    rows.set(key, row);
    return row;
  }

  /** The value visible at a write's origin: the greatest write it had seen. */
  function baseOf(cell: Cell, { shadow }: Write): Stamped | null {
    if (hasSeen(shadow, cell.top.write)) return cell.top;
    const seen = cell.recent.filter(({ write }) => hasSeen(shadow, write));
    return seen.reduce<Stamped | null>((a, b) => (a !== null && compare(a, b) > 0 ? a : b), null);
  }

  function resolve(held: Stamped, offered: Stamped): LwwConflict {
    return compare(offered, held) > 0 ? { winner: offered, loser: held } : { winner: held, loser: offered };
  }

  /** A whole-key write also competes with every field, and a field write with the whole key. */
  function overlappingWrites({ whole, fields }: Row, field: string | null): readonly Stamped[] {
    if (field !== null) return whole === null ? [] : [whole.top];
    return fields.size === 0 ? [] : [...fields.values()].map(({ top }) => top);
  }

  return {
    get(key) {
      const row = rows.get(key);
      return row === undefined ? undefined : shownOf(row, compare);
    },
    fieldTop(key, field) {
      const { whole = null, fields = null } = rows.get(key) ?? {};
      const tops = [fields?.get(field), whole].flatMap((cell) => (cell ? [cell.top] : []));
      const [first, second] = tops;
      if (first === undefined) return null;
      return second !== undefined && compare(second, first) > 0 ? second.write : first.write;
    },
    offer(key, { value, write, builds, field }) {
      const row = rowOf(key);
      const cell = field === null ? row.whole : (row.fields.get(field) ?? null);
      const base = cell !== null && builds ? baseOf(cell, write) : null;
      const chain = extendChain(write, base === null || base.value === null ? null : base.chain);
      const offered = { value, write, chain };
      const conflicts = overlappingWrites(row, field).map((other) => resolve(other, offered));
      if (cell !== null) {
        remember(cell, offered);
        const conflict = resolve(cell.top, offered);
        cell.top = conflict.winner;
        return [conflict, ...conflicts];
      }
      const fresh: Cell = { top: offered, recent: [], slots: 0 };
      remember(fresh, offered);
      if (field === null) row.whole = fresh;
      else row.fields.set(field, fresh);
      return conflicts;
    },
    edits(key, field) {
      const { whole = null, fields = null } = rows.get(key) ?? {};
      const own = field === null ? [...(fields?.values() ?? [])] : [fields?.get(field)];
      const counts = [whole, ...own].map((cell) => cell?.top.write.edits ?? 0);
      return Math.max(whole === null ? floor : 0, ...counts);
    },
    tombstonesOf(key) {
      const row = rows.get(key);
      if (row === undefined || shownOf(row, compare)?.value !== null) return null;
      return cellsOf(row).map(([, { top }]) => top.write);
    },
    holds(key, field) {
      const row = rows.get(key);
      return (field === null ? row?.whole : row?.fields.get(field)) != null;
    },
    forget(isGone) {
      const touched = new Set<string>();
      for (const [key, row] of rows) {
        for (const [field, { top }] of cellsOf(row)) {
          if (!isGone(key, field, top.write)) continue;
          touched.add(key);
          if (field === null) row.whole = null;
          else row.fields.delete(field);
        }
        if (row.whole === null && row.fields.size === 0) rows.delete(key);
      }
      return [...touched];
    },
    purge(key) {
      const row = rows.get(key);
      for (const [, { top }] of row === undefined ? [] : cellsOf(row))
        floor = Math.max(floor, (top.write.edits ?? 0) + 1);
      rows.delete(key);
    },
    floor: () => floor,
    raiseFloor(edits) {
      floor = Math.max(floor, edits);
    },
    copy: () =>
      [...rows].flatMap(([key, { whole, fields }]) => [
        ...(whole === null ? [] : [{ key, value: whole.top.value, write: whole.top.write }]),
        ...[...fields].map(([field, { top }]) => ({ key, field, value: top.value, write: top.write })),
      ]),
  };
}

function cellsOf({ whole, fields }: Row): readonly (readonly [string | null, Cell])[] {
  return [...(whole === null ? [] : [[null, whole] as const]), ...fields];
}

/** The whole-key value overlaid with any newer fields, attributed to the greatest write. */
function shownOf({ whole, fields }: Row, compare: Compare): Stamped | undefined {
  if (fields.size === 0) return whole?.top;
  const newer = [...fields].filter(([, { top }]) => whole === null || compare(top, whole.top) > 0);
  if (newer.length === 0) return whole?.top;
  const base = whole?.top.value?.type === "record" ? whole.top.value.value : {};
  const parts = newer.map(([field, { top }]) => [field, top.value?.value ?? null] as const).sort(byName);
  const latest = newer.map(([, { top }]) => top).reduce((a, b) => (compare(a, b) > 0 ? a : b));
  return { ...latest, value: { type: "record", value: { ...base, ...Object.fromEntries(parts) } } };
}

function byName([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}
