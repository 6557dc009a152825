/** The parts of a result. Each is whole, or absent because it did not happen. */

import * as z from "zod/mini";
import { siteIdSchema } from "../../ids";
import { jointFaultSchema } from "../../joint-fault";
import { mergeSchema } from "../merge";

/** Stands for a figure that the lab has no evidence for. It is neither zero nor "did not happen". */
export const notMeasured = "not-measured";
export type NotMeasured = typeof notMeasured;

export const measured = <Schema extends z.ZodMiniType>(schema: Schema) =>
  z.union([schema, z.literal(notMeasured)]);

/** Null in place of a figure that was not measured. */
export const known = <Figure>(figure: Figure | NotMeasured): Figure | null =>
  figure === notMeasured ? null : figure;

export const count = z.int().check(z.gte(0));
export const text = z.string().check(z.maxLength(300));

/** `own` counts the students' writes, by default all. `scripted` counts those of the act's script. */
const cityCountSchema = z.object({
  site: siteIdSchema,
  count,
  own: z.optional(count),
  scripted: z.optional(count),
});

/** What became of the writes. `saved` means acknowledged. */
export const writesSchema = z.object({
  saved: measured(count),
  /** Those that ended without an acknowledgement, even if they were stored. */
  failed: measured(count),
  lost: count,
  /** By originating city, most first. */
  lostBy: z.array(cityCountSchema),
  /** How many of the lost ones only bots held when the lab server restarted. */
  lostWithBots: count,
  /** The absent sites that may have saved more, so that `lost` is a lower bound. */
  mayHaveSaved: z.array(siteIdSchema),
  /** Those that had not left their site at the end. They count as saved, but not as lost. */
  undelivered: z.array(cityCountSchema),
});
export type Writes = z.infer<typeof writesSchema>;

/** The longest time in which no site accepted writes. */
export const outagePartSchema = z.object({
  /** Not measured if the lab server was down, or the room was empty, for part of it. */
  downMs: measured(z.number().check(z.gte(0))),
  /** Consecutive durations: last acknowledged write to detection, to the decision, to the next acknowledged write. */
  phases: z.nullable(z.object({ noticedMs: z.number(), decidedMs: z.number(), savedMs: z.number() })),
  isStillDown: z.boolean(),
});
export type OutagePart = z.infer<typeof outagePartSchema>;

export const failoverSchema = z.object({
  from: siteIdSchema,
  to: siteIdSchema,
  /** From the primary's failure until its successor had taken over. */
  tookMs: measured(z.number()),
  trigger: measured(
    z.enum(["election", "timeout", "release", "operator", "lab-server", "server-restart", "storage"]),
  ),
});
export type Failover = z.infer<typeof failoverSchema>;

/** A side's requests and its role, while it was apart. */
const sideServiceSchema = z.object({
  /** Null where every site accepts writes. `promoted` gained the primary, which `deposed` had at first. */
  role: z.nullable(z.enum(["primary", "replicas", "promoted", "deposed"])),
  /** Whether it had most of the voters. Null without consensus. */
  hasMajority: z.nullable(z.boolean()),
  saved: count,
  /** Made during the partition, but acknowledged only after it. */
  savedLate: count,
  /** How many of `saved` were lost. */
  lost: count,
  failed: count,
  /** How long it could not write. 0 if nothing shows that it could not. */
  blockedMs: z.number(),
});
export type SideService = z.infer<typeof sideServiceSchema>;

export const partitionSchema = z.object({
  sides: z.array(
    z.object({
      name: text,
      sites: z.array(siteIdSchema),
      /** It was acknowledging writes shortly before the end. */
      canSave: z.boolean(),
      service: measured(sideServiceSchema),
    }),
  ),
});
export type PartitionPart = z.infer<typeof partitionSchema>;

/** Sites that were asked to fail together. */
export const jointPartSchema = z.extend(z.pick(jointFaultSchema, { how: true, side: true }), {
  asked: count,
  failed: z.array(siteIdSchema),
  /** From the first site's failure to the last one's. */
  withinMs: z.number(),
  /** How many sites were left, and whether they had most of the voters. That is null without consensus. */
  remaining: count,
  hasMajority: z.nullable(z.boolean()),
  /** More than one if a successor failed too. */
  failovers: count,
  /** Nobody could write when the sites were asked back. */
  stayedDown: z.boolean(),
});
export type JointPart = z.infer<typeof jointPartSchema>;

/** Sides that had both written met again. */
export const mergePartSchema = z.object({
  /** The cluster's own rule. */
  rule: measured(z.string()),
  /** The total under each rule. Null if the sides wrote something other than votes. */
  votes: z.nullable(mergeSchema),
});
export type MergePart = z.infer<typeof mergePartSchema>;
