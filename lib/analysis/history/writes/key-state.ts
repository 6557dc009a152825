import type { Json } from "../../../kernel/json";
import { addToGroup, prefixLength } from "../../../kernel/lists";
import { latestSeen } from "./latest-seen";
import { byLwwOrder } from "./lww-order";
import { hasRead, isDropped, saw, type Write, type Writes } from "./write";
import {
  canEmpty,
  isFieldRegisterWrite,
  keepsUnread,
  mergesConcurrent,
  replacesWholeValue,
} from "./write-kind";

/** A write's final outcome, as counted in a report's `ledger`. */
export type LedgerOutcome = "surviving" | "overwrittenKnowingly" | "merged" | "silentlyLost" | "erased";

/** A key's version and value. Both are null if it is absent. */
export type FinalKey = {
  readonly version: string | null;
  /** Undefined if no site was inspected. A write's effect is then inferred from the other writes. */
  readonly value: Json | undefined;
  /** The ids of the sibling writes. Empty for a single value. */
  readonly beside: readonly string[];
};

export function isLoss(outcome: LedgerOutcome | undefined): outcome is "silentlyLost" | "erased" {
  return outcome === "silentlyLost" || outcome === "erased";
}

/** Infers a key's state from the trace alone: the writes that were neither replaced nor beaten in a conflict. */
export function inferKeyState(keyWrites: readonly Write[], children = childrenIn(keyWrites)): FinalKey {
  const byId = new Map(keyWrites.map((write) => [write.op, write]));
  const heads = keyWrites.filter((write) => {
    const successors = children.get(write.op) ?? [];
    const isBeaten = write.era !== null && isBehind(write, successors, byId);
    // With a slow clock, a write can lose to its own parent.
    const isReplaced = successors.some(
      (successor) => !isDropped(successor) && !successor.lostTo.has(write.op),
    );
    const isStanding = !isDropped(write) && !isBeaten && !isReplaced;
    // A write that replaces siblings names only one of them as its parent, but its author had read all of them, and
    // so replaced them all.
    return isStanding && (write.era?.rule !== "siblings" || readerOf(write, keyWrites) === undefined);
  });
  const ops = heads.map(({ op }) => op);
  return { version: ops.at(-1) ?? null, value: undefined, beside: ops };
}

/** A write that only absent sites have does not count against one that the rest of the cluster has. */
export const canBeat = (winner: Write, loser: Write) =>
  !isDropped(winner) && (loser.isUndelivered || !winner.isUndelivered);

/**
 * True if the write lost a conflict to one that still exists. Of two concurrent deletions neither is lost, but one
 * represents both.
 */
export function isBehind(write: Write, successors: readonly Write[], byId: Writes): boolean {
  const { f, era, beatenAt, lostTo } = write;
  // A sibling stays beside the version that a site names.
  if (era !== null && keepsUnread(era.rule)) return isReverted(write, byId);
  for (const op of beatenAt.values()) {
    const other = byId.get(op);
    if (other === undefined) return true;
    // A site that has left does not know that the write has come back, past a collected tombstone.
    const mayBeTombstone = successors.includes(other) || (canEmpty(other.f) && !canEmpty(f));
    if (canBeat(other, write) && !(mayBeTombstone && other.lostTo.has(write.op))) return true;
  }
  return f === "delete" && [...lostTo].some((other) => successors.every(({ op }) => op !== other));
}

/** True if a version that the write had read and removed is back, because its tombstone was collected. */
export function isReverted(write: Write, byId: Writes): boolean {
  const winners = [...write.beatenAt.values()].flatMap((op) => byId.get(op) ?? []);
  return canEmpty(write.f) && winners.some((other) => hasRead(write, other));
}

/** The first write whose session had read `write`, ignoring those that a reconfiguration or a lost disk took. */
export function readerOf(write: Write, keyWrites: readonly Write[]): Write | undefined {
  const exists = ({ absent, holders, lostTo }: Write) => !absent && holders.size > 0 && !lostTo.has(write.op);
  return findAfter(keyWrites, write, (other) => other !== write && exists(other) && hasRead(other, write));
}

/**
 * Searches writes in acceptance order, starting after `write` and wrapping around. The match is usually close by,
 * whereas starting at 0 would be quadratic in the thousands of votes on one key.
 */
export function findAfter(
  writes: readonly Write[],
  write: Write,
  matches: (other: Write) => boolean,
): Write | undefined {
  const from = indexAfter(writes, write);
  for (let i = 0; i < writes.length; i += 1) {
    const other = writes[(from + i) % writes.length] as Write;
    if (matches(other)) return other;
  }
  return undefined;
}

/** The index of the first write accepted after this one. */
const indexAfter = (writes: readonly Write[], { n }: Write) => prefixLength(writes, (write) => write.n <= n);

