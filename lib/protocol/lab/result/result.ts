import * as z from "zod/mini";
import { siteIdSchema } from "../../ids";
import { recoverySchema } from "../recovery";
import { failoverSchema, mergePartSchema, outagePartSchema, partitionSchema, writesSchema } from "./parts";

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
});
export type FaultResult = z.infer<typeof resultSchema>;
