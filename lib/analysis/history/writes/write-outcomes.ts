import { isAdditive } from "../../../cluster/merge/rules/revision-rule";
import { canonicalJson } from "../../../kernel/json";
import { groupBy } from "../../../kernel/lists";
import { usesYjs } from "../../../protocol/deciders";
import { siblingValuesOf } from "../../../protocol/siblings";
import {
  canBeat,
  childrenIn,
  type FinalKey,
  findAfter,
  isBehind,
  isLoss,
  isReverted,
  type LedgerOutcome,
  overwroteField,
  readerOf,
} from "./key-state";
import { byLwwOrder } from "./lww-order";
import { isVisible, memberOf } from "./visible";
import { hasRead, haveMet, saw, type Write } from "./write";
import {
  canEmpty,
  isFieldRegisterWrite,
  isRegisterWrite,
  keepsUnread,
  mergesConcurrent,
  preservesEffect,
  replacesWholeValue,
  slotOf,
} from "./write-kind";

/**
 * Classifies the writes to one key, given in acceptance order. They form a tree in which a write's children are those
 * that saw and replaced it. Ancestors of the final version survived or were knowingly overwritten; any other leaf was
 * silently dropped by the merge rule. Each write is judged under its era's last rule.
 */
export function outcomesForKey(
  keyWrites: readonly Write[],
  final: FinalKey,
  children = childrenIn(keyWrites),
): ReadonlyMap<string, LedgerOutcome> {
  const byId = new Map(keyWrites.map((write) => [write.op, write]));
  const wholes = keyWrites.filter(replacesAllFields).sort(byLwwOrder);
  const undoing = keyWrites.filter(({ f }) => !isAdditive(f));
  const key: KeyIndex = { writes: keyWrites, byId, overwriters: groupBy(undoing, slotOf), wholes };
  const sameAs = sameRevisions(keyWrites);
  const afterLog = keyWrites.filter(({ era }) => era !== null);
  const outcomes = new Map<string, LedgerOutcome>();

  function outcomeOf(write: Write): LedgerOutcome {
    const known = outcomes.get(write.op);
    if (known !== undefined) return known;
    // Traces come from untrusted tabs and may contain parent cycles. This placeholder ends the recursion.
    outcomes.set(write.op, "erased");
    const outcome = judge(write);
    outcomes.set(write.op, outcome);
    return outcome;
  }

  function judge(write: Write): LedgerOutcome {
    const rule = write.era?.rule ?? null;
    if (isCountedByAnother(write)) return "silentlyLost";
    if (isShown(write)) {
      // The application's rules merged several values into one.
      const isMerged =
        rule === "app" && siblingValuesOf(final.value ?? null) === null && final.beside.includes(write.op);
      return isMerged && final.version !== write.op ? "merged" : "surviving";
    }
    if (write.discarded || write.absent) return "erased";
    if (rule !== null && mergesConcurrent(rule, write)) return outcomeUnderYjs(write);
    const childOutcomes = inheritedBy(write);
    if (rule !== null && isFieldRegisterWrite(rule, write.f))
      return outcomeInField(write, final, key, childOutcomes);
    for (const outcome of ["surviving", "overwrittenKnowingly", "silentlyLost"] as const) {
      if (childOutcomes.includes(outcome)) return outcome;
    }
    // Under a rule that drops no unread value, a value that is gone was replaced knowingly.
    const isReplaced = rule !== null && keepsUnread(rule);
    // A write to a part of the value, such as an increment, first resolves the siblings to one value, which
    // does not add them up.
    const reader = rule === "siblings" ? readerOf(write, keyWrites) : undefined;
    if (reader !== undefined && !replacesWholeValue(reader.f)) return outcomeAfterResolve(write);
    if (isReplaced && isSeenByKept(keyWrites, write)) return "overwrittenKnowingly";
    // A deletion removes only the versions that its author had read, so it stands unless one of those is back.
    if (isReplaced && write.holders.size > 0 && canEmpty(write.f) && !isReverted(write, byId))
      return "surviving";
    if (write.holders.size === 0) return "erased";
    // So does one under Yjs, unless a plain value has taken the key.
    const lostToValue = () => knownAmong(write.lostTo, key).some((other) => isRegisterWrite(rule, other));
    if (usesYjs(rule) && write.f === "delete" && !lostToValue()) return "merged";
    // The mode change carried over the application's merged value, which includes this write.
    if (rule === "app" && write.era?.isOver) return "merged";
    if (rule !== null) return "silentlyLost";
    return isReplacedAfterLog(write, afterLog) ? "overwrittenKnowingly" : "erased";
  }

  /** Yjs takes two patches of a field for concurrent unless the later one's site had shown the earlier. */
  function outcomeUnderYjs(write: Write): LedgerOutcome {
    const outcome = outcomeInMerge(write, final, key);
    if (write.f !== "patch" || outcome !== "overwrittenKnowingly" || write.era?.isOver) return outcome;
    const wasRead = inheritedBy(write).includes(outcome) || isSeenIn(key.overwriters.get(null) ?? [], write);
    return wasRead ? outcome : "silentlyLost";
  }

  /** A partial update survives in the values derived from it, but a reconfiguration carries over only one sibling. */
  function outcomeAfterResolve(write: Write): LedgerOutcome {
    if (isAdditive(write.f)) return "silentlyLost";
    const isDescendant = (other: Write) =>
      other !== write && other.era === write.era && hasRead(other, write);
    const isLeftBehind =
      write.era?.isOver === true &&
      findAfter(keyWrites, write, (other) => isDescendant(other) && !isLoss(outcomeOf(other))) ===
        undefined &&
      keyWrites.some((other) => isDescendant(other) && isDroppedSibling(other));
    return isLeftBehind ? "erased" : outcomeInMerge(write, final, key);
  }

  /**
   * True if this write produced the key's final state: it is the final version, or it emptied the key and was neither
   * replaced nor beaten.
   */
  function isShown(write: Write): boolean {
    const { version, beside, value } = final;
    // A CRDT record's version is its latest write, which may have lost its field to a concurrent one.
    const isMergedField = write.f === "patch" && mergesConcurrent(write.era?.rule ?? "", write);
    if (isHiddenField(write, key)) return false;
    // Without the value, only a site that has shown something else in its place is evidence against it.
    const isInDoubt = value !== undefined || write.lostTo.size > 0;
    if (isMergedField && isInDoubt && !isInForce(write, final, key)) return false;
    if (version === write.op || beside.includes(write.op)) return true;
    const isAbsent = version === null || isDeletion(version);
    if (!canEmpty(write.f) || !isAbsent || !yieldedToDeletionsOnly(write)) return false;
    if (write.era === null && (write.discarded || write.absent)) return false;
    return (children.get(write.op) ?? []).every((child) => outcomeOf(child) === "erased");
  }

  /** Identical additions collapse where they meet. They count once, for the one that was built on or won. */
  function isCountedByAnother(write: Write): boolean {
    const isRival = (other: Write) => canBeat(other, write) && haveMet(other, write);
    const same = sameAs.get(write.op)?.filter((other) => other === write || isRival(other));
    if (same === undefined || hasSurvivingChild(write)) return false;
    const isUnbeaten = ({ lostTo }: Write) => !same.some(({ op }) => lostTo.has(op));
    return write !== (same.find(hasSurvivingChild) ?? same.find(isUnbeaten) ?? same[0]);
  }

  function hasSurvivingChild({ op }: Write): boolean {
    return (children.get(op) ?? []).some((child) =>
      ["surviving", "overwrittenKnowingly"].includes(outcomeOf(child)),
    );
  }

  function yieldedToDeletionsOnly({ op, lostTo }: Write): boolean {
    const beaters = [...lostTo].filter((other) => byId.get(other)?.over !== op);
    return beaters.every(isDeletion);
  }

  /**
   * A deletion that lost only to concurrent deletions took effect, so it shares the outcome of the last of them.
   * Deletions that had seen it are not concurrent.
   */
  function lastConcurrentDelete(write: Write, passed: readonly Write[] = []): Write {
    if (write.f !== "delete" || !yieldedToDeletionsOnly(write)) return write;
    const next = [...write.lostTo]
      .flatMap((op) => byId.get(op) ?? [])
      .find((one) => one.f === "delete" && one.over !== write.op && !passed.includes(one));
    return next === undefined ? write : lastConcurrentDelete(next, [...passed, write]);
  }

  function isDeletion(op: string): boolean {
    return byId.get(op)?.f === "delete";
  }

  /**
   * The outcomes that the writes built on this one imply for it. Each of them passes on its own, unless some write may
   * have undone the one's element or field and not the other's.
   */
  function inheritedBy(write: Write): readonly LedgerOutcome[] {
    const hasRival = (one: Write) => {
      const slot = slotOf(one);
      return slot !== null && (key.overwriters.get(slot)?.length ?? 0) > 1;
    };
    const found: LedgerOutcome[] = [];
    const heirs = new Set(children.get(write.op));
    for (const heir of heirs) {
      if (outcomeOf(heir) === "erased") continue;
      const next = (children.get(heir.op) ?? []).filter((each) => outcomeOf(each) !== "erased");
      // An absent site's copy does not keep a write that the rest of the cluster has dropped.
      const isOnlyAway = !write.isUndelivered && isStillAway(heir) && isBehind(write, [], byId);
      if (repeats(heir, write) && outcomeOf(heir) === "silentlyLost") found.push("silentlyLost");
      else if (!preservesEffect(heir, write)) found.push("overwrittenKnowingly");
      else if (isOnlyAway) found.push("silentlyLost");
      else if (next.length === 0 || !(hasRival(write) || hasRival(heir))) found.push(outcomeOf(heir));
      else {
        if (isShown(heir)) found.push("surviving");
        for (const each of next) heirs.add(each);
      }
    }
    return found;
  }

  /** True if only absent sites have this write and all that were built on it. Any of those would deliver its effect. */
  function isStillAway(write: Write): boolean {
    if (!write.isUndelivered) return false;
    const line = new Set([write]);
    for (const each of line) {
      if (!each.isUndelivered) return false;
      for (const child of children.get(each.op) ?? []) line.add(child);
    }
    return true;
  }

  // Newest first: a write mostly comes after the one that it replaced, so this order keeps the recursion shallow.
  for (const write of [...keyWrites].reverse()) outcomeOf(write);
  for (const write of keyWrites) {
    const alike = lastConcurrentDelete(write);
    if (alike !== write && outcomes.get(write.op) === "silentlyLost")
      outcomes.set(write.op, outcomes.get(alike.op) ?? "erased");
  }
  return outcomes;
}

