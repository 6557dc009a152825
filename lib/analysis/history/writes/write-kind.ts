import type { Json } from "../../../kernel/json";
import { canonicalJson } from "../../../kernel/json";
import { usesYjs } from "../../../protocol/deciders";

/** What a write affects: the whole key, one element or field (slot), or a relative change (addition). */
type WriteScope =
  | { readonly type: "key" }
  | { readonly type: "slot"; readonly slot: string }
  | { readonly type: "addition" };

function scopeOf(f: string, arg: Json): WriteScope {
  switch (f) {
    case "increment":
    case "reserve":
    case "insert":
    case "erase":
      return { type: "addition" };
    case "add":
    case "remove":
      return { type: "slot", slot: canonicalJson(arg) };
    case "patch":
      return { type: "slot", slot: fieldOf(arg) };
    default:
      return { type: "key" };
  }
}

export function replacesWholeValue(f: string): boolean {
  return scopeOf(f, null).type === "key";
}

/** The element or field that a write targets, if any. */
export function slotOf({ f, arg }: Pick<Kind, "f" | "arg">): string | null {
  const scope = scopeOf(f, arg);
  return scope.type === "slot" ? scope.slot : null;
}

/** True if the operation can leave the key absent. An empty set or text counts as absent. */
export function canEmpty(f: string): boolean {
  return f === "delete" || f === "remove" || f === "erase";
}

/** The field that a patch names. */
export function fieldOf(arg: Json): string {
  return arg !== null && typeof arg === "object" && "field" in arg ? String(arg.field) : "";
}

/** The parts of a write that merge rules depend on. `over` is the version that it replaced. */
type Kind = {
  readonly f: string;
  readonly arg: Json;
  readonly over: string | null;
  readonly isOnRegister?: boolean;
};

/** True when the merge rule keeps concurrent writes of this kind, all of them. */
export function mergesConcurrent(rule: string, write: Kind): boolean {
  return usesYjs(rule) && write.f !== "delete" && !isRegisterWrite(rule, write);
}

/** True for a write that leaves a plain value, of which Yjs keeps only one. */
export function isRegisterWrite(rule: string | null | undefined, write: Kind): boolean {
  if (write.f === "put") return rule !== "bounded" || !opensCount(write);
  return write.f === "cas" || write.isOnRegister === true;
}

/** A put of a non-negative integer to an absent key creates a bounded counter. Concurrent ones add up (M30). */
function opensCount({ arg, over }: Kind): boolean {
  return over === null && Number.isSafeInteger(arg) && Number(arg) >= 0;
}

/** True for a patch under a per-field rule, where writes to different fields never conflict. */
export function isFieldRegisterWrite(rule: string, f: string): boolean {
  return rule.endsWith("by field") && f === "patch";
}

/** True if the rule retains every value until a writer that has read it replaces it. */
export function keepsUnread(rule: string): boolean {
  return rule === "siblings" || rule === "siblings-vv" || rule === "app" || rule === "revision-tree";
}

/** True when `later`, made on top of `earlier`, leaves the effect of `earlier` in the value. */
export function preservesEffect(
  later: { readonly f: string; readonly arg: Json },
  earlier: { readonly f: string; readonly arg: Json },
): boolean {
  const top = scopeOf(later.f, later.arg);
  const below = scopeOf(earlier.f, earlier.arg);
  if (top.type === "key" || below.type === "key") return false;
  return top.type === "addition" || below.type === "addition" || top.slot !== below.slot;
}
