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

/** A row as `String` writes it. So the server keeps it, unread: only whoever asks for a trace needs the numbers. */
export const rowTextSchema = z
  .string()
  .check(z.regex(new RegExp(`^${countText}(?:,${countText}){0,${limits.sitesPerPod - 1}}$`)));

/** The JSON of the vector that a row's text stands for. */
export function vectorJsonOf(row: string, sites: readonly string[]): string {
  const counts = row.split(",");
  const named = sites.flatMap((site, index) => {
    const count = counts[index] ?? "0";
    return count === "0" ? [] : `"${site}":${count}`;
  });
  return `{${named.join()}}`;
}
