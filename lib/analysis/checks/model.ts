import { applyWrite } from "../../cluster/merge/typed-value";
import { canonicalJson, type Json } from "../../kernel/json";
import type { WriteOperation } from "../../protocol/operation";
import type { TypedValue } from "../../protocol/site/replicated-op";
import { argsOf } from "../history/operations";
import type { CheckOp } from "./record";

/** An operation's invocation and response times. */
export type TimedOp = {
  readonly id: string;
  readonly call: number;
  /** Infinite while the outcome is unknown. */
  readonly ret: number;
};

/**
 * The sequential specification of an object. A token identifies the part of a state that readers observe. `needs` and
 * `makes` may return null if unknown, at the cost of less pruning.
 */
export type Model<Op extends TimedOp, State> = {
  readonly initial: State;
  /** The state after the operation; undefined where it could not have had this outcome. */
  readonly step: (state: State, op: Op) => State | undefined;
  /** A canonical key for the state. */
  readonly nameOf: (state: State) => string;
  /** True for an operation that can never change any state. A write of the present value is not one. */
  readonly isPureRead: (op: Op) => boolean;
  /** The token that the state must have for this outcome. */
  readonly needs: (op: Op) => string | null;
  /** The token of the state that the operation leaves. */
  readonly makes: (op: Op) => string | null;
  readonly tokenOf: (state: State) => string | null;
};

/** An operation of an imported history. `in` is its argument (`[from, to]` for a cas) and `out` its result. */
export type ForeignOp = TimedOp & {
  readonly key: string;
  readonly f: string;
  readonly in: Json;
  readonly out: Json;
  readonly status: "ok" | "fail" | "info";
  /** Source location, such as `line 3`. Messages fall back to the id. */
  readonly place?: string;
};

/** Formats an operation, e.g. `read b 5 (line 3)`. */
export function describeForeignOp({ id, f, key, in: given, out, status, place }: ForeignOp): string {
  const value = (f === "read" || f === "get" || f === "dequeue") && status === "ok" ? out : given;
  const shown = value === null ? "" : canonicalJson(value);
  const words = [f, key, shown.length > 40 ? `${shown.slice(0, 40)}…` : shown];
  return `${words.filter((word) => word !== "").join(" ")} (${place ?? id})`;
}

export const placeOf = ({ id, place }: ForeignOp) => place ?? id;

export const scopeOf = (key: string) => (key === "" ? "all" : `key ${key}`);

/** Encodes an absent key in a Jepsen history, because Jepsen's checkers treat a nil read as a wildcard. */
export const absent = -1;

/** Models one key of a Jepsen export (values only), with the engine's semantics for every operation. */
export const typedObject: Model<ForeignOp, TypedValue | null> = {
  initial: null,
  step(state, op) {
    if (op.f === "read") return isSame(state, op.out) ? state : undefined;
    if (op.f === "write" && op.in === absent) return null;
    if (op.f === "cas") {
      const [from = null, to = null] = op.in as readonly ForeignOp["in"][];
      return isSame(state, from) ? { type: "register", value: to } : undefined;
    }
    const next = applyWrite(state, writeOf(op, state));
    return next.ok ? next.value : undefined;
  },
  nameOf: canonicalJson,
  isPureRead: ({ f }) => f === "read",
  needs: () => null,
  makes: () => null,
  tokenOf: () => null,
};

function isSame(state: TypedValue | null, value: ForeignOp["in"]): boolean {
  return state === null
    ? value === absent || value === null
    : canonicalJson(state.value) === canonicalJson(value);
}

/** An addition of a number is an increment, unless the key holds a set. */
function writeOf({ f, key, in: given }: ForeignOp, state: TypedValue | null): WriteOperation {
  if (f === "add" && typeof given === "number" && state?.type !== "set")
    return { f: "increment", key, by: given };
  if (f === "write") return { f: "put", key, value: given };
  if (f === "reserve") return { f, key, amount: Number(given) };
  if (f === "add" || f === "remove") return { f, key, value: given };
  return { f, key, ...(given as object) } as WriteOperation;
}

/** The state of one key. */
export type KeyValue = { readonly version: string | null; readonly typed: TypedValue | null };

/**
 * Models one key with the engine's own `applyWrite`. A read must match both version and value, a compare-and-set its
 * expected value, and an increment the resulting sum. Versions are unique, so they serve as tokens.
 */
export const keyModel: Model<CheckOp, KeyValue> = {
  initial: { version: null, typed: null },
  step(state, op) {
    if (op.isRead) return isSeen(state, op) ? state : undefined;
    const next = applyWrite(state.typed, writeOperation(op));
    if (!next.ok) return undefined;
    const isAnswered = op.f === "increment" && op.ret !== Number.POSITIVE_INFINITY;
    if (isAnswered && next.value?.value !== op.value) return undefined;
    return { version: op.id, typed: next.value };
  },
  // A version determines the value only along one order of the writes before it.
  nameOf: ({ version, typed }) => `${version} ${canonicalJson(typed?.value ?? null)}`,
  isPureRead: (op) => op.isRead,
  needs: (op) => (op.isRead ? tokenOf(op.version) : null),
  makes: (op) => (op.isRead ? null : tokenOf(op.id)),
  tokenOf: ({ version }) => tokenOf(version),
};

/** True for writes whose outcome, or whose effect, depends on the value they found. */
export function isReadModifyWrite(op: CheckOp): boolean {
  return !op.isRead && op.f !== "put" && op.f !== "delete";
}

function isSeen(state: KeyValue, op: CheckOp): boolean {
  if (state.version !== op.version) return false;
  return op.f !== "get" || canonicalJson(state.typed?.value ?? null) === canonicalJson(op.value);
}

function tokenOf(version: string | null): string {
  return version === null ? "initial" : `=${version}`;
}

/** Skips validation, because the search calls this at every step. */
function writeOperation({ f, key, arg }: CheckOp): WriteOperation {
  return { f, key, ...argsOf(f, arg) } as WriteOperation;
}
