/** The versions of an act's value and what the merge made of them. The board, the result and the takeaway draw it. */

import * as z from "zod/mini";
import { json } from "../trace-stamp";

const itemSchema = z.object({
  value: json,
  /** A booking's seat. Its `value` is the buyer. */
  key: z.optional(z.string()),
  /**
   * `shared` items belong to no one version. One that is `back` survived although a side had removed it, and a
   * `hidden` one is a sibling that readers do not see.
   */
  state: z.enum(["shared", "added", "removed", "rejected", "kept", "lost", "back", "hidden"]),
  /** In the merged value, the `side` of the version that it came from. */
  from: z.optional(z.int()),
});
export type ValueItem = z.infer<typeof itemSchema>;

const versionSchema = z.object({
  /** Its side of the partition, if any. A register's version is one write, made at its only site. */
  name: z.nullable(z.string()),
  /** The index of its colour. Absent for a write from before the partition. */
  side: z.optional(z.int()),
  sites: z.array(z.string()),
  items: z.array(itemSchema),
  /** Under last-write-wins. One that `isAdjusted` comes just after `wallMs`, which its hybrid logical clock had seen. */
  stamp: z.optional(
    z.object({ wallMs: z.number(), skewMs: z.optional(z.number()), isAdjusted: z.optional(z.literal(true)) }),
  ),
  /** The writers' counters in its version vector. */
  vector: z.optional(z.array(z.object({ site: z.string(), count: z.int() }))),
});
export type ValueVersion = z.infer<typeof versionSchema>;

export const valuesSchema = z.object({
  kind: z.literal("values"),
  atMs: z.number(),
  key: z.string(),
  shape: z.enum(["set", "seats", "register"]),
  /** The merge rule. Empty with a single log. */
  merge: z.string(),
  /** Empty until a set or the seats have diverged. */
  versions: z.array(versionSchema),
  /** Null until the versions have met, or if the trace does not tell what a merge function made of them. */
  merged: z.nullable(z.array(itemSchema)),
  /** The value that somebody chose in place of the siblings. */
  resolution: z.optional(z.object({ site: z.string(), value: json })),
});
export type Values = z.infer<typeof valuesSchema>;
