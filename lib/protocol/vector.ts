import * as z from "zod/mini";
import { isContainer } from "../kernel/changes";

/**
 * A version vector: the number of writes covered per site, 0 if absent. An active-active site that loses its disk
 * continues under a new name (`mumbai#3`), so keys can be longer than site ids.
 */
export type Vector = Record<string, number>;

/** A single predicate: with a schema per counter, validating a 40-site write would cost more than merging it. */
export const vectorSchema = z.custom<Vector>(
  (value) =>
    isContainer(value) &&
    !Array.isArray(value) &&
    Object.keys(value).every(isStream) &&
    Object.values(value).every(isCount),
  "expected counts by site",
);

function isStream(name: string): boolean {
  return name.length <= 48 && name !== "__proto__";
}

export function isCount(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

/** A hybrid logical clock timestamp: `l` is the physical part in ms, and `c` is the logical counter. */
export const hlcSchema = z.object({
  l: z.number().check(z.gte(-(2 ** 52)), z.lte(2 ** 52)),
  c: z.int().check(z.gte(0)),
});
export type Hlc = z.infer<typeof hlcSchema>;
