import { sum } from "../hall/ledger";
import { emitRow } from "../hall/rows";
import { round } from "../results";
import type { Budget } from "./budgets";
import { type AirCounts, airSlotMs } from "./meter";

type Field = keyof AirCounts[string];
const slotsPerSec = 1000 / airSlotMs;

const totalOf = (slots: readonly AirCounts[], field: Field, kind?: string) =>
  sum(slots.flatMap((slot) => Object.entries(slot).map(([k, n]) => ((kind ?? k) === k ? n[field] : 0))));

export function busiestSecondOf(slots: readonly AirCounts[], field: Field): readonly AirCounts[] {
  return slots
    .map((_, first) => slots.slice(first, first + slotsPerSec))
    .reduce((a, b) => (totalOf(b, field) > totalOf(a, field) ? b : a));
}

/** Prints each rate over its own period, broken down by kind of message. Returns whether all are within the budget. */
export function reportRates(
  title: string,
  periodOf: (field: Field) => readonly AirCounts[],
  budget: Budget,
): boolean {
  let isWithin = true;
  for (const [field, unit, scale, digits, suffix] of [
    ["messages", "messages/s", 1, 0, ""],
    ["bytes", "Mbit/s", 8e-6, 2, ""],
    ["primaryBytes", "Mbit/s", 8e-6, 2, ", the primary's upload"],
  ] as const) {
    const slots = periodOf(field);
    const kinds = [...new Set(slots.flatMap(Object.keys))];
    if (field === "primaryBytes" && totalOf(slots, field) === 0) continue;
    const rate = (kind?: string) =>
      round((scale * slotsPerSec * totalOf(slots, field, kind)) / slots.length, digits) ?? 0;
    const notes = kinds
      .filter((kind) => rate(kind) > 0)
      .sort((a, b) => rate(b) - rate(a))
      .map((kind) => `${kind} ${rate(kind)}`)
      .join(", ");
    const n = totalOf(slots, "messages");
    emitRow({ metric: `air: ${title}${suffix}`, value: rate(), unit, n, notes }, budget[field]);
    isWithin &&= rate() <= (budget[field] ?? Number.POSITIVE_INFINITY);
  }
  return isWithin;
}