/** The writes to a key, by the write that they replaced. */
export function childrenIn(keyWrites: readonly Write[]): ReadonlyMap<string, readonly Write[]> {
  const children = new Map<string, Write[]>();
  const replacedBy = replacedIn(keyWrites);
  for (const write of keyWrites)
    for (const replaced of replacedBy(write)) addToGroup(children, replaced, write);
  // Tombstones are collected and omitted from full syncs, but a write that recreated the key still saw the deletion.
  const deletions = keyWrites.filter((write) => write.f === "delete");
  if (deletions.length === 0) return children;
  for (const fresh of keyWrites.filter((write) => write.over === null)) {
    const gone = deletions.findLast(
      (deletion) =>
        deletion !== fresh && (deletion.era === null || fresh.createsKey) && isAfter(fresh, deletion),
    );
    if (gone !== undefined) addToGroup(children, gone.op, fresh);
  }
  return children;
}

/** An empty quorum read does not name the deletion it saw, so any acknowledged one qualifies. */
function isAfter(fresh: Write, deletion: Write): boolean {
  return (
    saw(fresh, deletion) ||
    (fresh.era?.mode === "quorum" && !replacesWholeValue(fresh.f) && isBefore(deletion, fresh))
  );
}

/**
 * Returns a lookup of the versions that a write knowingly replaced.
 *
 * A quorum coordinator may hold no replica of the key, or a stale one, so its vector is not enough. A version
 * replaced at any replica also counts as seen if it was acknowledged, and unbeaten, before the write began. Of two
 * overlapping writes, one silently overwrites the other.
 */
function replacedIn(keyWrites: readonly Write[]): (write: Write) => readonly string[] {
  const ownOf = (write: Write) => {
    const parent = isUnreportedUpdate(write) ? (inferParent(write, keyWrites) ?? write.over) : write.over;
    return parent === null ? [] : [parent];
  };
  if (!keyWrites.some(isBlind)) return ownOf;
  const byId = new Map(keyWrites.map((write) => [write.op, write]));
  return (write) => {
    if (!isBlind(write)) return ownOf(write);
    const found = [...write.replacedAtMs].filter(([op, atMs]) => {
      const before = byId.get(op);
      return before !== undefined && isInTime(write, atMs) && isBefore(before, write);
    });
    const seen = new Set([...ownOf(write), ...found.map(([op]) => op)]);
    // By a replica's clock, the write may have arrived before it was sent.
    const beganMs = Math.min(write.atMs, ...write.replacedAtMs.values());
    return [...seen].filter((op) => (byId.get(op)?.beatenMs ?? beganMs) >= beganMs);
  };
}

/**
 * True for a read-modify-write whose author has not yet reported its parent. Live traces lag by a second, during
 * which every vote in the total would otherwise appear lost.
 */
function isUnreportedUpdate(write: Write): boolean {
  const { author, era, f } = write;
  return (
    author === null &&
    era !== null &&
    !replacesWholeValue(f) &&
    !mergesConcurrent(era.rule, write) &&
    !isFieldRegisterWrite(era.rule, f)
  );
}

/** Writes searched in each direction. A class issues fewer while a trace is in transit. */
const searchRadius = 200;

/** Guesses a write's parent: the newest write that it had seen. */
function inferParent(write: Write, keyWrites: readonly Write[]): string | undefined {
  const place = indexAfter(keyWrites, write);
  const near = keyWrites.slice(Math.max(0, place - searchRadius), place + searchRadius);
  const isLater = (a: Write, b: Write) => byLwwOrder(a, b) > 0;
  return latestSeen(near, isLater, (other) => saw(write, other))?.op;
}

/** True for a write of the whole value, which does not depend on what its coordinator has read. */
function isBlind({ f, era }: Write): boolean {
  return era?.mode === "quorum" && era.rule.startsWith("lww") && (f === "put" || f === "delete");
}

/** True if a blind write knowingly replaced (as in `replacedIn`) a version containing the earlier field write. */
export function overwroteField(blind: Write, field: Write, byId: ReadonlyMap<string, Write>): boolean {
  if (!isBlind(blind) || !isBefore(field, blind)) return false;
  return [...blind.replacedAtMs].some(([op, atMs]) => {
    const version = byId.get(op);
    return version !== undefined && isInTime(blind, atMs) && saw(version, field);
  });
}

/** A replica that received the write after its acknowledgement, e.g. after a partition, was not in its quorum. */
function isInTime({ endedMs, errMs }: Write, atMs: number): boolean {
  return endedMs === null || atMs <= endedMs + 2 * errMs;
}

function isBefore({ endedMs, errMs }: Write, later: Write): boolean {
  return endedMs !== null && endedMs <= later.atMs + errMs + later.errMs;
}