/**
 * True if a concurrent write overwrote this one. An unacknowledged write counts only if it was replicated, since it
 * may otherwise never have taken effect.
 */
export function isSilentConflict(
  outcome: LedgerOutcome | undefined,
  { holders }: Write,
  status: "ok" | "fail" | "unknown" | undefined,
): boolean {
  return outcome === "silentlyLost" && (status === "ok" || (status !== "fail" && holders.size > 1));
}

/** The writes to one key, in acceptance order and by operation id. */
type KeyIndex = {
  readonly writes: readonly Write[];
  readonly byId: ReadonlyMap<string, Write>;
  /** Writes that can undo others, by element or field. Whole-key writes are under null. */
  readonly overwriters: ReadonlyMap<string | null, readonly Write[]>;
  /** Where fields have their own timestamps: the writes to the whole record, in the order of last-write-wins. */
  readonly wholes: readonly Write[];
};

/** Adding or removing the same element again does not undo the first time. */
function repeats(later: Write, write: Write): boolean {
  return (
    (write.f === "add" || write.f === "remove") && later.f === write.f && slotOf(later) === slotOf(write)
  );
}

/** True for a sibling that the next generation's seed held but could not carry over. */
function isDroppedSibling({ era, discarded, formerHolders }: Write): boolean {
  return discarded && era?.seed !== undefined && formerHolders.includes(era.seed);
}

