import * as z from "zod/mini";
import { limits } from "./limits";
import { isCount } from "./vector";

/** Of a count. A tab repeats what its peers tell: it may take none for which the server would refuse its trace. */
const digitsMost = 15;
const countText = `(?:0|[1-9]\\d{0,${digitsMost - 1}})`;

/**
 * A trace's vector clock without its names: a number for each site, in the order of the pod. Every letter and every
 * event has one, and among forty cities the names would be two thirds of all that a tab sends.
 */
export const clockRowSchema = z.custom<number[]>(
  (row) =>
    Array.isArray(row) &&
    row.length <= limits.sitesPerPod &&
    row.every((count) => isCount(count) && count < 10 ** digitsMost),
  "expected a count for each site",
);

/**
 * A row as `String` writes it, or empty for ditto. So the server keeps it, unread: only whoever asks for a trace needs the
 * numbers. The site's own count is the number of the event whatever the row says, so only a letter changes a row.
 */
export const rowTextSchema = z
  .string()
  .check(z.regex(new RegExp(`^(?:${countText}(?:,${countText}){0,${limits.sitesPerPod - 1}})?$`)));

/** Undefined for an event that brings its own vector. */
export type RowText = string | undefined;

export function withDittos<Row extends RowText>(rows: readonly Row[]): readonly (Row | "")[] {
  return rows.map((row, n) => (row !== undefined && row === rows[n - 1] ? "" : row));
}

/** A ditto with nothing above it has seen nothing. */
export function withoutDittos(rows: readonly RowText[]): readonly RowText[] {
  let above: RowText = "0";
  return rows.map((row) => {
    if (row !== "") above = row;
    return above;
  });
}

/** The JSON of the vector that a row's text stands for, at event `e` of site `own`. */
export function vectorJsonOf(row: string, sites: readonly string[], own: string, e: string): string {
  const counts = row.split(",");
  const named = sites.flatMap((site, index) => {
    const count = site === own ? e : (counts[index] ?? "0");
    return count === "0" ? [] : `"${site}":${count}`;
  });
  return `{${named.join()}}`;
}
