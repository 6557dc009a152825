import * as z from "zod/mini";
import { limits } from "./limits";
import { isCount } from "./vector";

/** Digits per counter. A tab passes on its peers' counters, so it must reject any that the server would reject. */
const maxDigits = 15;
const countText = `(?:0|[1-9]\\d{0,${maxDigits - 1}})`;

/**
 * A compact vector clock: one counter per site, in pod order. Every message and trace event carries one, and with 40
 * sites the names would be two thirds of a tab's traffic.
 */
export const clockRowSchema = z.custom<number[]>(
  (row) =>
    Array.isArray(row) &&
    row.length <= limits.sitesPerPod &&
    row.every((count) => isCount(count) && count < 10 ** maxDigits),
  "expected a count for each site",
);

/**
 * A comma-separated row, or "" for "same as the previous row" (a ditto). The server stores it unparsed until a trace
 * is requested. The site's own counter comes from the event number, so a row changes only when a message arrives.
 */
export const rowTextSchema = z
  .string()
  .check(z.regex(new RegExp(`^(?:${countText}(?:,${countText}){0,${limits.sitesPerPod - 1}})?$`)));

/** Undefined for an event that carries a full vector. */
export type RowText = string | undefined;

export function elideRepeats<Row extends RowText>(rows: readonly Row[]): readonly (Row | "")[] {
  return rows.map((row, n) => (row !== undefined && row === rows[n - 1] ? "" : row));
}

/** Expands dittos. A leading ditto is the zero vector. */
export function withoutDittos(rows: readonly RowText[]): readonly RowText[] {
  let previous: RowText = "0";
  return rows.map((row) => {
    if (row !== "") previous = row;
    return previous;
  });
}

/** Expands a row into the JSON of the vector clock for event `e` of site `own`. */
export function vectorJsonOf(row: string, sites: readonly string[], own: string, e: string): string {
  const counts = row.split(",");
  const named = sites.flatMap((site, index) => {
    const count = site === own ? e : (counts[index] ?? "0");
    return count === "0" ? [] : `"${site}":${count}`;
  });
  return `{${named.join()}}`;
}
