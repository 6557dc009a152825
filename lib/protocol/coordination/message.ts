import * as z from "zod/mini";
import { siteIdSchema } from "../ids";
import { limits } from "../limits";
import { positionSchema } from "../position";
import { roleSchema, viewSchema } from "../view";

/** A site's failure detector state for one peer. */
const peerBeliefSchema = z.object({
  site: siteIdSchema,
  state: z.enum(["alive", "dead"]),
});
export type PeerBelief = z.infer<typeof peerBeliefSchema>;

/** The primary and epoch according to one site's monitor. */
const configuredSchema = z.object({ epoch: z.int().check(z.gte(0)), primary: z.nullable(siteIdSchema) });
export type Configured = z.infer<typeof configuredSchema>;

/**
 * Sent every `heartbeatMs` (timed by a Worker), and immediately after connecting or adopting a view so that the
 * coordinator has fresh positions. It also renews the primary's lease, which the primary measures from `sentMono`.
 */
const heartbeat = z.object({
  type: z.literal("heartbeat"),
  incarnation: z.int().check(z.gte(1)),
  /** Sequence number within this incarnation. */
  beat: z.int().check(z.gte(1)),
  /** The site's own monotonic clock when it sent this; echoed, never interpreted. */
  sentMono: z.number(),
  viewNumber: z.int().check(z.gte(0)),
  epoch: z.int().check(z.gte(0)),
  generation: z.int().check(z.gte(0)),
  /** The incarnation in which this disk was new. */
  disk: z.int().check(z.gte(0)),
  /** The generation that this disk is joining, until it has a complete copy. */
  joining: z.optional(z.int().check(z.gte(0))),
  role: roleSchema,
  /** End of the flushed log (primary-replica modes). */
  position: positionSchema,
  /** Equal digests mean equal data. Empty in primary-replica modes. */
  seenDigest: z.string().check(z.maxLength(64)),
  /** With `ack: sync`, the primary requests that only these sites may succeed it. */
  syncSet: z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod)),
  hidden: z.boolean(),
  /** The last log entry that is applied and visible to reads (primary-replica modes). */
  appliedLsn: z.int().check(z.gte(0)),
  /** A replica's replication source, and whether it has sent anything recently. Null if there is none. */
  upstream: z.nullable(z.object({ site: siteIdSchema, ok: z.boolean() })),
  /** Filled in if sites run their own failure detector (`monitors`). */
  peers: z.array(peerBeliefSchema).check(z.maxLength(limits.sitesPerPod)),
  /** The primary that this site's monitor reports to clients. Absent if it runs no monitor. */
  configured: z.optional(configuredSchema),
  /** The primary that this site has confirmed in failsafe mode within the last failure timeout. */
  confirms: z.optional(siteIdSchema),
});

/** Sent on `pagehide` to release the lease. This is the only way to allow promotion before the timeout. */
const release = z.object({
  type: z.literal("release"),
  incarnation: z.int().check(z.gte(1)),
  epoch: z.int().check(z.gte(0)),
  position: positionSchema,
});

export const siteToCoordinatorSchema = z.discriminatedUnion("type", [heartbeat, release]);
export type SiteToCoordinator = z.infer<typeof siteToCoordinatorSchema>;
export type Heartbeat = Extract<SiteToCoordinator, { type: "heartbeat" }>;

/**
 * Answer to each heartbeat. `granted` is true only for the primary of the present epoch: its lease
 * then runs `leaseMs` from its own `sentMono`. `syncSet` is what the coordinator has recorded.
 */
const beatReply = z.object({
  type: z.literal("beat-reply"),
  beat: z.int().check(z.gte(1)),
  sentMono: z.number(),
  granted: z.boolean(),
  leaseMs: z.number().check(z.gte(0)),
  syncSet: z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod)),
  /** For a joining site in a mode without a log: the sites whose data, together, make a complete copy. */
  copyFrom: z.optional(z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod))),
});
const view = z.object({
  type: z.literal("view"),
  view: viewSchema,
  /** An empty disk of the recipient must join, if it was new in this incarnation or a later one. */
  joinsFrom: z.optional(z.int().check(z.gte(0))),
});
/**
 * Operator request to rejoin under view `viewNumber`: discard divergent writes and resume replication, overriding any
 * wait imposed by the `rejoin` setting.
 */
const rejoin = z.object({ type: z.literal("rejoin"), viewNumber: z.int().check(z.gte(0)) });

export const coordinatorToSiteSchema = z.discriminatedUnion("type", [beatReply, view, rejoin]);
export type CoordinatorToSite = z.infer<typeof coordinatorToSiteSchema>;
