import { canonicalJson } from "../../kernel/json";
import type { Result } from "../../kernel/result";
import { type ReplicatedOp, type TypedValue, wholeRules } from "../../protocol/site/replicated-op";
import type { Refusal } from "../typed-value";

/** The rules under which a key holds whole values, each made by one write. */
type WholeRule = "lww" | "lww-hlc" | (typeof wholeRules)[number];
type Left = Result<TypedValue | null, Refusal>;
type Packed = Pick<ReplicatedOp, "lww" | "lwwHlc" | "whole">;

/** The part of a write that carries whole values: nothing where the operation says its own result. */
export function packValues(op: ReplicatedOp["op"], under: (rule: WholeRule) => Left): Packed {
  if (statedBy(op) !== undefined) return {};
  const [lww, hlc] = [under("lww"), under("lww-hlc")];
  const whole = wholeRules.flatMap((rule) => {
    const plan = under(rule);
    return plan.ok && differs(plan, lww) ? [[rule, plan.value] as const] : [];
  });
  return {
    ...(lww.ok && { lww: lww.value }),
    ...(hlc.ok && differs(hlc, lww) && { lwwHlc: hlc.value }),
    ...(whole.length > 0 && { whole: Object.fromEntries(whole) }),
  };
}

/** Most values are numbers or texts, which are compared without writing them out. */
function differs(plan: Left, from: Left): boolean {
  if (!plan.ok || !from.ok) return plan.ok;
  const [a, b] = [plan.value, from.value];
  if (a === b) return false;
  if (a?.type !== b?.type) return true;
  return a?.value !== b?.value && canonicalJson(a?.value) !== canonicalJson(b?.value);
}

/** The whole value a write leaves under a rule; null is a deletion. */
export function valueUnder(rule: WholeRule, op: ReplicatedOp): TypedValue | null {
  const stated = statedBy(op.op);
  if (stated !== undefined) return stated;
  const own = rule === "lww" ? undefined : rule === "lww-hlc" ? op.lwwHlc : op.whole?.[rule];
  return (own === undefined ? op.lww : own) ?? null;
}

/** True for a write that works on the value it finds; the others replace it whatever it is. */
export function buildsOnValue(op: ReplicatedOp["op"]): boolean {
  return statedBy(op) === undefined;
}

function statedBy(op: ReplicatedOp["op"]): TypedValue | null | undefined {
  if (op.f === "delete") return null;
  if (op.f === "put") return { type: "register", value: op.value };
  return op.f === "cas" ? { type: "register", value: op.to } : undefined;
}
