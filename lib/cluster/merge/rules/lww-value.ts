import { canonicalJson } from "../../../kernel/json";
import type { Result } from "../../../kernel/result";
import { type ReplicatedOp, type TypedValue, wholeRules } from "../../../protocol/site/replicated-op";
import type { Refusal } from "../typed-value";

/** The rules under which a key holds whole values, each made by one write. */
type WholeRule = "lww" | "lww-hlc" | (typeof wholeRules)[number];
type WriteResult = Result<TypedValue | null, Refusal>;
/** A write's result under `lww`. `lwwHlc` and `whole` (by rule) hold other rules' results only if they differ. */
type Packed = Pick<ReplicatedOp, "lww" | "lwwHlc" | "whole">;

/** The resulting values that a replicated write must carry. Empty if the operation alone determines the result. */
export function packValues(op: ReplicatedOp["op"], resultUnder: (rule: WholeRule) => WriteResult): Packed {
  if (literalValueOf(op) !== undefined) {
    // A put leaves a register, except under the rules where it resolves a counter.
    return packWhole(resultUnder, (plan) => plan.ok && plan.value?.type === "counter");
  }
  const [lww, hlc] = [resultUnder("lww"), resultUnder("lww-hlc")];
  return {
    ...(lww.ok && { lww: lww.value }),
    ...(hlc.ok && differs(hlc, lww) && { lwwHlc: hlc.value }),
    ...packWhole(resultUnder, (plan) => differs(plan, lww)),
  };
}

function packWhole(
  resultUnder: (rule: WholeRule) => WriteResult,
  isCarried: (plan: WriteResult) => boolean,
): Packed {
  let whole: Packed["whole"];
  for (const rule of wholeRules) {
    const plan = resultUnder(rule);
    if (plan.ok && isCarried(plan)) whole = { ...whole, [rule]: plan.value };
  }
  return whole === undefined ? {} : { whole };
}

/** Compares primitives, the common case, without serialising them. */
function differs(plan: WriteResult, from: WriteResult): boolean {
  if (!plan.ok || !from.ok) return plan.ok;
  const [a, b] = [plan.value, from.value];
  if (a === b) return false;
  if (a?.type !== b?.type) return true;
  return a?.value !== b?.value && canonicalJson(a?.value) !== canonicalJson(b?.value);
}

/** The value a write produces under a rule. Null is a delete. */
export function valueUnder(rule: WholeRule, op: ReplicatedOp): TypedValue | null {
  const own = rule === "lww" ? undefined : rule === "lww-hlc" ? op.lwwHlc : op.whole?.[rule];
  if (own !== undefined) return own;
  const literal = literalValueOf(op.op);
  return (literal === undefined ? op.lww : literal) ?? null;
}

/** True for a read-modify-write operation, false for one that replaces the value. */
export function buildsOnValue(op: ReplicatedOp["op"]): boolean {
  return literalValueOf(op) === undefined;
}

function literalValueOf(op: ReplicatedOp["op"]): TypedValue | null | undefined {
  if (op.f === "delete") return null;
  if (op.f === "put") return { type: "register", value: op.value };
  return op.f === "cas" ? { type: "register", value: op.to } : undefined;
}
