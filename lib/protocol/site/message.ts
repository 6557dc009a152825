import * as z from "zod/mini";
import { clockRowSchema } from "../clock-row";
import { opIdSchema, sessionIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";
import { operationSchema, outcomeSchema } from "../operation";
import { positionSchema, tenureSchema } from "../position";
import { hlcSchema, vectorSchema } from "../vector";
import { consensusFullSyncSchema, consensusMessages } from "./consensus";
import { logEntrySchema, storedKeySchema } from "./log-entry";
import { mergeFullSyncSchema } from "./merge-full-sync";
import { peerFailoverMessages } from "./peer-failover";
import { quorumFullSyncSchema, quorumMessages } from "./quorum";
import { replicatedOpSchema } from "./replicated-op";

const epoch = z.int().check(z.gte(0));
const generation = z.int().check(z.gte(0));

/** Replica to primary: start streaming from `position`. `history` lets the primary find where the logs diverge. */
const follow = z.object({
  type: z.literal("follow"),
  epoch,
  generation,
  position: positionSchema,
  history: z.array(tenureSchema).check(z.maxLength(1000)),
});

/**
 * Upstream to replica: the entries after `prev`, or none as a keep-alive. `end` is the end of the sender's log. A
 * cascading standby adds the primary's as `primaryEnd`.
 */
const append = z.object({
  type: z.literal("append"),
  epoch,
  generation,
  prev: positionSchema,
  /** Who wrote `prev`; null before the first entry. */
  prevBy: z.nullable(siteIdSchema),
  entries: z.array(logEntrySchema).check(z.maxLength(limits.entriesPerMessage)),
  end: positionSchema,
  primaryEnd: z.optional(positionSchema),
});

/** Replica to upstream: its received, flushed and applied positions. The `ack` setting selects which to wait for. */
const ack = z.object({
  type: z.literal("ack"),
  epoch,
  generation,
  received: positionSchema,
  receivedBy: z.nullable(siteIdSchema),
  flushed: positionSchema,
  flushedBy: z.nullable(siteIdSchema),
  appliedLsn: z.int().check(z.gte(0)),
});

/** Primary to replica: the logs diverge after `fork`, so rewind to it. */
const diverged = z.object({
  type: z.literal("diverged"),
  epoch,
  generation,
  fork: positionSchema,
  history: z.array(tenureSchema).check(z.maxLength(1000)),
});

/** Tells a sender with an older epoch to fence itself. */
const stale = z.object({ type: z.literal("stale"), epoch });

/** A primary without its lease store asks a member to confirm it. The member sends the same message back. */
const failsafe = z.object({ type: z.literal("failsafe"), epoch, sentMono: z.number() });

/**
 * A client operation forwarded to the primary of `epoch`. Retries are deduplicated by `request`. `since` is the epoch
 * of the first attempt, since a later primary may already have the write in its log.
 */
const forward = z.object({
  type: z.literal("forward"),
  epoch,
  since: epoch,
  request: z.int().check(z.gte(0)),
  opId: opIdSchema,
  session: sessionIdSchema,
  op: operationSchema,
  /** For `certify`: the version on which the write is based. */
  basis: z.optional(z.nullable(z.string())),
  hops: z.int().check(z.gte(1), z.lte(2)),
  /** The farthest position that the client's session has written or read. */
  token: z.nullable(positionSchema),
});
const forwardReply = z.object({
  type: z.literal("forward-reply"),
  request: z.int().check(z.gte(0)),
  opId: opIdSchema,
  outcome: outcomeSchema,
});

/** Active-active: writes, in the order of their origin, possibly of several origins. */
const ops = z.object({
  type: z.literal("ops"),
  generation,
  ops: z.array(replicatedOpSchema).check(z.maxLength(limits.entriesPerMessage)),
  /** In the answer to a digest with `own`: how many more messages follow. */
  remaining: z.optional(z.int().check(z.gte(0))),
});

/** Active-active anti-entropy: the sender's version vector. The receiver replies with the missing writes. */
const digest = z.object({
  type: z.literal("digest"),
  generation,
  seen: vectorSchema,
  hlc: hlcSchema,
  stream: z.string().check(z.maxLength(48)),
  /** The sender's wall clock. The receiver replies with `clock-ahead` if it is too far ahead. */
  wallMs: hlcSchema.shape.l,
  /** A lower bound on the stamps of all future writes of the sender. */
  stampsFrom: z.optional(hlcSchema.shape.l),
  /** The sender keeps tombstones with stamps up to this one until the clocks of all sites have passed it. */
  waits: z.optional(hlcSchema.shape.l),
  /** Where tombstones expire: a digest of the sender's data under every merge rule. */
  data: z.optional(z.string().check(z.maxLength(64))),
  /** Limits the reply to the receiver's own writes, or to nothing. */
  wants: z.optional(z.enum(["own", "nothing"])),
  /** The sender lacks a complete copy, and does not yet know which tombstones the others have collected. */
  isJoining: z.optional(z.boolean()),
});

/** Active-active: the receiver's clock is `byMs` ahead of the sender's, which exceeds the limit. */
const clockAhead = z.object({ type: z.literal("clock-ahead"), generation, byMs: z.int() });

/** Active-active: requests a transfer of bounded counter rights to `stream`. */
const rights = z.object({
  type: z.literal("rights"),
  generation,
  key: z.string().check(z.maxLength(limits.keyChars)),
  amount: z.int().check(z.gte(1)),
  stream: z.string().check(z.maxLength(48)),
});

/** Requests a full sync, because the log was truncated or the generation has changed. */
const copyRequest = z.object({ type: z.literal("copy-request"), generation });

/** The payload of a full sync. Sent in fragments on the `stream` lane. */
export const fullSyncSchema = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("log"),
    position: positionSchema,
    history: z.array(tenureSchema).check(z.maxLength(1000)),
    keys: z.array(storedKeySchema).check(z.maxLength(limits.keysPerSite * 2)),
    shadow: vectorSchema,
  }),
  mergeFullSyncSchema,
  consensusFullSyncSchema,
  quorumFullSyncSchema,
]);
export type FullSync = z.infer<typeof fullSyncSchema>;
/** Any site answers a `copy-request`, so a reply does not show that its sender leads. */
const copy = z.object({
  type: z.literal("copy"),
  epoch,
  generation,
  copy: fullSyncSchema,
  isReply: z.optional(z.literal(true)),
});

