import * as z from "zod/mini";
import { limits } from "../limits";
import { positionSchema } from "../position";
import { vectorSchema } from "../vector";
import { loggedWriteSchema, storedKeySchema } from "./log-entry";

/**
 * A Raft log entry, with `epoch` as the term. Logs that agree on `(epoch, lsn)` agree on all earlier entries. A new
 * leader appends a no-op (`write` is null) to commit the entries of earlier terms.
 */
export const consensusEntrySchema = z.object({
  epoch: z.int().check(z.gte(0)),
  lsn: z.int().check(z.gte(1)),
  write: z.nullable(loggedWriteSchema),
});
export type ConsensusEntry = z.infer<typeof consensusEntrySchema>;

/** A snapshot of the committed state up to `position`. */
export const consensusFullSyncSchema = z.object({
  kind: z.literal("consensus"),
  position: positionSchema,
  keys: z.array(storedKeySchema).check(z.maxLength(limits.keysPerSite * 2)),
  shadow: vectorSchema,
});
export type ConsensusFullSync = z.infer<typeof consensusFullSyncSchema>;

const stamp = { epoch: z.int().check(z.gte(0)), generation: z.int().check(z.gte(0)) };

/** Raft's RequestVote. `end` is the candidate's last log position. `trial` marks a PreVote, which raises no epoch. */
const voteRequest = z.object({
  type: z.literal("vote-request"),
  ...stamp,
  trial: z.boolean(),
  end: positionSchema,
});

/** A rejection carries the voter's epoch, so that a stale candidate learns of it. */
const vote = z.object({ type: z.literal("vote"), ...stamp, trial: z.boolean(), granted: z.boolean() });

/**
 * Raft's AppendEntries: the entries after `prev`, or none as a heartbeat. `committed` is the commit index, and
 * `round` numbers the leader's heartbeats.
 */
const entries = z.object({
  type: z.literal("entries"),
  ...stamp,
  round: z.int().check(z.gte(0)),
  prev: positionSchema,
  entries: z.array(consensusEntrySchema).check(z.maxLength(limits.entriesPerMessage)),
  committed: z.int().check(z.gte(0)),
  /** This joining disk is a full member once it has the entry at `lsn`. */
  admits: z.optional(z.object({ disk: z.int(), lsn: z.int() })),
});

/**
 * If `agrees`, the follower's log matches and is durable up to `position`. Otherwise, `position` is the last point at
 * which the logs may still match.
 */
const entriesReply = z.object({
  type: z.literal("entries-reply"),
  ...stamp,
  round: z.int().check(z.gte(0)),
  agrees: z.boolean(),
  /** The follower's disk, while it is joining. */
  joining: z.optional(z.int().check(z.gte(0))),
  position: positionSchema,
});

/** The Raft messages. Forwarding and full sync use the common site messages. */
export const consensusMessages = [voteRequest, vote, entries, entriesReply] as const;
