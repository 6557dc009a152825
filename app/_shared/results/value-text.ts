/** What became of an act's cart, seats or price, in words. */

import { groupBy } from "@/lib/kernel/lists";
import { formatCount, listOf, sideNameMidSentence } from "@/lib/protocol/format";
import type { ValueItem, Values } from "@/lib/protocol/lab/values";
import { formatValueForDisplay, type NameOf } from "../site/names";
import type { FigureValue } from "./figures/figure";

const maxValueChars = 16;

const having = (items: readonly ValueItem[], state: ValueItem["state"]) =>
  items.filter((item) => item.state === state);

const nameItems = (items: readonly ValueItem[]) =>
  items.length === 1
    ? `“${formatValueForDisplay(items[0]?.value ?? null, String, maxValueChars)}”`
    : `${items.length} items`;

const say = (items: readonly ValueItem[], one: string, many: string) =>
  items.length === 0 ? [] : [`${nameItems(items)} ${items.length === 1 ? one : many}`];

/** The outcome of a set or of the seats. Null until the sides have merged. */
export function outcomeOf({ shape, versions, merged }: Values): FigureValue | null {
  if (merged === null || versions.length === 0 || shape === "register") return null;
  if (shape === "seats") {
    const oversold = [...groupBy(merged, ({ key }) => key).values()].filter(({ length }) => length > 1);
    const times = oversold.some(({ length }) => length > 2) ? "more than once" : "twice";
    const seats =
      oversold.length === 0 ? "No seat was" : formatCount(oversold.length, "seat was", "seats were");
    const brief = `${seats} sold ${times}`;
    const label = `${oversold.length === 1 ? "seat" : "seats"} sold ${times}`;
    return {
      sentence: `${brief}.`,
      brief,
      value: String(oversold.length),
      label,
      isLoss: oversold.length > 0,
    };
  }
  const [lost, back] = [having(merged, "lost"), having(merged, "back")];
  const undone = [...say(lost, "is gone", "are gone"), ...say(back, "is back", "are back")];
  const removed = [
    ...groupBy(
      having(
        versions.flatMap(({ items }) => items),
        "removed",
      ),
      ({ value }) => value,
    ).values(),
  ]
    .flatMap((same) => same.slice(0, 1))
    .filter(({ value }) => !merged.some((item) => item.value === value));
  const brief = undone.join(", and ") || (say(removed, "stays out", "stay out")[0] ?? "No item is gone");
  const count = lost.length + back.length;
  const label = `${count === 1 ? "change" : "changes"} undone by the merge`;
  return { sentence: `${brief}.`, brief, value: String(count), label, isLoss: count > 0 };
}

/** The live headline once the versions have met. Null where the value that the sites show says it all. */
export function describeMerged(values: Values, nameOf: NameOf): string | null {
  const { key, shape, merged, resolution } = values;
  if (shape !== "register") return outcomeOf(values)?.sentence ?? null;
  const [kept = [], hidden = []] = (["kept", "hidden"] as const).map((state) =>
    having(merged ?? [], state).map(({ value }) => formatValueForDisplay(value, nameOf, maxValueChars)),
  );
  if (resolution || kept.length === 0) return null;
  if (hidden.length > 0) return `Reads return ${listOf(kept)}, but ${listOf(hidden)} is kept too.`;
  return kept.length > 1 ? `The ${key} is both ${listOf(kept)}.` : null;
}

/** Why the merged value is what it is, in one sentence. */
export function explainValues(values: Values, nameOf: NameOf): string {
  if (values.shape === "set") return explainSet(values);
  if (values.shape === "register") return explainRegister(values, nameOf);
  if (values.merge === "")
    return "Each sale needed a majority of the sites, and only one side can have that.";
  return outcomeOf(values)?.isLoss
    ? "Each sale was checked against only one copy, and a seat’s last buyer keeps it."
    : "No two sites happened to sell the same seat, but nothing would have stopped them.";
}

function explainSet({ key, merge, versions, merged }: Values): string {
  if (merge === "lww") {
    const [winner] = versions.toSorted((a, b) => (b.stamp?.wallMs ?? 0) - (a.stamp?.wallMs ?? 0));
    const others = listOf(
      versions.flatMap((each) => (each === winner ? [] : sideNameMidSentence(each.name ?? ""))),
    );
    const back = having(merged ?? [], "back");
    return back.length > 0 && having(merged ?? [], "lost").length === 0
      ? `${winner?.name} never saw ${others} remove ${nameItems(back)}, and its whole ${key} won.`
      : `${winner?.name} never saw what ${others} changed, and its whole ${key} won.`;
  }
  if (merge === "app")
    return `Every site gave your function both versions and their ancestor, and kept its result.`;
  return (
    describeAddWins(versions) ??
    "A removal cancels the additions that its side had seen, and every other addition stays."
  );
}

/** Null unless one side added an item while another removed it. */
export function describeAddWins(versions: Values["versions"]): string | null {
  for (const adder of versions)
    for (const item of having(adder.items, "added")) {
      const remover = versions.find(({ items }) =>
        having(items, "removed").some(({ value }) => value === item.value),
      );
      if (remover)
        return `${remover.name} removed ${nameItems([item])} while ${sideNameMidSentence(adder.name ?? "")} added it again, so either outcome is valid: in this CRDT, the addition wins.`;
    }
  return null;
}

function explainRegister({ versions, merged, resolution }: Values, nameOf: NameOf): string {
  const rejected = versions.find(({ items }) => having(items, "rejected").length > 0);
  if (rejected)
    return `${rejected.sites.map(nameOf).join()}’s write conflicted with the one ordered before it, so its client got an error.`;
  if (resolution) return "Neither value was lost, but somebody had to decide.";
  if (versions.some(({ stamp }) => stamp?.isAdjusted))
    return "The second writer had seen the first timestamp, so its clock chose a later one.";
  const lost = having(merged ?? [], "lost");
  if (lost.length === 0)
    return versions.some(({ vector }) => vector)
      ? "Each of the last two vectors is ahead on one counter, so neither value replaces the other."
      : "Neither writer had seen the other’s value, so both are kept.";
  if (!versions.some(({ stamp }) => stamp)) return "The merge rule kept only one of the values.";
  const isNewestLost = lost.some(({ value }) => value === versions.at(-1)?.items[0]?.value);
  return `Last-write-wins keeps the value with the latest timestamp${isNewestLost ? ", which here was not the latest write" : ""}.`;
}
