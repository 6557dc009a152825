import * as z from "zod/mini";
import { clusterSchema } from "./cluster";
import type { SiteId } from "./ids";
import { siteIdSchema } from "./ids";
import { limits } from "./limits";

/** A site's health, which is independent of its role. */
export const statusSchema = z.enum([
  "alive",
  "suspect",
  "dead",
  "asleep",
  "partitioned",
  "diverged",
  "empty",
]);
export type Status = z.infer<typeof statusSchema>;

/** True if the site is believed to be running, even if suspect or partitioned. */
export function isSiteRunning({ status }: { readonly status: Status }): boolean {
  return status !== "dead" && status !== "asleep" && status !== "empty";
}

export const roleSchema = z.enum(["primary", "replica", "candidate", "fenced", "rebuilding"]);
export type Role = z.infer<typeof roleSchema>;

/** The latest planned reconfiguration. It ends the previous primary's tenure. */
const changeSchema = z.object({
  /** The highest epoch known when it was made: every primary after it has a higher one. */
  above: z.int().check(z.gte(0)),
  /** For display, such as "Changed ack and sync". */
  words: z.string(),
});

/**
 * The coordinator's decision on membership and roles, and the source of epochs. A site follows only the view with the
 * highest `number` that it has seen.
 */
export const viewSchema = z.object({
  number: z.int().check(z.gte(0)),
  /** The current primary's fencing token. Never decreases, even across server restarts. */
  epoch: z.int().check(z.gte(0)),
  /** Null while nobody may be promoted. In active-active every member is a primary and this is null. */
  primary: z.nullable(siteIdSchema),
  members: z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod)),
  cluster: clusterSchema,
  /**
   * Incremented on a mode switch or reset. A site on an older generation does a full sync from `seed` before it
   * serves.
   */
  generation: z.int().check(z.gte(0)),
  seed: z.nullable(siteIdSchema),
  /** The latest generation that began empty, for sites that missed a reset. */
  lastReset: z.int(),
  /** While `draining`, writes are refused with DRAINING so that a new configuration loses nothing. */
  phase: z.enum(["serving", "draining"]),
  /** Null until the pod is first reconfigured. */
  change: z.nullable(changeSchema),
  /** For display: why this view replaced the one before. */
  reason: z.string(),
});
export type View = z.infer<typeof viewSchema>;

/** The site that a cascading replica follows in place of the primary, or null. */
export function cascadeSourceOf(site: SiteId, { cluster, primary }: View): string | null {
  return cluster.mode === "active-passive" && site !== primary ? (cluster.upstream[site] ?? null) : null;
}
