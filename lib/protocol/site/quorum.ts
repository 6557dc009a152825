import * as z from "zod/mini";
import { opIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";
import { operationSchema, type WriteOperation } from "../operation";
import { vectorSchema } from "../vector";
import { typedValueSchema } from "./replicated-op";

const key = z.string().check(z.maxLength(limits.keyChars));

/** A stored version of a key. Under last-write-wins, only the one with the highest timestamp is retained. */
const versionSchema = z.object({
  key,
  opId: opIdSchema,
  /** Null for a value from before the switch to quorum mode, which every site has seen. */
  op: z.nullable(
    z.pipe(
      operationSchema.check(z.refine((op) => op.f !== "get", "only writes are kept")),
      z.transform((op) => op as WriteOperation),
    ),
  ),
  /** The result of the coordinating site's read-modify-write. Omitted if `op` implies it. Null is a tombstone. */
  value: z.optional(z.nullable(typedValueSchema)),
  /** With `lww.unit: field`, the record field written. Absent for the whole key. */
  field: z.optional(z.string().check(z.maxLength(limits.keyChars))),
  /** The coordinating site's wall clock in ms. A fraction orders writes within one millisecond. */
  stamp: z.number().check(z.gte(-(2 ** 52)), z.lte(2 ** 52)),
  /** The coordinating site and its write stream, which changes after a lost disk. */
  site: siteIdSchema,
  stream: z.string().check(z.maxLength(48)),
  /** Observer-only: everything its coordinator had seen, this write included. */
  shadow: vectorSchema,
  /** For `siblings`: the causal context that the session had read. This write supersedes what it covers. */
  context: z.optional(vectorSchema),
  /** For `siblings`: `stream` wrote nothing to this key between that sequence number and this write. */
  previous: z.optional(z.int().check(z.gte(0))),
});
export type Version = z.infer<typeof versionSchema>;

/** A site's full state. */
export const quorumFullSyncSchema = z.object({
  kind: z.literal("quorum"),
  versions: z.array(versionSchema).check(z.maxLength(limits.keysPerSite * limits.sitesPerPod)),
  shadow: vectorSchema,
});

/** The journal records of quorum mode. */
export const quorumJournalSchema = z.discriminatedUnion("kind", [
  /** The incarnation in which this disk was created, which identifies the site's write stream. */
  z.object({ kind: z.literal("life"), incarnation: z.int().check(z.gte(1)) }),
  /** A version of a key that this site owns, or (`guest`) one held only as a hint for the sites in `owed`. */
  z.object({
    kind: z.literal("version"),
    version: versionSchema,
    guest: z.boolean(),
    owed: z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod)),
  }),
  /** Drops a hinted key or a collectable tombstone. */
  z.object({ kind: z.literal("forget"), key, opId: opIdSchema }),
]);
export type QuorumJournal = z.infer<typeof quorumJournalSchema>;

/** Each coordinating site can add its own quota of siblings. Multi-key messages stay below this. */
const maxVersionsPerMessage = limits.maxSiblings * limits.sitesPerPod;
const generation = z.int().check(z.gte(0));
const request = z.int().check(z.gte(0));

/**
 * Stores versions, for client writes, hinted handoff, read repair and anti-entropy. If `request` is set, the receiver
 * replies once they are durable. `owed` is the intended replica when the receiver is a fallback.
 */
const quorumWrite = z.object({
  type: z.literal("quorum-write"),
  generation,
  request: z.nullable(request),
  owed: z.nullable(siteIdSchema),
  versions: z.array(versionSchema).check(z.minLength(1), z.maxLength(maxVersionsPerMessage)),
});
const quorumWritten = z.object({ type: z.literal("quorum-written"), generation, request });

/** Reads a key. A reply with no versions means that there is not even a tombstone. */
const quorumRead = z.object({ type: z.literal("quorum-read"), generation, request, key });
const quorumValue = z.object({
  type: z.literal("quorum-value"),
  generation,
  request,
  versions: z.array(versionSchema).check(z.maxLength(maxVersionsPerMessage)),
});

/** A keep-alive for an idle link. */
const quorumPing = z.object({ type: z.literal("quorum-ping"), generation });

/** Digests of parts of the Merkle tree over what both sides hold; a path is at most two hex digits. */
const quorumTree = z.object({
  type: z.literal("quorum-tree"),
  generation,
  nodes: z
    .array(z.tuple([z.string().check(z.regex(/^[0-9a-f]{0,2}$/)), z.string().check(z.maxLength(32))]))
    .check(z.maxLength(256)),
});

/** Which versions the sender holds in one leaf of that tree. */
const quorumLeaf = z.object({
  type: z.literal("quorum-leaf"),
  generation,
  path: z.string().check(z.regex(/^[0-9a-f]{2}$/)),
  entries: z.array(z.tuple([key, opIdSchema])).check(z.maxLength(limits.keysPerSite)),
});
/** Anti-entropy: requests the receiver's versions of these keys. */
const quorumWant = z.object({
  type: z.literal("quorum-want"),
  generation,
  keys: z.array(key).check(z.maxLength(limits.keysPerSite)),
});

/** Tombstone collection, phase 1: the receiver drops all older versions of the key and confirms. */
const quorumBury = z.object({
  type: z.literal("quorum-bury"),
  generation,
  request,
  version: versionSchema,
});
/** Phase 2: every member has the tombstone, so it can be dropped. */
const quorumForget = z.object({ type: z.literal("quorum-forget"), generation, key, opId: opIdSchema });

/** The messages of a leaderless cluster, apart from full sync. */
export const quorumMessages = [
  quorumWrite,
  quorumWritten,
  quorumRead,
  quorumValue,
  quorumPing,
  quorumTree,
  quorumLeaf,
  quorumWant,
  quorumBury,
  quorumForget,
] as const;
