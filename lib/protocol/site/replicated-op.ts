import * as z from "zod/mini";
import type { Json } from "../../kernel/json";
import { type MergeRule, mergeRules } from "../cluster";
import { opIdSchema, sessionIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";
import { operationSchema, valueSchema, type WriteOperation } from "../operation";
import { hlcSchema, vectorSchema } from "../vector";

/** The kinds of data a key can hold. */
export const dataTypeSchema = z.enum(["register", "counter", "set", "record", "text"]);
export type DataType = z.infer<typeof dataTypeSchema>;

/** A whole value with its type. A set is its elements in the order of their canonical JSON. */
export const typedValueSchema = z.discriminatedUnion("type", [
  z.object({ type: z.literal("register"), value: valueSchema }),
  z.object({ type: z.literal("counter"), value: z.int() }),
  z.object({
    type: z.literal("set"),
    value: z.pipe(
      valueSchema.check(z.refine(Array.isArray, "expected the elements")),
      z.transform((v) => v as readonly Json[]),
    ),
  }),
  z.object({
    type: z.literal("record"),
    value: z.pipe(
      valueSchema.check(z.refine(isRecord, "expected the fields")),
      z.transform((v) => v as Fields),
    ),
  }),
  z.object({ type: z.literal("text"), value: z.string().check(z.maxLength(limits.valueBytes)) }),
]);
export type TypedValue = z.infer<typeof typedValueSchema>;
type Fields = { readonly [field: string]: Json };

/** The incarnations of one site are numbered below this; see `actor`. */
export const incarnationsPerSite = 2 ** 24;

/**
 * A writer id that packs the site's index plus one with the incarnation in which its disk was created. It is the Yjs
 * client id and identifies the write stream. Losing a disk loses the sequence counter, so the id must change.
 */
export const actorSchema = z
  .int()
  .check(z.gte(incarnationsPerSite + 1), z.lte((limits.sitesPerPod + 1) * incarnationsPerSite - 1));

/** The rules, other than `lww` and `lww-hlc`, that store whole values. */
export const wholeRules = [
  "siblings",
  "siblings-vv",
  "app",
  "revision-tree",
] as const satisfies readonly MergeRule[];

/** A write's position in its stream. `seq` 0 predates the switch to active-active. */
export const streamPositionSchema = z.object({
  stream: z.string().check(z.maxLength(48)),
  seq: z.int().check(z.gte(0)),
});
export type StreamPosition = z.infer<typeof streamPositionSchema>;

/** A node in a key's revision tree: its depth (`edits`), hash and parents (`upon`). */
export const revisionSchema = z.object({
  edits: z.int().check(z.gte(1)),
  hash: z.string().check(z.maxLength(32)),
  upon: z.array(streamPositionSchema).check(z.maxLength(1000)),
});
export type Revision = z.infer<typeof revisionSchema>;

/**
 * An active-active write. It carries what every merge rule needs, so that each site can apply the same history under
 * all rules in parallel.
 */
export const replicatedOpSchema = z.object({
  origin: siteIdSchema,
  actor: actorSchema,
  /** Per-actor sequence number. An actor's operations are applied in order, exactly once. */
  seq: z.int().check(z.gte(1)),
  opId: opIdSchema,
  session: sessionIdSchema,
  op: z.pipe(
    operationSchema.check(z.refine((op) => op.f !== "get", "only writes replicate")),
    z.transform((op) => op as WriteOperation),
  ),
  wallMs: hlcSchema.shape.l,
  hlc: hlcSchema,
  /** The write's causal history, including itself. The name is part of the wire and disk formats. */
  shadow: vectorSchema,
  /**
   * The value that the origin computed under `lww` by read-modify-write. Null is a deletion. Omitted for put, cas and
   * delete, which imply it.
   */
  lww: z.optional(z.nullable(typedValueSchema)),
  /** The same under `lww-hlc`; left out where it equals `lww`. */
  lwwHlc: z.optional(z.nullable(typedValueSchema)),
  /** The same under the other rules that keep whole values; left out where it equals `lww`. */
  whole: z.optional(z.partialRecord(z.enum(wholeRules), z.nullable(typedValueSchema))),
  /** For LWW by update count: the number of updates up to and including this one. */
  edits: z.optional(z.int().check(z.gte(0))),
  /** The causal context that the writer had read, if any. The write supersedes exactly what it covers. */
  context: z.optional(vectorSchema),
  /** Causal dependencies, if any, which every site must apply first. */
  deps: z.optional(vectorSchema),
  /** The origin held values that the writer had not read, so a plain version vector supersedes none. */
  unread: z.optional(z.literal(true)),
  /** An earlier edit had not arrived yet, so the Yjs update may have a different base from the other rules. */
  apart: z.optional(z.literal(true)),
  /** Omitted if the `revision-tree` rule rejected the write. */
  revision: z.optional(revisionSchema),
  /** Bounded counter rights granted, by stream. They are new, or transferred from the writer if the increment is 0. */
  rights: z.optional(vectorSchema),
  /** Decrements a number that is not a bounded counter, so `bounded` behaves like `crdt`. */
  uncounted: z.optional(z.literal(true)),
  /** The change to each field that an application rule sums. */
  deltas: z.optional(z.record(z.string().check(z.maxLength(limits.keyChars)), z.number())),
  /** Base64 of the Yjs update that the operation made at its origin; empty where it changed nothing. */
  update: z.string().check(z.maxLength(2 * limits.frameBytesMax)),
  /** The rules that would have rejected this write. It has no effect on their state. */
  refusedBy: z.optional(z.array(z.enum(mergeRules)).check(z.maxLength(mergeRules.length - 1))),
});
export type ReplicatedOp = z.infer<typeof replicatedOpSchema>;

function isRecord(value: Json): boolean {
  return value !== null && typeof value === "object" && !Array.isArray(value);
}
