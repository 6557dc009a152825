import { canonicalJson, type Json } from "../../../kernel/json";
import type { AppRule } from "../../../protocol/cluster";
import type { WriteOperation } from "../../../protocol/operation";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import type { Vector } from "../../../protocol/vector";
import { compareLwwHlc } from "../write";
import type { Sums } from "./delta-sums";
import type { Sibling } from "./dotted-map";
import { type LiveSibling, liveSiblings } from "./siblings";

/**
 * Merges siblings by declarative application rules (compare Cosmos DB's custom resolution and Dynamo's shopping
 * cart). Each rule has a key pattern, an optional field and a strategy. Rules are commutative by construction and,
 * being data, need no sandbox; see `lib/decisions/application-rules-are-data.md`. Returns null if the conflict
 * remains.
 */
export function mergeByRules(
  all: readonly Sibling[],
  key: string,
  rules: readonly AppRule[],
  sums: Sums,
): TypedValue | null {
  const oldestFirst = [...liveSiblings(all)].sort((a, b) => compareLwwHlc(a.write, b.write));
  const latest = oldestFirst.at(-1);
  if (latest === undefined || oldestFirst.some(({ value }) => value.type !== latest.value.type)) return null;
  const merged = mergeValues(oldestFirst, (field) => ruleFor(rules, key, field), sums(key));
  // Every strategy preserves the data type, so the cast is safe.
  return merged === undefined ? null : ({ type: latest.value.type, value: merged } as TypedValue);
}

type Choose = (field: string | null) => AppRule["rule"] | null;

function mergeValues(oldestFirst: readonly LiveSibling[], choose: Choose, sums: Vector): Json | undefined {
  const values = oldestFirst.map(({ value }) => value.value as Json);
  const whole = choose(null);
  if (whole !== null) return mergeOne(values, whole, sums[""]);
  // Equal totals count different increments, so taking one would lose the others.
  if (oldestFirst[0]?.value.type === "counter") return undefined;
  if (!values.every(isRecord)) return areEqual(values) ? values[0] : undefined;
  const fields = [...new Set(values.flatMap((value) => Object.keys(value)))].sort();
  const merged = fields.map((field) => {
    const present = values.flatMap((value) => (field in value ? [value[field] as Json] : []));
    const rule = choose(field);
    if (rule === null) return [field, areEqual(present) ? present[0] : undefined] as const;
    return [field, mergeOne(present, rule, sums[field])] as const;
  });
  if (merged.some(([, value]) => value === undefined)) return undefined;
  return Object.fromEntries(merged) as Json;
}

/** `values` are oldest first. Returns undefined if the rule does not apply to them. */
function mergeOne(values: readonly Json[], rule: AppRule["rule"], sum: number | undefined): Json | undefined {
  const numbers = values.filter((value) => typeof value === "number");
  const areNumbers = numbers.length === values.length;
  switch (rule) {
    case "latest":
      return values.at(-1);
    case "first":
      return values[0];
    case "max":
      return areNumbers ? Math.max(...numbers) : undefined;
    case "min":
      return areNumbers ? Math.min(...numbers) : undefined;
    case "sum":
      return areNumbers && sum !== undefined ? sum : areEqual(values) ? values[0] : undefined;
    case "union":
      return values.every(Array.isArray) ? unionOf(values.flat()) : undefined;
    default:
      return undefined;
  }
}

/**
 * How much a write changes each number under a `sum` rule, by field name ("" for the whole value). `before` is the
 * value at the origin. Null if none changes.
 */
export function deltasOf(
  op: WriteOperation,
  before: TypedValue | null,
  after: TypedValue | null,
  rules: readonly AppRule[],
): Record<string, number> | null {
  const summed = rules.filter(({ rule, key }) => rule === "sum" && matches(key, op.key));
  const deltas = summed.flatMap(({ field = "" }) => {
    const change = numberIn(after, field) - numberIn(before, field);
    return change === 0 ? [] : [[field, change] as const];
  });
  return deltas.length === 0 ? null : Object.fromEntries(deltas);
}

function numberIn(typed: TypedValue | null, field: string): number {
  const value: unknown = field === "" ? typed?.value : isRecord(typed?.value) ? typed.value[field] : 0;
  return typeof value === "number" ? value : 0;
}

/** The rules that apply to a key: the first whole-key rule, or else the first rule for each field. */
export function rulesForKey(rules: readonly AppRule[], key: string): readonly AppRule[] {
  const matching = rules.filter((each) => matches(each.key, key));
  const first = matching.filter((each, i) => matching.findIndex(({ field }) => field === each.field) === i);
  const whole = first.find(({ field }) => field === undefined);
  return whole === undefined ? first : [whole];
}

/** Describes rules for a receipt or the UI: `max for "stock*"`. */
export function describeAppRules(rules: readonly AppRule[]): string {
  return rules
    .map(
      ({ key, field, rule }) =>
        `${rule === "code" ? "a custom function" : rule} for ${field === undefined ? "" : `the field "${field}" of `}"${key}"`,
    )
    .join(", ");
}

/** Source of the key's custom merge function, or null. */
export function programFor(rules: readonly AppRule[], key: string): string | null {
  const [whole] = rulesForKey(rules, key);
  return whole?.rule === "code" ? (whole.code ?? null) : null;
}

/** The first rule that matches the key and field. */
export function ruleFor(
  rules: readonly AppRule[],
  key: string,
  field: string | null,
): AppRule["rule"] | null {
  return rules.find((each) => (each.field ?? null) === field && matches(each.key, key))?.rule ?? null;
}

/** A pattern is an exact key, or a prefix followed by `*`. */
function matches(pattern: string, key: string): boolean {
  return pattern.endsWith("*") ? key.startsWith(pattern.slice(0, -1)) : key === pattern;
}

function unionOf(elements: readonly Json[]): Json {
  const byName = new Map(elements.map((element) => [canonicalJson(element), element]));
  return [...byName].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, element]) => element);
}

function areEqual([first = null, ...others]: readonly Json[]): boolean {
  if (first === null || typeof first !== "object") return others.every((other) => other === first);
  if (others.length === 0) return true;
  const one = canonicalJson(first);
  return others.every((other) => canonicalJson(other) === one);
}

function isRecord(value: unknown): value is { readonly [field: string]: Json } {
  return value !== null && typeof value === "object" && !Array.isArray(value);
}
