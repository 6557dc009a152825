import type { LwwOrder } from "../../../protocol/cluster";
import { cityOf, describeWrite } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { WriteOperation } from "../../../protocol/operation";
import type { MergeFullSync, StampedKey, Write } from "../../../protocol/site/merge-full-sync";
import type { ReplicatedOp } from "../../../protocol/site/replicated-op";
import { keptReceipt, overwrittenReceipt, type Receipts } from "../receipts";
import { applyWrite } from "../typed-value";
import { compareLwwHlc, hasSeen } from "../write";
import { compareLww, lwwOrders, whyWins } from "./lww";
import { buildsOnValue, valueUnder } from "./lww-value";
import type { LwwSettings, Rule, RuleHost, RuleSnapshots } from "./rule";
import type { Stamped } from "./stamped-map";
import {
  type Candidate,
  type Compare,
  createStampedMap,
  type LwwConflict,
  type StampedMap,
  writesOf,
} from "./stamped-map";

type LwwRule = "lww" | "lww-hlc";

/** Last-write-wins. `lww` orders by wall clock and vendor-specific criteria, `lww-hlc` by hybrid logical clock. */
export function createLwwRule(site: RuleHost, rule: LwwRule): Rule {
  const { lwwSettings, receipts } = site;
  const { order } = lwwSettings;
  const compare: Compare = rule === "lww" ? compareLww(order) : (a, b) => compareLwwHlc(a.write, b.write);
  const map = createStampedMap(compare);
  const countsUpdates = rule === "lww" && lwwOrders[order].includes("edits");
  const discarded = new Map<string, Stamped>();

  function offer(key: string, candidate: Candidate): void {
    const conflicts = map.offer(key, candidate);
    site.touch(rule, key);
    if (receipts === null) return;
    for (const conflict of conflicts) {
      // A winner that had seen the loser overwrote it on purpose.
      if (hasSeen(conflict.winner.write.shadow, conflict.loser.write)) continue;
      const kept = discarded.get(key)?.write;
      if (kept?.stream !== site.stream || hasSeen(conflict.loser.write.shadow, kept))
        discarded.set(key, conflict.loser);
      recordConflict(receipts, { merge: rule, key, order }, conflict);
    }
  }

  /** The whole value, or one field if timestamps are per field. */
  function candidateOf(op: ReplicatedOp, write: Write): Candidate {
    const field = fieldOf(lwwSettings, op.op);
    if (op.op.f === "patch" && field !== null)
      return { value: { type: "register", value: op.op.value }, write, builds: false, field };
    return { value: valueUnder(rule, op), write, builds: buildsOnValue(op.op), field };
  }

  return {
    plan(request, agreedResult) {
      const { op } = request;
      const result = agreedResult ?? applyWrite(map.get(op.key)?.value ?? null, op);
      return countsUpdates ? { result, carries: { edits: updateCountOf(site, map, op) } } : { result };
    },
    winner: (key) => map.get(key)?.write,
    discarded: (key) => discarded.get(key),
    apply: (op, write) => offer(op.op.key, candidateOf(op, write)),
    adopt(key, agreed, knowledge, logged) {
      for (const { op, write } of logged) offer(key, candidateOf(op, write));
      const isLogged = logged.some(({ op }) => op.opId === agreed.write.opId);
      const isGone = knowledge?.here(agreed.write) === true && !map.holds(key, null);
      if (!isLogged && !isGone) offer(key, candidateFrom(agreed));
    },
    show(key) {
      const held = map.get(key);
      const { type, value } = held?.value ?? { type: null, value: null };
      return { type, value, version: held?.write.opId ?? null };
    },
    versionReplacedBy(op) {
      const field = fieldOf(lwwSettings, op);
      return field === null ? undefined : (map.fieldTop(op.key, field)?.opId ?? null);
    },
    isPlain: ({ op }) => fieldOf(lwwSettings, op) === null,
    beats: (next, held) => compare(next, held) > 0,
    holds: (key) => map.get(key) !== undefined,
    tombstonesOf: map.tombstonesOf,
    purge(key) {
      map.purge(key);
      discarded.delete(key);
      site.touch(rule, key);
    },
    onPurged: (write) => map.raiseFloor((write.edits ?? 0) + 1),
    snapshots: snapshotHandlers(site, rule, map, offer, countsUpdates),
  };
}

