import * as z from "zod/mini";
import { labCodeSchema, podIdSchema, siteIdSchema } from "../ids";
import { actResultSchema } from "./lesson";
import { mechanismSchema } from "./mechanism";
import { recoverySchema } from "./recovery";

const count = z.int().check(z.gte(0));

const outcomeSchema = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("failover"),
    from: siteIdSchema,
    to: siteIdSchema,
    /** Null if the old primary had not failed, or the lab did not see the whole failover. */
    tookMs: z.nullable(z.number()),
    trigger: z.nullable(
      z.enum(["election", "timeout", "release", "operator", "lab-server", "server-restart"]),
    ),
    /** If set, it was no ordinary failover, and `to` may be `from`. */
    recovery: z.optional(recoverySchema),
    /** The old primary has not reported since, so `lostWrites` is a lower bound. */
    isLowerBound: z.optional(z.boolean()),
  }),
  z.object({
    kind: z.literal("merge"),
    /** False if it was only phones that went offline. */
    isInjected: z.boolean(),
    /** The votes cast while apart. Null if the sides wrote something else. */
    merges: actResultSchema.shape.merges,
    /** Last-write-wins compares update counts before timestamps. */
    isByUpdates: z.boolean(),
    /** The votes cast while apart that only absent sites have, which `merges` leaves out. */
    undelivered: z.array(z.object({ site: siteIdSchema, count })),
    /** The sites that may have cast more: those out of contact since before the heal, and those still catching up. */
    missing: z.array(siteIdSchema),
    /** What last-write-wins lost to concurrent votes: within a side, and between the previous partition and this one. */
    concurrent: z.object({ withinSides: count, outside: count }),
  }),
]);

/** The record of a failover or a healed partition in a lab without a lesson. */
export const experimentSchema = z.intersection(
  outcomeSchema,
  z.object({
    /** Counts from 1 in each lab. */
    id: count,
    pod: podIdSchema,
    system: z.string(),
    /** On its pod's clock. */
    fromMs: z.number(),
    toMs: z.number(),
    /** The saved writes that the cluster lost in it. */
    lostWrites: count,
    /** How many of those only bots held when the lab server restarted. */
    lostWithBots: z.optional(count),
    mechanisms: z.array(mechanismSchema),
  }),
);
export type Experiment = z.infer<typeof experimentSchema>;

/** What the history knows of an experiment, without its pictures. */
export type ExperimentFigures = z.infer<typeof outcomeSchema> &
  Pick<Experiment, "fromMs" | "toMs" | "lostWrites" | "lostWithBots">;

/** The same with its pictures. The sandbox has no lab to number it. */
export type ExperimentRecord = ExperimentFigures & Pick<Experiment, "mechanisms">;

export const experimentsReportSchema = z.object({
  code: labCodeSchema,
  title: z.string(),
  beganAt: z.string(),
  expiresAt: z.string(),
  experiments: z.array(experimentSchema),
});
export type ExperimentsReport = z.infer<typeof experimentsReportSchema>;