/** All site-to-site engine messages. */
export const siteMessageSchema = z.discriminatedUnion("type", [
  follow,
  append,
  ack,
  diverged,
  stale,
  failsafe,
  forward,
  forwardReply,
  ops,
  digest,
  rights,
  clockAhead,
  copyRequest,
  copy,
  ...consensusMessages,
  ...peerFailoverMessages,
  ...quorumMessages,
]);
export type SiteMessage = z.infer<typeof siteMessageSchema>;
export type SiteMessageOf<Type extends SiteMessage["type"]> = Extract<SiteMessage, { type: Type }>;

/** The clocks of the sender's trace, which give the happened-before order of events. The engine never reads them. */
const causalStampSchema = z.object({
  /** The vector clock by site name, in the simulator. */
  vc: z.optional(
    vectorSchema.check(z.refine((vc) => Object.keys(vc).length <= limits.sitesPerPod, "one entry a site")),
  ),
  /** The vector clock by index in the pod, between tabs. */
  row: z.optional(clockRowSchema),
  hlc: hlcSchema,
});
export type CausalStamp = z.infer<typeof causalStampSchema>;

/** A frame on a link's `engine` port: the message (`m`) and the sender's trace clocks (`t`). */
export const siteFrameSchema = z.object({ m: siteMessageSchema, t: causalStampSchema });
