import type { Json } from "../../../kernel/json";
import { err, type Result } from "../../../kernel/result";
import { limits } from "../../../protocol/limits";
import type { WriteOperation } from "../../../protocol/operation";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import type { Vector } from "../../../protocol/vector";
import type { ShownValue } from "../rule-view";
import { applyWrite, type Refusal, resolvedCounterOf } from "../typed-value";
import { compareLwwHlc, hasSeen } from "../write";
import type { Sibling } from "./dotted-map";
import type { MergeFunctionError } from "./merge-function";

/** A session's causal context for a key: a version vector, "held" for everything at this site, or null for none. */
export type Context = Vector | "held" | null;

/**
 * Rules that keep concurrent values as siblings (Riak with `allow_mult`). A read returns all of them, and a write
 * replaces those its session has read. If it has read only some, `siblings` replaces those, while `siblings-vv`
 * replaces none, because one version vector per key cannot tell them apart (false siblings). `app` stores like
 * `siblings` and resolves with the application's rules.
 */
export type SiblingRule = "siblings" | "siblings-vv" | "app";
const siblingRules = ["siblings", "siblings-vv", "app"] as const satisfies readonly SiblingRule[];

export function isSiblingRule(rule: string): rule is SiblingRule {
  return siblingRules.some((each) => each === rule);
}

/** The merged value (null for an absent key), or why the siblings remain. */
type Folded = { readonly value: TypedValue | null } | { readonly fault: MergeFunctionError | null };
export type Fold = (all: readonly Sibling[], key: string) => Folded;
/** No rule resolves the siblings. */
export const unfolded: Folded = { fault: null };

/** A key's visible value, or `{siblings: [...]}`, with the latest write as its version. */
export function showSiblings(all: readonly Sibling[], key: string, fold?: Fold): ShownValue {
  const shown = liveSiblings(all);
  const version = versionAmong(all);
  const folded = fold?.(all, key) ?? unfolded;
  if ("value" in folded) {
    const { value, type } = folded.value ?? { value: null, type: null };
    return { value, type, version, ...siblingIdsOf(all) };
  }
  const [first] = shown;
  if (first === undefined) return { value: null, type: null, version };
  const { value, type } = first.value;
  const fault = folded.fault && {
    fault: folded.fault.why,
    ...(folded.fault.isRunaway && { isRunaway: true }),
  };
  if (shown.length === 1) return { value, type, version, ...fault };
  return { value: siblingsOf(shown), type, version, ...siblingIdsOf(all), ...fault };
}

/** Ids of all sibling writes, and of the tombstones among them. */
export function siblingIdsOf(all: readonly Sibling[]): Pick<ShownValue, "beside" | "deletions"> {
  const deletions = all.flatMap(({ value, write }) => (value === null ? [write.opId] : []));
  return { beside: all.map(({ write }) => write.opId), ...(deletions.length > 0 && { deletions }) };
}

/** Id of the latest live sibling, or of the latest tombstone if none is live. */
export function versionAmong(all: readonly Sibling[]): string | null {
  return all.length === 0 ? null : all.reduce(laterSibling).write.opId;
}

/** The value a write would produce, or why it is rejected. */
export function planSibling(
  all: readonly Sibling[],
  op: WriteOperation,
  context: Vector,
  fold?: Fold,
): Result<TypedValue | null, Refusal> {
  let unread = 0;
  for (const { value, write } of all) if (value !== null && !hasSeen(context, write)) unread += 1;
  const isFull = unread >= limits.maxSiblings;
  const replaces = op.f === "put" || op.f === "delete";
  if (replaces && isFull) return err(tooManySiblingsError(op.key));
  const present = liveSiblings(all);
  const folded = fold?.(all, op.key) ?? unfolded;
  if (present.length > 1 && "fault" in folded && !replaces)
    return err(unresolvedSiblingsError(op, present.length, siblingsOf(present)));
  if (isFull) return err(tooManySiblingsError(op.key));
  const resolved = "fault" in folded ? resolvedCounterOf(present, op) : null;
  if (resolved !== null) return resolved;
  const [first] = present;
  const nonRegister = present.find(({ value }) => value.type !== "register");
  return applyWrite("value" in folded ? folded.value : ((nonRegister ?? first)?.value ?? null), op);
}

/**
 * A write's effective causal context. `held` covers everything this site has for the key. Puts and deletes use the
 * session's context; without one, a put is blind and a delete uses `held`. Other writes modify the local value, so
 * they use `held`.
 */
export function contextOf(held: Vector, op: WriteOperation, sessionContext: Context): Vector {
  if (sessionContext === "held" || (op.f !== "put" && op.f !== "delete")) return held;
  return sessionContext ?? (op.f === "put" ? {} : held);
}

export type LiveSibling = Sibling & { readonly value: TypedValue };

export function liveSiblings(all: readonly Sibling[]): readonly LiveSibling[] {
  return all.filter(isPresent);
}

function isPresent(sibling: Sibling): sibling is LiveSibling {
  return sibling.value !== null;
}

/** A live value outranks any tombstone. */
function laterSibling(a: Sibling, b: Sibling): Sibling {
  if ((a.value === null) !== (b.value === null)) return a.value === null ? b : a;
  return compareLwwHlc(a.write, b.write) > 0 ? a : b;
}

function siblingsOf(present: readonly LiveSibling[]): Json {
  return { siblings: present.map(({ value }) => value.value) };
}

/** Error for an operation that needs a single value when the key has siblings. */
export function unresolvedSiblingsError({ f, key }: WriteOperation, count: number, value: Json): Refusal {
  const why = `The key "${key}" has ${count} siblings`;
  if (f === "cas") return { error: "CAS_MISMATCH", why: `${why}.`, value };
  return { error: "SIBLINGS", why: `${why}. Resolve them with a put first.` };
}

export function tooManySiblingsError(key: string): Refusal {
  const why = `The key "${key}" already has ${limits.maxSiblings} siblings. Read them, then write a value that resolves them.`;
  return { error: "TOO_MANY_SIBLINGS", why };
}
