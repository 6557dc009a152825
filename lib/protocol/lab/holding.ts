import * as z from "zod/mini";
import { jsonBytes } from "../../kernel/json";
import { siteIdSchema } from "../ids";
import { limits } from "../limits";
import { positionSchema } from "../position";
import { json } from "../trace-stamp";

/** The key of the Vote button in a lab without a lesson. */
export const votesKey = "votes";

/** A longer value is left out whole, because moderation cannot recognise a part of a removed text. */
export const maxHeldValueBytes = 120;
export const maxNamedCounts = 4;

const count = z.int().check(z.gte(0));

/** One counter under both merge rules. */
export const totalsSchema = z.object({ crdt: z.number(), lww: z.number() });
export type Totals = z.infer<typeof totalsSchema>;

/** What one site holds, in brief: a row of the board. */
export const holdingSchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  /** Null if the site lacks the key. Absent if the value is too long to show, or a recording does not reveal it. */
  value: z.optional(json.check(z.refine((value) => jsonBytes(value) <= maxHeldValueBytes))),
  log: z.optional(
    z.object({
      end: positionSchema,
      /** Those of the last entries, oldest first. A full sync leaves none. */
      epochs: z.array(count).check(z.maxLength(limits.entriesShown)),
      /** Under consensus: later entries are not known to be committed. */
      committed: z.optional(count),
      /** At a primary: its epoch, and the last entry that it had when it was promoted. */
      inherited: z.optional(positionSchema),
    }),
  ),
  /** This and the rest are for active-active sites, which share no log. How many writes the site has applied. */
  writes: z.optional(count),
  totals: z.optional(totalsSchema),
  /** A CRDT counter's count for each member, in their order. In a large cluster, the last adds up all the rest. */
  counts: z.optional(z.array(z.number()).check(z.maxLength(maxNamedCounts))),
  /** Under last-write-wins: who wrote the value, and when by the writer's clock. */
  stamp: z.optional(z.object({ site: siteIdSchema, wallMs: z.number() })),
});
export type Holding = z.infer<typeof holdingSchema>;

/** Why last-write-wins drops a vote: its rival was cut off from it, had not yet received it, or has a fast clock. */
const dropCauseSchema = z.object({
  kind: z.enum(["partition", "concurrency", "clock"]),
  /** No other cause dropped any vote. */
  isOnly: z.boolean(),
  /** The sites of one such vote, and of the one that replaced it. */
  loser: z.string(),
  winner: z.string(),
  /** If earlier partitions dropped votes: how many the last one did. */
  inLastPartition: z.optional(count),
});
export type DropCause = z.infer<typeof dropCauseSchema>;

/** The votes under both rules once the sites have merged, with the cause that dropped the most. */
export const comparisonSchema = z.extend(totalsSchema, { cause: z.optional(dropCauseSchema) });
export type Comparison = z.infer<typeof comparisonSchema>;

/** What the last change of system did to the data. */
export const dataChangeSchema = z.discriminatedUnion("is", [
  z.object({ is: z.literal("emptied") }),
  z.object({ is: z.literal("merged-again") }),
  z.object({ is: z.literal("copied"), from: siteIdSchema }),
]);
export type DataChange = z.infer<typeof dataChangeSchema>;
