import * as z from "zod/mini";
import { siteIdSchema } from "../ids";
import type { Status } from "../view";
import { isSiteRunning } from "../view";

/** Whether a site takes part in its cluster and, if not, why. A partitioned site is still `running`. */
export const presenceSchema = z.enum([
  "running",
  "paused",
  "crashed",
  "fenced",
  /** Its heartbeats have stopped, but it has not been declared dead. */
  "silent",
  /** The lab server cannot reach its tab, and cannot tell whether it has crashed or is offline. */
  "unreachable",
  /** It is back, or expected back after a blackout, but the coordinator has not had a heartbeat from it yet. */
  "reconnecting",
  "asleep",
  /** A seat has claimed it, but it has never started. */
  "not-connected",
  "empty",
]);
export type Presence = z.infer<typeof presenceSchema>;

/** What is wrong, and at which sites. */
const reasonSchema = z.object({
  kind: z.enum([
    "starting",
    /** The lab server has lost contact with the students' sites, and is waiting for these sites to reconnect. */
    "blackout",
    "balancer",
    /** Running sites lack the data, and only these absent ones may have all of it. */
    "awaiting-seed",
    /** These voters are the most that can reach each other. */
    "no-majority",
    /** A promoted cold standby is restoring its backup. */
    "restoring",
    "suspected",
    /** The pod's `waitingFor` says why. */
    "failover-pending",
    "no-site",
    /** The `why` of these sites' side says why. */
    "side-blocked",
    /** Each site's `cannotWrite` says why. */
    "refusing",
    /** Each site's `presence` says why. */
    "absent",
    "no-primary",
    /** The primary has been chosen, but has not taken up the role. */
    "awaiting-primary",
    "rival-primaries",
    "coordinator-cut",
    "no-upstream",
    "cut-links",
    "poor-links",
    "slow-replicas",
    "latency",
    "clock",
  ]),
  sites: z.array(siteIdSchema),
  /** The latency, or the clock's skew. */
  ms: z.optional(z.number()),
});
export type Reason = z.infer<typeof reasonSchema>;

/** The state of a cluster as a whole. Pages choose words for it, and decide nothing themselves. */
export const situationSchema = z.object({
  /** It is `unknown` while only sites that have lost the lab server may be accepting writes. */
  is: z.enum(["outage", "unknown", "split-brain", "partition", "degraded", "healthy"]),
  /** The cause of an outage, or else the most notable fault. Null if none is known. */
  reason: z.nullable(reasonSchema),
  /** Those of every side, including one that has failed and is not yet replaced. */
  primaries: z.array(siteIdSchema),
  /** The only primary, if it is running and has taken up the role. */
  primary: z.nullable(siteIdSchema),
});
export type Situation = z.infer<typeof situationSchema>;

/** True until the coordinator or the lab server has given up on the site. */
export function isSiteHeard(site: { readonly status: Status; readonly presence: Presence }): boolean {
  return isSiteRunning(site) && site.presence !== "unreachable";
}