function isSeenIn(writes: readonly Write[], write: Write): boolean {
  return findAfter(writes, write, (other) => saw(other, write)) !== undefined;
}

/**
 * After a switch from a single log, a write may name no parent: its coordinator was not a replica, or saw an empty
 * key.
 */
function isReplacedAfterLog(write: Write, afterLog: readonly Write[]): boolean {
  return afterLog.some((other) => (replacesWholeValue(other.f) || canEmpty(write.f)) && saw(other, write));
}

/** True if a write that some site still holds had seen this one. */
function isSeenByKept(writes: readonly Write[], write: Write): boolean {
  return findAfter(writes, write, (other) => other.holders.size > 0 && saw(other, write)) !== undefined;
}

/** The outcome under a rule that merges concurrent writes, where only a causally later write can undo this one. */
function outcomeInMerge(write: Write, final: FinalKey, key: KeyIndex): LedgerOutcome {
  if (write.holders.size === 0 && !isSeenByKept(key.writes, write)) return "erased";
  if (isInForce(write, final, key)) {
    // Where the final version's author had seen this write, nothing had to be merged for it.
    const shown = key.byId.get(final.version ?? "");
    return shown !== undefined && saw(shown, write) ? "surviving" : "merged";
  }
  return isUndone(write, key) ? "overwrittenKnowingly" : "silentlyLost";
}

/**
 * Per-field registers: one of two concurrent writes to a field is lost, and a whole-key write replaces every field
 * that it saw. `childOutcomes` belong to the field writes that replaced this one.
 */
