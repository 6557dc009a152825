import type { MergeRule } from "../../protocol/cluster";
import { cityOf } from "../../protocol/format";
import type { WriteOperation } from "../../protocol/operation";
import type { Write } from "../../protocol/site/merge-full-sync";
import type { ReplicatedOp, TypedValue } from "../../protocol/site/replicated-op";
import { type Agreed, advanceAgreed, type Beats } from "./agreed";
import type { Receipt } from "./receipts";
import { raise, type State, versionOf } from "./store-state";
import { compareLwwHlc, type Knowledge, writeOf } from "./write";

/**
 * Applies a write under every rule not in `refusedBy`. Its Yjs update must already be in the document. Called once
 * per write, in stream order, at every site including the origin.
 */
export function applyToRules(state: State, op: ReplicatedOp, refusedBy: readonly MergeRule[]): void {
  const { known, rules } = state;
  const { key } = op.op;
  const write = writeOf(op);
  const owner = rules.all.find((rule) => rule.isOwn?.(op));
  if (owner !== undefined) {
    if (known.has(key)) splitKey(state, key);
    owner.apply(op, write);
  } else {
    if (canEmpty(op.op)) state.tombstoneKeys.add(key);
    const held = known.get(key);
    const isPlain =
      held !== null &&
      refusedBy.length === 0 &&
      rules.all.every((rule) => rule.isPlain?.(op) ?? true) &&
      mayAgree(state, key);
    const next = isPlain ? advanceAgreed(held, op, write, beatsIn(state)) : null;
    if (next !== null) setAgreed(state, key, next);
    else {
      splitKey(state, key);
      applyToSplitKey(state, op, write, refusedBy);
    }
  }
  raise(state.past, op.shadow);
  state.seen = { ...state.seen, [write.stream]: op.seq };
}

function applyToSplitKey(
  state: State,
  op: ReplicatedOp,
  write: Write,
  refusedBy: readonly MergeRule[],
): void {
  const { rules, receipts } = state;
  const refusing = refusedBy.map((name) => rules.by[name]);
  for (const rule of rules.all) if (!refusing.includes(rule)) rule.apply(op, write);
  for (const name of refusedBy) receipts?.add(refusalReceipt(state, name, op));
}

/** Splits an agreed key, giving each rule the state it would have built by itself. */
export function splitKey(state: State, key: string): void {
  const agreed = state.known.get(key);
  state.known.set(key, null);
  if (agreed === undefined || agreed === null) return;
  state.agreed.touch(key);
  // Edits that have left the log get no receipt if this value later loses a conflict.
  const logged = state.log.of(key).map((op) => ({ op, write: writeOf(op) }));
  logged.sort((a, b) => compareLwwHlc(a.write, b.write));
  for (const rule of state.rules.all) rule.adopt(key, agreed, null, logged);
}

/** Merges another site's agreed state into each rule's local state. */
export function mergeIntoSplitKey(
  { rules }: State,
  key: string,
  agreed: Agreed,
  knowledge: Knowledge | null,
): void {
  for (const rule of rules.all) rule.adopt(key, agreed, knowledge, []);
}

/** Stores one state for the key, shared by all rules. */
export function setAgreed(state: State, key: string, agreed: Agreed): void {
  state.known.set(key, agreed);
  state.agreed.touch(key);
}

/**
 * Whether all rules can share the key's state. False if one stores more than a value, or would show something other
 * than `value`.
 */
export function mayAgree({ rules }: State, key: string, value?: TypedValue | null): boolean {
  return rules.all.every((rule) => rule.mayAgree?.(key, value) ?? true);
}

/** Combines the comparisons of all clock-based rules. */
export function beatsIn({ rules }: State): Beats {
  return (next, held) => rules.all.every((rule) => rule.beats?.(next, held) ?? true);
}

/** True for writes after which their key may be absent. */
function canEmpty({ f }: WriteOperation): boolean {
  return f === "delete" || f === "remove" || f === "erase";
}

function refusalReceipt(
  state: State,
  merge: MergeRule,
  { opId, origin, op: { key } }: ReplicatedOp,
): Receipt {
  const also = state.rules.by[merge].alsoRefuses ?? ",";
  const why = `Under this rule, ${cityOf(origin)} had a different value for "${key}"${also} and would have rejected the write.`;
  const by = versionOf(state, merge, key) as ReplicatedOp["opId"] | null;
  return { op: opId, key, merge, outcome: "refused", by, unseen: false, why };
}
