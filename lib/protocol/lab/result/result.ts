import * as z from "zod/mini";
import { siteIdSchema } from "../../ids";
import { actLoadSchema } from "../act-load";
import { recoverySchema } from "../recovery";
import { fastClockSchema } from "./fast-clock";
import {
  failoverSchema,
  jointPartSchema,
  mergePartSchema,
  outagePartSchema,
  partitionSchema,
  writesSchema,
} from "./parts";
import { primaryChangesSchema } from "./primary-changes";

/** What a fault did, in an act or in an experiment. An absent part did not happen. */
export const resultSchema = z.object({
  /** The end of the period that it covers, on its pod's clock. */
  untilMs: z.number(),
  /** The sites that may yet change it. While there are any, it is provisional. */
  missing: z.array(siteIdSchema),
  writes: writesSchema,
  outage: z.optional(outagePartSchema),
  failover: z.optional(failoverSchema),
  recovery: z.optional(recoverySchema),
  partition: z.optional(partitionSchema),
  merge: z.optional(mergePartSchema),
  joint: z.optional(jointPartSchema),
  /** The sites that were crashed or paused. */
  crash: z.optional(z.object({ sites: z.array(siteIdSchema) })),
  primaryChanges: z.optional(primaryChangesSchema),
  fastClock: z.optional(fastClockSchema),
  /** Only where sites have a capacity. */
  load: z.optional(actLoadSchema),
});
export type FaultResult = z.infer<typeof resultSchema>;

/** For an act, whose outage is always timed. */
export const downMsOf = ({ outage }: { readonly outage?: { readonly downMs: number } | undefined }) =>
  outage?.downMs ?? 0;

/** True while an absent site's writes may still change it. */
export const isProvisional = ({ missing, writes }: FaultResult) =>
  missing.length + writes.undelivered.length > 0;
