import * as z from "zod/mini";
import { siteIdSchema } from "../ids";
import { limits } from "../limits";
import { positionSchema } from "../position";

/** Messages for failure detection and failover without the coordinator: Sentinel, VRRP and SWIM. */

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

/** A SWIM membership entry. The higher incarnation wins, then the worse state. `by` lists the suspecting sites. */
const memberRowSchema = z.object({
  site: siteIdSchema,
  incarnation: z.int().check(z.gte(0)),
  state: z.enum(["alive", "suspect", "dead"]),
  by: z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod)),
});
export type MemberRow = z.infer<typeof memberRowSchema>;
const table = z.array(memberRowSchema).check(z.maxLength(limits.sitesPerPod));

/** A SWIM ping, or an indirect ping request if `target` is not the receiver. */
const probe = z.object({
  type: z.literal("probe"),
  probe: z.int().check(z.gte(1)),
  target: siteIdSchema,
  table,
});

/** A SWIM ack, or a nack (`reached` is false) from an intermediary that got no reply from `target`. */
const probeAnswer = z.object({
  type: z.literal("probe-answer"),
  probe: z.int().check(z.gte(1)),
  target: siteIdSchema,
  reached: z.boolean(),
  table,
});

export const peerFailoverMessages = [
  ping,
  pong,
  downQuery,
  downAnswer,
  promote,
  configuration,
  advert,
  probe,
  probeAnswer,
] as const;
