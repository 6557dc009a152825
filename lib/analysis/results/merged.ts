import { canonicalJson, type Json } from "../../kernel/json";
import type { ActResult } from "../../protocol/lab/lesson";

import type { SiteInspection } from "../../protocol/lab/wire";

type Merged = NonNullable<ActResult["merged"]>;

/**
 * A key's value under the class's merge function, last-write-wins and a CRDT. Each site maintains all three. If sites
 * disagree, the most common answer is used.
 */
export function mergedOf(
  found: readonly SiteInspection[],
  key: string,
  takenOut: readonly string[],
): { readonly value: Merged; readonly isAgreed: boolean } | null {
  const shown = found.flatMap((site) => {
    const { lww, crdt } = site?.under ?? {};
    if (site === null || lww === undefined || crdt === undefined) return [];
    return [{ own: site.state.keys[key] ?? null, lww: lww[key] ?? null, crdt: crdt[key] ?? null }];
  });
  const counts = new Map<string, number>();
  const votesFor = (one: object) => counts.get(canonicalJson(one)) ?? 0;
  for (const one of shown) counts.set(canonicalJson(one), votesFor(one) + 1);
  const [value] = shown.toSorted((a, b) => votesFor(b) - votesFor(a));
  if (value === undefined) return null;
  const all = mergedItemsOf(value);
  const result = { ...value, takenOut: takenOut.filter((item) => all.includes(item)) };
  return { value: result, isAgreed: counts.size === 1 };
}

/** Every item present under at least one rule. */
export const mergedItemsOf = ({ own, lww, crdt }: Omit<Merged, "takenOut">): readonly string[] =>
  [...new Set([own, lww, crdt].flatMap(itemsInValue))].sort();

/** The items in a cart, or the lines of a page. */
export function itemsInValue(value: Json): readonly string[] {
  if (!Array.isArray(value)) return [];
  return value.map((each) =>
    each !== null && typeof each === "object" && "line" in each ? String(each.line) : String(each),
  );
}

/** Items missing under a rule although neither side removed them. */
export function lostUnder(merged: Merged, of: "own" | "lww" | "crdt"): readonly string[] {
  const kept = itemsInValue(merged[of]);
  return mergedItemsOf(merged).filter((item) => !kept.includes(item) && !merged.takenOut?.includes(item));
}

/** Items that a rule keeps although a side removed them. The CRDT keeps one only if another side added it again. */
export function backUnder(merged: Merged, of: "own" | "lww" | "crdt"): readonly string[] {
  const added = itemsInValue(merged.crdt);
  return itemsInValue(merged[of]).filter((item) => merged.takenOut?.includes(item) && !added.includes(item));
}
