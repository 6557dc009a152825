import * as z from "zod/mini";
import { nodeIdSchema, siteIdSchema } from "./ids";
import { limits } from "./limits";

/**
 * The faults injected into one direction of a link. Both `cut` and `pulled` block all traffic: `cut` drops it
 * silently, while `pulled` also breaks the connection, like an unplugged cable.
 */
const linkConditionSchema = z.object({
  cut: z.boolean(),
  pulled: z.boolean(),
  delayMs: z.number().check(z.gte(0), z.lte(60_000)),
  jitterMs: z.number().check(z.gte(0), z.lte(60_000)),
  lossPct: z.number().check(z.gte(0), z.lte(100)),
  duplicatePct: z.number().check(z.gte(0), z.lte(100)),
  reorderPct: z.number().check(z.gte(0), z.lte(100)),
  /** Messages a second; null is unlimited. */
  bandwidthOps: z.nullable(z.number().check(z.gte(0.1), z.lte(100_000))),
});
export type LinkCondition = z.infer<typeof linkConditionSchema>;

/** The faults injected into a site. */
const siteConditionSchema = z.object({
  paused: z.boolean(),
  skewMs: z.number().check(z.gte(-86_400_000), z.lte(86_400_000)),
  driftPpm: z.number().check(z.gte(-200_000), z.lte(200_000)),
  /** Minimum latency of a disk commit. */
  diskDelayMs: z.number().check(z.gte(0), z.lte(60_000)),
  /** Limit on replicated entries applied per second. Null is unlimited. */
  applyPerSec: z.nullable(z.number().check(z.gte(0.1), z.lte(100_000))),
});
export type SiteCondition = z.infer<typeof siteConditionSchema>;
/** The sites of the largest pod, its coordinator and its edge. */
const maxNodes = limits.sitesPerPod + 2;

/**
 * All injected faults of a pod. The server owns this state and pushes it to every tab with an increasing `version`.
 * Unlisted links and sites are healthy.
 */
export const faultStateSchema = z.object({
  version: z.int().check(z.gte(0)),
  links: z
    .array(z.object({ from: nodeIdSchema, to: nodeIdSchema, condition: linkConditionSchema }))
    .check(z.maxLength(maxNodes * (maxNodes - 1))),
  sites: z
    .array(z.object({ site: siteIdSchema, condition: siteConditionSchema }))
    .check(z.maxLength(limits.sitesPerPod)),
  /** Sites that only their local clients can reach. */
  isolated: z._default(z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod)), []),
  /** The sites on the left of the room, if a partition follows the aisle. */
  left: z.optional(z.array(siteIdSchema).check(z.maxLength(limits.sitesPerPod))),
  /** The lab’s normal delay between sites. It is not a fault, so only the copy that is pushed to tabs has it. */
  latencyMs: z.optional(z.number()),
  /** How many load balancers have crashed. Absent if none has. */
  crashedBalancers: z.optional(z.int().check(z.gte(1))),
});
export type FaultState = z.infer<typeof faultStateSchema>;
