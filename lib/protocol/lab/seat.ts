import * as z from "zod/mini";
import { hash32 } from "../../kernel/random";
import { opIdSchema, type PodId, podIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";
import { operationSchema } from "../operation";
import { holdingSchema } from "./holding";
import { mergeAttemptSchema } from "./lesson";
import { recoverySchema } from "./recovery";
import { sideAnswerSchema } from "./room";
import { actTaskSchema } from "./task";

/**
 * A seat's assignment: run a site, act as a client of a pod (`customer`), or wait in the lobby. `openedAtMs` is the
 * server's wall-clock time at which the pod started, and the origin of its trace.
 */
export const seatAssignmentSchema = z.discriminatedUnion("part", [
  z.object({
    part: z.literal("site"),
    pod: podIdSchema,
    index: z.int().check(z.gte(0), z.lt(limits.sitesPerPod)),
    openedAtMs: z.number(),
    /** Identifies the site's disk. A stored journal with another id is obsolete and is wiped. */
    disk: z.string().check(z.maxLength(32)),
    /** The site's first incarnation in this pod: it has no earlier state to recover. */
    firstLife: z.int().check(z.gte(1)),
  }),
  z.object({ part: z.literal("customer"), pod: podIdSchema, openedAtMs: z.number() }),
  z.object({ part: z.literal("waiting") }),
]);
export type SeatAssignment = z.infer<typeof seatAssignmentSchema>;

/** A pod's random seed. Its sites and its recording all derive the same value. */
export function seedOf(pod: PodId, openedAtMs: number): number {
  return hash32(pod, openedAtMs);
}

/** A seat's new assignment, and the incarnation with which it must connect. */
export const assignmentUpdateSchema = z.object({
  incarnation: z.int().check(z.gte(1)),
  place: seatAssignmentSchema,
  /** The act has just changed, and the server already had this seat's full trace of the previous one. */
  isCaughtUp: z.optional(z.boolean()),
});
export type AssignmentUpdate = z.infer<typeof assignmentUpdateSchema>;

/** The number of other sites that the write reached. Absent if none. */
const copies = z.optional(z.int());

/** Why an acknowledged write was lost. `by` is the site whose write or log replaced it. */
const lossReasonSchema = z.discriminatedUnion("kind", [
  /** The old primary acknowledged it before the new primary had received it. */
  z.object({
    kind: z.literal("not-copied"),
    leader: siteIdSchema,
    by: z.nullable(siteIdSchema),
    copies,
    epoch: z.optional(z.int()),
  }),
  /**
   * A concurrent write won on its timestamp. `mineMs` and `theirsMs` are the real times of the lost and the winning
   * write. `aheadMs` is the winner's clock skew, which can make an older write look newer.
   */
  z.object({
    kind: z.literal("overwritten"),
    by: siteIdSchema,
    mineMs: z.number(),
    theirsMs: z.number(),
    aheadMs: z.number(),
  }),
  /** A later write from another side of a partition won. */
  z.object({
    kind: z.literal("other-side"),
    by: siteIdSchema,
    side: z.string(),
    /** The side of the site that saved the lost write, which for a client need not be its own city's. */
    lostSide: z.optional(z.string()),
    mineMs: z.number(),
    theirsMs: z.number(),
  }),
  /** The merge rule preferred another write, without using timestamps. */
  z.object({
    kind: z.literal("rule"),
    by: z.nullable(siteIdSchema),
    rule: z.string().check(z.maxLength(32)),
  }),
  /** The site that acknowledged it lost its disk, and it survived on no replica. */
  z.object({ kind: z.literal("disk-lost"), site: siteIdSchema, copies }),
  /** The cluster went on from a disk that lacked it, although another may have had it. */
  z.object({ kind: z.literal("recovery"), recovery: recoverySchema }),
  /** The site that acknowledged it stayed unreachable until the act had ended. */
  z.object({ kind: z.literal("stranded") }),
]);
export type LossReason = z.infer<typeof lossReasonSchema>;

/**
 * An acknowledged write of this seat that was lost. `op` is its id, `what` is the operation, and `savedBy` is the
 * site that acknowledged it. Times are ms since the pod started.
 */
const lostWriteSchema = z.object({
  op: opIdSchema,
  what: operationSchema,
  savedBy: siteIdSchema,
  savedAtMs: z.number(),
  /** When the loss became certain. */
  lostAtMs: z.number(),
  why: lossReasonSchema,
});
export type LostWrite = z.infer<typeof lostWriteSchema>;

/** A lost write and its originating city. */
export const cityLossSchema = z.extend(lostWriteSchema, { city: siteIdSchema });
export type CityLoss = z.infer<typeof cityLossSchema>;

/** How many of a seat's writes were lost in one way. `savedBy` and `why` describe the latest of them. */
const lossCauseSchema = z.object({ count: z.int(), savedBy: siteIdSchema, why: lossReasonSchema });
export type LossCause = z.infer<typeof lossCauseSchema>;

/** Largest first. They leave out only the losses that are too old for the trace to explain. */
const causes = z.optional(z.array(lossCauseSchema));

/** A student is sent only this many of their most recent lost writes. */
export const maxReportedLosses = 100;

/** Smaller differences in time are not worth showing to a student. */
export const negligibleMs = 100;

/** True if an older write won because its clock was ahead. */
export function isLostToClock(why: LossReason): boolean {
  return why.kind === "overwritten" && why.theirsMs < why.mineMs && why.aheadMs >= negligibleMs;
}

/** A student's `answer` to a question, and the right one. `truth` is null if the run marked no answer. */
export const ownPredictionSchema = z.object({
  ask: z.string(),
  answer: z.string(),
  truth: z.nullable(z.string()),
});
export type OwnPrediction = z.infer<typeof ownPredictionSchema>;

/** The state that the server sends to one seat only. */
export const privateSeatStateSchema = z.object({
  /** The seat's prediction for the current act, or null. While a second vote is open, only that vote. */
  answer: z.nullable(z.int().check(z.gte(0))),
  /** Its other votes in that act. `first` is its prediction before a discussion, which stands unless it votes again. */
  votes: z.optional(z.partial(z.object({ first: z.int(), pick: z.int(), check: z.int() }))),
  /** Its answers to the questions before experiments, by poll. */
  predicted: z.optional(z.record(z.string(), z.int())),
  /** Its answers to the questions at a lesson's stops, by the stop's id. */
  stopAnswers: z.optional(z.record(z.string(), z.int())),
  /** Once the lesson is over: its predictions, if it made any. */
  predictions: z.optional(z.array(ownPredictionSchema)),
  /** The seat's latest attempt at the current merge exercise. */
  tried: z.optional(mergeAttemptSchema),
  lost: z.array(lostWriteSchema).check(z.maxLength(maxReportedLosses)),
  /** How many lost writes are older than those in `lost`. Absent if the list is complete. */
  moreLost: z.optional(z.int()),
  /** The seat's share of the act's counts, once the experiment is over. */
  tally: z.optional(z.object({ saved: z.int(), staleReads: z.int() })),
  causes,
  /** Without a lesson: how many of the seat's votes last-write-wins dropped, and what a client's site holds. */
  droppedVotes: z.optional(z.int()),
  serving: z.optional(
    z.extend(z.pick(holdingSchema, { key: true, value: true, totals: true }), { site: siteIdSchema }),
  ),
  /** Its answer about its side of the room. Absent if it is not asked. */
  roomSide: z.optional(z.enum([...sideAnswerSchema.options, "asked"])),
  /** The site that serves this client, if its city's is across the aisle. */
  host: z.optional(siteIdSchema),
  /** In a partition, for a seat that has no copy of the votes: the total at one site of each side. */
  sideTotals: z.optional(z.array(z.object({ site: siteIdSchema, total: z.number() }))),
  /** The absent sites that this newcomer may ask the teacher for, or the one that it has asked for. */
  recovery: z.optional(
    z.object({ status: z.enum(["offered", "requested", "refused"]), sites: z.array(siteIdSchema) }),
  ),
});
export type PrivateSeatState = z.infer<typeof privateSeatStateSchema>;

/**
 * The outcome of a student's writes in an act that ended while the student was away. `does` is the act's task, and
 * `saved` counts acknowledged writes.
 */
export const missedActSchema = z.object({
  pod: podIdSchema,
  title: z.string(),
  /** The student ran no site in that act. */
  wasClient: z.optional(z.literal(true)),
  does: actTaskSchema.shape.do,
  saved: z.int(),
  lost: z.int(),
  /** Writes that had not left the student's site when the act ended. They do not count in `lost`. */
  undelivered: z.optional(z.int()),
  causes,
});
export type MissedAct = z.infer<typeof missedActSchema>;

export const assignedPod = (place: SeatAssignment) => (place.part === "waiting" ? null : place.pod);
