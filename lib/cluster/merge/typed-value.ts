import { unreachable } from "../../kernel/assert";
import { spliceGraphemes } from "../../kernel/characters";
import { canonicalJson, type Json, jsonBytes } from "../../kernel/json";
import { err, ok, type Result } from "../../kernel/result";
import type { ErrorCode } from "../../protocol/error-code";
import { limits } from "../../protocol/limits";
import type { WriteOperation } from "../../protocol/operation";
import type { DataType, TypedValue } from "../../protocol/site/replicated-op";

/** Why an operation definitely did not take effect. `value` is what a failed `cas` read. */
export type Refusal = { readonly error: ErrorCode; readonly why: string; readonly value?: Json };

export function wrongType(key: string, current: string, expected: string): Refusal {
  return {
    error: "WRONG_TYPE",
    why: `The key "${key}" holds a ${current}, but this operation needs a ${expected}.`,
  };
}

export const tooLarge: Refusal = { error: "VALUE_TOO_LARGE", why: "The value would be larger than 16 KB." };

/** The data type each write requires, or null for any. */
export const typeOfWrite: Readonly<Record<WriteOperation["f"], DataType | null>> = {
  put: "register",
  cas: "register",
  delete: null,
  increment: "counter",
  add: "set",
  remove: "set",
  patch: "record",
  insert: "text",
  erase: "text",
  // Accepts a counter or an integer register, and checks this itself.
  reserve: null,
};

/**
 * Applies a write to a value (null for an absent key). These are the sequential semantics of every operation, used on
 * a primary and at the origin of a last-write-wins write. An empty set, record or text is absent.
 */
export function applyWrite(
  current: TypedValue | null,
  op: WriteOperation,
): Result<TypedValue | null, Refusal> {
  const expected = typeOfWrite[op.f];
  if (current !== null && expected !== null && current.type !== expected) {
    return err(wrongType(op.key, current.type, expected));
  }
  const next = computeValue(current, op);
  // Put and CAS values were size-checked on admission. Avoid repeating that for every rule.
  if (!next.ok || next.value === null || op.f === "put" || op.f === "cas") return next;
  return jsonBytes(next.value.value) > limits.valueBytes ? err(tooLarge) : next;
}

/** A whole number that is put over concurrent versions of a counter resolves them, and the key stays a counter. */
export function resolvedCounterOf(
  versions: readonly { readonly value: TypedValue | null }[],
  op: WriteOperation,
): Result<TypedValue, never> | null {
  const isConflict = versions.length > 1 && versions.some(({ value }) => value?.type === "counter");
  return isConflict && op.f === "put" && Number.isSafeInteger(op.value)
    ? ok({ type: "counter", value: Number(op.value) })
    : null;
}

function computeValue(current: TypedValue | null, op: WriteOperation): Result<TypedValue | null, Refusal> {
  switch (op.f) {
    case "put":
      return ok({ type: "register", value: op.value });
    case "cas":
      return compareAndSet(current, op);
    case "delete":
      return ok(null);
    case "increment":
      return increment(current?.type === "counter" ? current.value : 0, op.by);
    case "reserve":
      return reserve(current, op);
    case "add":
      return ok(setOf([...membersOf(current), op.value]));
    case "remove":
      return ok(setOf(membersOf(current), op.value));
    case "patch":
      return ok({
        type: "record",
        value: { ...(current?.type === "record" && current.value), [op.field]: op.value },
      });
    case "insert":
      return ok(nonEmptyText(spliceGraphemes(textOf(current), op.at, 0, op.text)));
    case "erase":
      return ok(nonEmptyText(spliceGraphemes(textOf(current), op.at, op.length, "")));
    default:
      return unreachable(op);
  }
}

function compareAndSet(
  current: TypedValue | null,
  op: Extract<WriteOperation, { f: "cas" }>,
): Result<TypedValue, Refusal> {
  const value = current?.value ?? null;
  if (canonicalJson(value) === canonicalJson(op.from)) return ok({ type: "register", value: op.to });
  return err({ error: "CAS_MISMATCH", why: `The key "${op.key}" did not hold the expected value.`, value });
}

function increment(from: number, by: number): Result<TypedValue, Refusal> {
  const value = from + by;
  if (Number.isSafeInteger(value)) return ok({ type: "counter", value });
  return err({
    error: "BAD_OPERATION",
    why: "The counter would exceed the safe integer range.",
  });
}

function reserve(
  current: TypedValue | null,
  { key, amount }: Extract<WriteOperation, { f: "reserve" }>,
): Result<TypedValue, Refusal> {
  const isCount = current?.type === "counter" || current?.type === "register";
  const left =
    current === null ? 0 : isCount && Number.isSafeInteger(current.value) ? Number(current.value) : null;
  if (left === null) return err(wrongType(key, current?.type ?? "value", "counter"));
  if (left < amount) {
    const why = `"${key}" has only ${left} left, and the request needs ${amount}.`;
    return err({ error: "RIGHTS_EXHAUSTED", why, value: left });
  }
  return ok({ type: current?.type === "register" ? "register" : "counter", value: left - amount });
}

function membersOf(current: TypedValue | null): readonly Json[] {
  return current?.type === "set" ? current.value : [];
}

/** Builds a set value without duplicates or `without`, sorted by canonical JSON. Null if it is empty. */
export function setOf(elements: readonly Json[], without?: Json): TypedValue | null {
  const byName = new Map(elements.map((element) => [canonicalJson(element), element]));
  if (without !== undefined) byName.delete(canonicalJson(without));
  if (byName.size === 0) return null;
  const names = [...byName.keys()].sort();
  return { type: "set", value: names.map((name) => byName.get(name) ?? null) };
}

function textOf(current: TypedValue | null): string {
  return current?.type === "text" ? current.value : "";
}

function nonEmptyText(value: string): TypedValue | null {
  return value === "" ? null : { type: "text", value };
}
