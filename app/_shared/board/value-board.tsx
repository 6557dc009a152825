/** An act's cart, seats or price, as rows. */

import { formatCount, formatSetting } from "@/lib/protocol/format";
import type { ValueItem, Values, ValueVersion } from "@/lib/protocol/lab/values";
import { bookableSeats, tasks } from "@/lib/teaching/lesson/tasks";
import { sideTintOf } from "../mechanisms/parts";
import { formatValueForDisplay, type NameOf } from "../site/names";
import { formatTimestamp } from "../ui/format";
import { type Chip, type ValueRow, ValueRows } from "./value-rows";

const maxValueChars = 40;
const empty: Chip = { text: "empty", look: "absent" };

type Context = { readonly values: Values; readonly nameOf: NameOf };

function chipOf({ value, state, from }: ValueItem, { values, nameOf }: Context, own?: number): Chip {
  const text = formatValueForDisplay(value, nameOf, maxValueChars);
  const side = from ?? own;
  if (state === "shared") return { text, look: "before" };
  if (state === "removed") return { text, look: state };
  if (state === "added" && values.shape === "set") return { text: `+ ${text}`, look: "kept", side };
  if (state === "added" || state === "kept") return { text, look: "kept", side };
  if (state === "back") return { text: `${text}, back`, look: "stale" };
  return { text: `${text}, ${state}`, look: state === "lost" ? state : "pending" };
}

/** A seat's buyer, or how many it has. Those who lost it are counted. */
function seatChipsOf(items: readonly ValueItem[], context: Context, own?: number): Chip[] {
  const buyers = items.filter(({ state }) => state !== "lost");
  const lost = items.length - buyers.length;
  const buyer = buyers[0] ? chipOf(buyers[0], context, own) : { ...empty, text: "free" };
  return [
    buyers.length > 1 ? { ...buyer, text: `${buyers.length} buyers` } : buyer,
    ...(lost > 0 ? [{ text: `${lost} lost`, look: "lost" } as const] : []),
  ];
}

export function cellsOf(items: readonly ValueItem[], context: Context, own?: number): ValueRow["cells"] {
  if (context.values.shape !== "seats")
    return [items.length === 0 ? [empty] : items.map((item) => chipOf(item, context, own))];
  const at = (seat: string) => items.filter(({ key }) => key === `${tasks.book.key}-${seat}`);
  return bookableSeats.map((seat) => seatChipsOf(at(seat), context, own));
}

function notesOn({ stamp, vector, sites }: ValueVersion, { values, nameOf }: Context): string[] {
  if (values.shape === "seats") {
    const isMinority =
      values.merge === "" && 2 * sites.length <= values.versions.flatMap((each) => each.sites).length;
    return [formatCount(sites.length, "site") + (isMinority ? ", too few" : "")];
  }
  if (vector) return [`vector [${vector.map(({ site, count }) => `${nameOf(site)} ${count}`).join(", ")}]`];
  if (stamp === undefined) return [];
  const { wallMs, skewMs, isAdjusted } = stamp;
  // Whole seconds are easier to compare, where they tell the versions apart. Students' writes come too fast for that.
  const isClose = values.versions.some(
    ({ stamp: other }) => other && other.wallMs !== wallMs && Math.abs(other.wallMs - wallMs) < 1000,
  );
  const time = formatTimestamp(wallMs).slice(0, isClose ? undefined : -4);
  const skew =
    skewMs &&
    `clock ${formatSetting(Math.round(Math.abs(skewMs) / 1000) * 1000)} ${skewMs > 0 ? "fast" : "slow"}`;
  return [`timestamp ${isAdjusted ? "just after " : ""}${time}${skew ? `, ${skew}` : ""}`];
}

const ordinals = ["first", "second", "third", "fourth"];

function titleOf({ name, sites }: ValueVersion, index: number, { values, nameOf }: Context): string {
  if (values.shape !== "register") return values.shape === "seats" ? `${name}` : `${name}’s ${values.key}`;
  const city = sites.map(nameOf).join();
  if (values.merge === "certify") return `${city}’s write was ordered ${ordinals[index]}`;
  return `${city}${name === null || name === city ? "" : ` (${name})`} wrote ${ordinals[index]}`;
}

const ruleNotes: Readonly<Record<string, string>> = {
  lww: "the later timestamp wins",
  "lww-hlc": "the later timestamp wins",
  crdt: "both sides’ changes",
  app: "by your function",
};

function mergedHeadOf({ key, shape, merge, versions }: Values): Pick<ValueRow, "title" | "notes"> {
  if (versions.length === 0) return { title: shape === "seats" ? "Seats" : `The ${key}`, notes: [] };
  if (shape === "seats") return { title: "In the end", notes: [] };
  const note = shape === "set" && merge === "lww" ? `the later ${key} wins` : ruleNotes[merge];
  return { title: merge === "certify" ? "In the end" : "After the merge", notes: note ? [note] : [] };
}

export function valueRowsOf(context: Context): ValueRow[] {
  const { values, nameOf } = context;
  const { versions, merged, resolution } = values;
  const rows = versions.map(
    (version, i): ValueRow => ({
      title: titleOf(version, i, context),
      sites: version.sites,
      notes: notesOn(version, context),
      tint: version.side === undefined ? "bg-sunken" : sideTintOf(version.side),
      cells: cellsOf(version.items, context, version.side),
    }),
  );
  if (merged !== null) rows.push({ ...mergedHeadOf(values), cells: cellsOf(merged, context) });
  if (resolution) {
    const text = formatValueForDisplay(resolution.value, nameOf, maxValueChars);
    rows.push({ title: `${nameOf(resolution.site)} decided`, notes: [], cells: [[{ text, look: "newer" }]] });
  }
  return rows.length > 0 ? rows : [{ ...mergedHeadOf(values), cells: [[]] }];
}

const headEms = { seats: 7.2, set: 9.6, register: 20 };

export function ValueBoard({ own, ...context }: Context & { readonly own?: string | undefined }) {
  const columns = context.values.shape === "seats" ? bookableSeats.map((seat) => `Seat ${seat}`) : undefined;
  return (
    <ValueRows
      rows={valueRowsOf(context)}
      columns={columns}
      headEm={headEms[context.values.shape]}
      own={own}
    />
  );
}
