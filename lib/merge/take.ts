import type { MergeRule } from "../protocol/cluster";
import type { WriteOperation } from "../protocol/operation";
import type { Write } from "../protocol/site/merge-copy";
import type { ReplicatedOp, TypedValue } from "../protocol/site/replicated-op";
import { cityOf } from "../protocol/words";
import { type Agreed, type Beats, succeed } from "./agreed";
import type { Receipt } from "./receipts";
import { raise, type State, versionOf } from "./store-state";
import { compareLwwHlc, type Knowledge, writeOf } from "./write";

/**
 * Takes a write in, unless a rule refused it there. Its Yjs update, if it has one, is in the document
 * already. Called once for each write, in the order of its stream, at its origin and everywhere else.
 */
export function takeWrite(state: State, op: ReplicatedOp, refusedBy: readonly MergeRule[]): void {
  const { known, rules } = state;
  const { key } = op.op;
  const write = writeOf(op);
  const owner = rules.all.find((rule) => rule.isOwn?.(op));
  if (owner !== undefined) {
    if (known.has(key)) setApart(state, key);
    owner.take(op, write);
  } else {
    if (canEmpty(op.op)) state.graves.add(key);
    const held = known.get(key);
    const isPlain =
      held !== null &&
      refusedBy.length === 0 &&
      rules.all.every((rule) => rule.isPlain?.(op) ?? true) &&
      mayAgree(state, key);
    const next = isPlain ? succeed(held, op, write, beatsIn(state)) : null;
    if (next !== null) agree(state, key, next);
    else {
      setApart(state, key);
      takeApart(state, op, write, refusedBy);
    }
  }
  raise(state.past, op.shadow);
  state.seen = { ...state.seen, [write.stream]: op.seq };
}

/** Gives a write to every rule that did not refuse it, each of which holds the key for itself. */
function takeApart(state: State, op: ReplicatedOp, write: Write, refusedBy: readonly MergeRule[]): void {
  const { rules, receipts } = state;
  const refusing = refusedBy.map((name) => rules.by[name]);
  for (const rule of rules.all) if (!refusing.includes(rule)) rule.take(op, write);
  for (const name of refusedBy) receipts?.add(refused(state, name, op));
}

/** The rules may differ on the key from now on: each gets the state that it would have had all along. */
export function setApart(state: State, key: string): void {
  const agreed = state.known.get(key);
  state.known.set(key, null);
  if (agreed === undefined || agreed === null) return;
  state.agreed.touch(key);
  // What is still known of the writes behind the value, in the order in which they were made.
  const logged = state.log.of(key).map((op) => ({ op, write: writeOf(op) }));
  logged.sort((a, b) => compareLwwHlc(a.write, b.write));
  for (const rule of state.rules.all) rule.adopt(key, agreed, null, logged);
}

/** Merges what was agreed on elsewhere into what each rule holds here. */
export function mergeApart({ rules }: State, key: string, agreed: Agreed, knowledge: Knowledge | null): void {
  for (const rule of rules.all) rule.adopt(key, agreed, knowledge, []);
}

/** One state of the key for all rules. */
export function agree(state: State, key: string, agreed: Agreed): void {
  state.known.set(key, agreed);
  state.agreed.touch(key);
}

/**
 * Whether one state of the key can stand for all rules: false where one of them keeps more than a value, or would
 * show another than `value`.
 */
export function mayAgree({ rules }: State, key: string, value?: TypedValue | null): boolean {
  return rules.all.every((rule) => rule.mayAgree?.(key, value) ?? true);
}

/** How the rules of a site that go by clocks compare two values. */
export function beatsIn({ rules }: State): Beats {
  return (next, held) => rules.all.every((rule) => rule.beats?.(next, held) ?? true);
}

/** True for writes after which their key may be absent. */
function canEmpty({ f }: WriteOperation): boolean {
  return f === "delete" || f === "remove" || f === "erase";
}

function refused(state: State, merge: MergeRule, { opId, origin, op: { key } }: ReplicatedOp): Receipt {
  const also = state.rules.by[merge].alsoRefuses ?? ",";
  const why = `Under this rule, ${cityOf(origin)} had a different value for "${key}"${also} and would have rejected the write.`;
  const by = versionOf(state, merge, key) as ReplicatedOp["opId"] | null;
  return { op: opId, key, merge, outcome: "refused", by, unseen: false, why };
}
