import * as z from "zod/mini";
import { opIdSchema } from "../ids";
import { limits } from "../limits";
import { hlcSchema, vectorSchema } from "../vector";
import { revisionSchema, streamPositionSchema, typedValueSchema } from "./replicated-op";

/**
 * A write's metadata: id, stream position, clocks and causal history. `seq` 0 marks a write from before the switch to
 * active-active, which every site has seen.
 */
const writeSchema = z.object({
  opId: opIdSchema,
  stream: z.string().check(z.maxLength(48)),
  seq: z.int().check(z.gte(0)),
  site: z.string().check(z.maxLength(32)),
  wallMs: hlcSchema.shape.l,
  hlc: hlcSchema,
  shadow: vectorSchema,
  /** For LWW by update count: the number of updates up to and including this one. */
  edits: z.optional(z.int().check(z.gte(0))),
});
export type Write = z.infer<typeof writeSchema>;

/** A key that has the same value under every merge rule. */
const agreedKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  value: z.nullable(typedValueSchema),
  write: writeSchema,
  /** Version vector of the writes to this key. */
  covered: vectorSchema,
  /** Depth in the key's revision tree. */
  edits: revisionSchema.shape.edits,
  hash: revisionSchema.shape.hash,
});
export type AgreedKey = z.infer<typeof agreedKeySchema>;

/** A last-write-wins key or field and its winning write. A null value is a tombstone. */
const stampedKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  field: z.optional(z.string().check(z.maxLength(limits.keyChars))),
  value: z.nullable(typedValueSchema),
  write: writeSchema,
});
export type StampedKey = z.infer<typeof stampedKeySchema>;

/** A key's siblings, and the version vector of the writes that have been read or superseded. */
const dottedKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  covered: vectorSchema,
  values: z
    .array(z.object({ value: z.nullable(typedValueSchema), write: writeSchema }))
    .check(z.maxLength(1000)),
});
export type DottedKey = z.infer<typeof dottedKeySchema>;

/**
 * A key's revision tree. `come` is the version vector of received writes, and `awaited` lists parent revisions that
 * have not arrived.
 */
const treeKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  come: vectorSchema,
  awaited: z.array(streamPositionSchema).check(z.maxLength(1000)),
  leaves: z
    .array(
      z.object({
        value: z.nullable(typedValueSchema),
        write: writeSchema,
        edits: revisionSchema.shape.edits,
        hash: revisionSchema.shape.hash,
      }),
    )
    .check(z.maxLength(1000)),
});
export type TreeKey = z.infer<typeof treeKeySchema>;

/** A version of a key merged by a user function. `context` is what the writer had read, excluding this write. */
const versionSchema = z.object({
  value: z.nullable(typedValueSchema),
  write: writeSchema,
  context: vectorSchema,
});
export type Version = z.infer<typeof versionSchema>;
const versionedKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  versions: z.array(versionSchema).check(z.maxLength(limits.logEntries)),
});
export type VersionedKey = z.infer<typeof versionedKeySchema>;

const gridSchema = z.record(z.string().check(z.maxLength(48)), vectorSchema);
/**
 * A bounded counter: the rights that each stream has created (`made`), transferred (`moved`, by recipient) and
 * consumed (`used`).
 */
const accountKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  made: gridSchema,
  moved: gridSchema,
  used: vectorSchema,
  latest: z.nullable(writeSchema),
});
export type AccountKey = z.infer<typeof accountKeySchema>;

/** Each stream's deltas to a key, summed per field up to sequence number `upTo`. */
const sumKeySchema = z.object({
  key: z.string().check(z.maxLength(limits.keyChars)),
  streams: z.record(
    z.string().check(z.maxLength(48)),
    z.object({
      upTo: z.int().check(z.gte(0)),
      totals: z.record(z.string().check(z.maxLength(limits.keyChars)), z.number()),
    }),
  ),
});
export type SumKey = z.infer<typeof sumKeySchema>;

/** `keysPerSite` limits only local writes, so partitioned sites can each fill up with different keys. */
const maxKeys = limits.keysPerSite * limits.sitesPerPod;

/** The full state of an active-active site under every merge rule. */
export const mergeFullSyncSchema = z.object({
  kind: z.literal("merge"),
  /** The writes that this state includes. */
  seen: vectorSchema,
  /** `seen` and everything that happened before those writes. */
  past: vectorSchema,
  hlc: hlcSchema,
  /** A lower bound on the sender's future timestamps. Its tombstone collection is safe only because of this bound. */
  stampsFrom: z.optional(hlcSchema.shape.l),
  /** For LWW by update count: exceeds the count of every collected tombstone. */
  editsFloor: z.optional(z.int().check(z.gte(0))),
  /** Keys on which all rules agree. The per-rule lists hold only the other keys. */
  agreed: z.array(agreedKeySchema).check(z.maxLength(maxKeys)),
  lww: z.array(stampedKeySchema).check(z.maxLength(maxKeys)),
  lwwHlc: z.array(stampedKeySchema).check(z.maxLength(maxKeys)),
  siblings: z.array(dottedKeySchema).check(z.maxLength(maxKeys)),
  siblingsVv: z.array(dottedKeySchema).check(z.maxLength(maxKeys)),
  app: z.array(dottedKeySchema).check(z.maxLength(maxKeys)),
  sums: z.array(sumKeySchema).check(z.maxLength(maxKeys)),
  versions: z.optional(z.array(versionedKeySchema).check(z.maxLength(maxKeys))),
  tree: z.array(treeKeySchema).check(z.maxLength(maxKeys)),
  bounded: z.array(accountKeySchema).check(z.maxLength(maxKeys)),
  crdt: z.object({
    /** Base64 of the whole Yjs document. */
    update: z.string(),
    /** The latest write that each key's merged value contains. */
    latest: z
      .array(z.object({ key: z.string().check(z.maxLength(limits.keyChars)), write: writeSchema }))
      .check(z.maxLength(maxKeys)),
  }),
});
export type MergeFullSync = z.infer<typeof mergeFullSyncSchema>;