function outcomeInField(
  write: Write,
  final: FinalKey,
  key: KeyIndex,
  childOutcomes: readonly LedgerOutcome[],
): LedgerOutcome {
  const isHidden = isHiddenField(write, key);
  if (!isHidden && isInForce(write, final, key)) return outcomeInMerge(write, final, key);
  if (isHidden && childOutcomes.includes("overwrittenKnowingly")) return "overwrittenKnowingly";
  for (const outcome of ["surviving", "overwrittenKnowingly", "silentlyLost"] as const)
    if (!isHidden && childOutcomes.includes(outcome)) return outcome;
  const isBeaten = knownAmong(write.lostTo, key).some((other) => !saw(other, write));
  // Under another system a write of the same field names the record before it as its parent, not the field.
  const canReplace = (other: Write) =>
    other.f === "patch" ? other.era !== write.era && !preservesEffect(other, write) : !isAdditive(other.f);
  const isReplaced = key.writes.some(
    (other) => canReplace(other) && (saw(other, write) || overwroteField(other, write, key.byId)),
  );
  if (isReplaced && !isBeaten) return "overwrittenKnowingly";
  return write.holders.size === 0 ? "erased" : "silentlyLost";
}

/**
 * True if a causally later write undid this one. An element or field write is undone by a write to the same slot or
 * the whole key; a whole-key write by any non-additive write.
 */
function isUndone(write: Write, { overwriters }: KeyIndex): boolean {
  const slots = replacesWholeValue(write.f) ? [...overwriters.keys()] : [null, slotOf(write)];
  return slots.some((slot) => isSeenIn(overwriters.get(slot) ?? [], write));
}

/** True where a site shows another value of the same field. */
function isBeaten(write: Write, key: KeyIndex): boolean {
  return knownAmong(write.beatenAt.values(), key).some(
    (other) => canBeat(other, write) && !isAdditive(other.f) && !preservesEffect(other, write),
  );
}

/** With too many fields, a quorum patch rewrites the whole record from what it has read, and traces that value. */
function replacesAllFields({ era, f, lww }: Write): boolean {
  return (
    era?.rule === "lww by field" && (replacesWholeValue(f) || (era.mode === "quorum" && lww !== undefined))
  );
}

/** A write to the whole record hides every older field that it lacks, but its trace names only one of them. */
function isHiddenField(write: Write, { wholes }: KeyIndex): boolean {
  const isRival = (whole: Write) => whole.era === write.era && haveMet(write, whole);
  const last = write.f === "patch" ? wholes.findLast(isRival) : undefined;
  if (last === undefined || byLwwOrder(last, write) <= 0 || last.lostTo.has(write.op)) return false;
  return last.f !== "patch" || !isVisible(write, last.op, memberOf(last.lww?.value ?? null, "value"));
}

function knownAmong(ops: Iterable<string>, { byId }: KeyIndex): readonly Write[] {
  return [...ops].flatMap((op) => byId.get(op) ?? []);
}

/** True if the write's effect is in the final value. Inferred from the other writes if that value is unknown. */
function isInForce(write: Write, { version, value }: FinalKey, key: KeyIndex): boolean {
  // An empty set or text is absent, which shows nothing about a removal from it.
  const isMoot = version === null && (write.f === "remove" || write.f === "erase");
  if (value !== undefined && !isMoot)
    return (siblingValuesOf(value) ?? [value]).some((each) => isVisible(write, version, each));
  return !isUndone(write, key) && !(write.f === "patch" && isBeaten(write, key));
}

/**
 * Under `revision-tree` equal edits of one revision are one revision (M51), so equal additions count once. Maps each
 * addition to all that made the same revision; empty under other rules.
 */
function sameRevisions(keyWrites: readonly Write[]): ReadonlyMap<string, readonly Write[]> {
  const same = new Map<string, Write[]>();
  if (!keyWrites.some(({ era }) => era?.rule === "revision-tree")) return same;
  const byId = new Map(keyWrites.map((write) => [write.op, write]));
  /** The revision that each write made, by the edits that lead to it. */
  const numbers = new Map<string, number>();
  const made = new Map<string, { readonly revision: number; readonly writes: Write[] }>();

  function revisionOf(write: Write): number {
    const known = numbers.get(write.op);
    if (known !== undefined) return known;
    // Traces come from untrusted tabs and may contain parent cycles. This placeholder ends the recursion.
    numbers.set(write.op, -1);
    const parent = write.over === null ? undefined : byId.get(write.over);
    const upon = parent === undefined ? write.over : revisionOf(parent);
    const edit = canonicalJson([upon, write.f, write.arg]);
    const found = made.get(edit) ?? { revision: made.size, writes: [] };
    made.set(edit, found);
    found.writes.push(write);
    numbers.set(write.op, found.revision);
    return found.revision;
  }

  // Oldest first: a parent mostly comes before its children, so this order keeps the recursion shallow.
  for (const write of keyWrites) if (write.era?.rule === "revision-tree") revisionOf(write);
  for (const { writes } of made.values())
    if (writes.length > 1) for (const write of writes) if (isAdditive(write.f)) same.set(write.op, writes);
  return same;
}