function snapshotHandlers(
  site: RuleHost,
  rule: LwwRule,
  map: StampedMap,
  offer: (key: string, candidate: Candidate) => void,
  countsUpdates: boolean,
): RuleSnapshots {
  const theirs = (copy: MergeFullSync) => (rule === "lww" ? copy.lww : copy.lwwHlc);
  const placeOf = (key: string, field: string | null) => JSON.stringify([key, field]);
  return {
    make() {
      if (rule === "lww-hlc") return { lwwHlc: map.copy() };
      return { lww: map.copy(), ...(countsUpdates && { editsFloor: map.floor() }) };
    },
    keysIn: theirs,
    writesIn: theirs,
    install(copy, knowledge) {
      for (const one of theirs(copy)) {
        const isGone = knowledge?.here(one.write) === true && !map.holds(one.key, one.field ?? null);
        if (!isGone) offer(one.key, candidateFrom(one));
      }
      map.raiseFloor(copy.editsFloor ?? 0);
    },
    drop(copy, agreed, { there }) {
      const held = new Set(theirs(copy).map(({ key, field }) => placeOf(key, field ?? null)));
      const gone = map.forget(
        (key, field, write) => there(write) && !agreed.has(key) && !held.has(placeOf(key, field)),
      );
      for (const key of gone) site.touch(rule, key);
    },
  };
}

/** A candidate whose operation is unknown. */
function candidateFrom({ value, write, field }: Omit<StampedKey, "key">): Candidate {
  return { value, write, builds: false, field: field ?? null };
}

/** The field that a write timestamps, or null for the whole key. */
function fieldOf({ unit }: LwwSettings, op: WriteOperation): string | null {
  return unit === "field" && op.f === "patch" ? op.field : null;
}

/**
 * A write's update count, for orders that compare it. Under `cosmos` and `pgactive` it counts the item's lifetimes
 * instead: writing a deleted key starts a new one.
 */
function updateCountOf({ agreed, lwwSettings }: RuleHost, map: StampedMap, op: WriteOperation): number {
  const { order } = lwwSettings;
  // A lifetime belongs to the whole item, whichever field started it.
  const countsLifetimes = order === "cosmos" || order === "pgactive";
  const field = countsLifetimes ? null : fieldOf(lwwSettings, op);
  const held = agreed(op.key);
  const before = held?.write.edits ?? map.edits(op.key, field);
  if (order === "active-directory" && op.f === "delete") return endOfLifetime(before + 1);
  if (!countsLifetimes) return before + 1;
  const isRecreated = op.f !== "delete" && (held ?? map.get(op.key))?.value === null;
  return isRecreated ? before + 1 : before;
}

/**
 * Exceeds any real update count. A delete takes the highest count of its lifetime, so it beats all concurrent
 * updates.
 */
const updatesPerLifetime = 2 ** 24;
function endOfLifetime(edits: number): number {
  return (Math.floor(edits / updatesPerLifetime) + 1) * updatesPerLifetime - 1;
}

type ConflictScope = { readonly merge: LwwRule; readonly key: string; readonly order: LwwOrder };

/**
 * Issues receipts for a last-write-wins conflict.
 * Writes folded into the losing value are lost with it. Writes marked as lost that are part of the winning value are
 * marked as kept.
 */
function recordConflict(
  receipts: Receipts,
  { merge, key, order }: ConflictScope,
  { winner, loser }: LwwConflict,
): void {
  const { write } = winner;
  const ahead = merge === "lww" ? whyWins(order, winner, loser) : "has the later hybrid logical timestamp";
  const shown = writesOf(winner.chain);
  for (const lost of [...writesOf(loser.chain)].reverse()) {
    if (hasSeen(write.shadow, lost)) continue;
    // When a partition heals, each of the losing side's writes brings the same chain again.
    if (lost !== loser.write && receipts.outcomeOf(merge, lost.opId) === "overwritten") continue;
    const why =
      lost === loser.write
        ? describeLoss(write, lost, ahead)
        : `It was part of the value of ${describeWrite(loser.write.opId)}, which lost to ${describeWrite(write.opId)}.`;
    receipts.add(overwrittenReceipt(merge, key, lost, write.opId, why));
  }
  for (const part of shown) {
    if (part === write)
      receipts.add(
        keptReceipt(merge, key, write, `It beat ${describeWrite(loser.write.opId)} because it ${ahead}.`),
      );
    else if (receipts.outcomeOf(merge, part.opId) === "overwritten")
      receipts.add(keptReceipt(merge, key, part, `It is part of the value of ${describeWrite(write.opId)}.`));
  }
}

function describeLoss(winner: Write, loser: Write, ahead: string): string {
  return hasSeen(loser.shadow, winner)
    ? `It was written after ${describeWrite(winner.opId)} had been seen at ${cityOf(loser.site as SiteId)}, but that write ${ahead}. It was acknowledged but never visible.`
    : `It lost to ${describeWrite(winner.opId, winner.site)}, which was concurrent and ${ahead}.`;
}
