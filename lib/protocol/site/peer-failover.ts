import * as z from "zod/mini";
import { siteIdSchema } from "../ids";
import { positionSchema } from "../position";

/** Messages for failure detection and failover without the coordinator: Sentinel and VRRP. */

const epoch = z.int().check(z.gte(0));
const sentence = z.string().check(z.maxLength(300));

/** Monitor to site. Combines Redis Sentinel's PING and INFO. */
const ping = z.object({ type: z.literal("ping") });

/** Reply to `ping`: the site's known primary, whether it is primary itself (`leads`), and its durable log position. */
const pong = z.object({
  type: z.literal("pong"),
  epoch,
  primary: z.nullable(siteIdSchema),
  leads: z.boolean(),
  /** False during a full sync, when it cannot be promoted. */
  ready: z.boolean(),
  position: positionSchema,
});

/** Asks another monitor whether the primary is down. A candidate also requests its vote for `epoch`. */
const downQuery = z.object({
  type: z.literal("down-query"),
  about: siteIdSchema,
  epoch,
  candidate: z.boolean(),
});

/** `down` is null while the monitor distrusts its own detector. `vote` is its latest, persisted before sending. */
const downAnswer = z.object({
  type: z.literal("down-answer"),
  about: siteIdSchema,
  down: z.nullable(z.boolean()),
  vote: z.nullable(z.object({ epoch, leader: siteIdSchema })),
});

/** The elected monitor to the replica it has chosen. */
const promote = z.object({ type: z.literal("promote"), epoch, reason: sentence });

/**
 * Broadcast by a monitor on every heartbeat: the current primary and epoch. `converts` also demotes an old primary.
 */
const configuration = z.object({
  type: z.literal("configuration"),
  epoch,
  primary: siteIdSchema,
  reason: sentence,
  converts: z.boolean(),
});

/** A VRRP advertisement from the primary of `epoch`. With priority 0, it only reports that a newer epoch exists. */
const advert = z.object({ type: z.literal("advert"), epoch, priority: z.int().check(z.gte(0), z.lte(255)) });

export const peerFailoverMessages = [
  ping,
  pong,
  downQuery,
  downAnswer,
  promote,
  configuration,
  advert,
] as const;
