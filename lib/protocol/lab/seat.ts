import * as z from "zod/mini";
import { hash32 } from "../../kernel/random";
import { opIdSchema, type PodId, podIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";
import { operationSchema } from "../operation";
import { actResultSchema, actTaskSchema, triedSchema } from "./lesson";

/**
 * What a seat is to do now: run its city's site of a pod, use a pod as one of its customers, or wait in
 * the lobby. `openedAtMs` is the server's wall clock when that pod began: its trace counts from there.
 */
export const placeSchema = z.discriminatedUnion("part", [
  z.object({
    part: z.literal("site"),
    pod: podIdSchema,
    index: z.int().check(z.gte(0), z.lt(limits.sitesPerPod)),
    openedAtMs: z.number(),
    /** Names the site's disk. A journal that the tab kept under another name is of an earlier disk, and is wiped. */
    disk: z.string().check(z.maxLength(32)),
    /** The site's first incarnation in this pod: it has no earlier state to recover. */
    firstLife: z.int().check(z.gte(1)),
  }),
  z.object({ part: z.literal("customer"), pod: podIdSchema, openedAtMs: z.number() }),
  z.object({ part: z.literal("waiting") }),
]);
export type Place = z.infer<typeof placeSchema>;

/**
 * The seed of a pod's random numbers. All its sites and its recording derive the same one; the next pod has another.
 */
export function seedOf(pod: PodId, openedAtMs: number): number {
  return hash32(pod, openedAtMs);
}

/** A seat's place, and the number under which its tab connects from now on. */
export const placedSchema = z.object({
  incarnation: z.int().check(z.gte(1)),
  place: placeSchema,
  /** The act has just changed, and the server had this seat's whole record of the last one. */
  isCaughtUp: z.optional(z.boolean()),
});
export type Placed = z.infer<typeof placedSchema>;

/** How many other cities it had reached; absent where none. */
const copies = z.optional(z.int());

/** Why a saved write is gone. `by` is the city whose write or log stands in its place. */
const lossReasonSchema = z.discriminatedUnion("kind", [
  /** The leader answered before the city had it that leads now. */
  z.object({ kind: z.literal("not-copied"), leader: siteIdSchema, by: z.nullable(siteIdSchema), copies }),
  /**
   * A write that had not seen this one won by its time stamp. Times are true ones; `aheadMs` is how fast
   * the winner's clock was, so that an older write can have looked newer.
   */
  z.object({
    kind: z.literal("overwritten"),
    by: siteIdSchema,
    mineMs: z.number(),
    theirsMs: z.number(),
    aheadMs: z.number(),
  }),
  /** The same in a cut network: a later write of another side won. */
  z.object({
    kind: z.literal("other-side"),
    by: siteIdSchema,
    side: z.string(),
    mineMs: z.number(),
    theirsMs: z.number(),
  }),
  /** The rule kept another write without looking at any clock. */
  z.object({
    kind: z.literal("rule"),
    by: z.nullable(siteIdSchema),
    rule: z.string().check(z.maxLength(32)),
  }),
  /** The disk of the site that saved it was lost, and no copy outlived that. */
  z.object({ kind: z.literal("disk-lost"), site: siteIdSchema, copies }),
  /** The site that saved it stayed unreachable until the act had ended. */
  z.object({ kind: z.literal("stranded") }),
]);
export type LossReason = z.infer<typeof lossReasonSchema>;

/** A write of this seat that was saved, and is gone. All times in ms since its pod began. */
export const lostWriteSchema = z.object({
  op: opIdSchema,
  what: operationSchema,
  savedBy: siteIdSchema,
  savedAtMs: z.number(),
  /** When it was certain that nobody has it any more. */
  lostAtMs: z.number(),
  why: lossReasonSchema,
});
export type LostWrite = z.infer<typeof lostWriteSchema>;

/** A saved write that is gone, and the city that it was made for. */
export const cityLossSchema = z.extend(lostWriteSchema, { city: siteIdSchema });
export type CityLoss = z.infer<typeof cityLossSchema>;

/** A student is told of so many, the latest. */
export const lossesToldMost = 100;

/** What the server tells one seat alone. */
export const seatWordSchema = z.object({
  /** Its answer to the question of the act under way; null before it has answered. */
  answer: z.nullable(z.int().check(z.gte(0))),
  /** The function that it has tried last in the act under way, where it writes one. */
  tried: z.optional(triedSchema),
  lost: z.array(lostWriteSchema).check(z.maxLength(lossesToldMost)),
  /** How many lost writes are older than those in `lost`. Absent if the list is complete. */
  moreLost: z.optional(z.int()),
});
export type SeatWord = z.infer<typeof seatWordSchema>;

/** What became of a student's writes in an act that ended while the student was away. */
export const missedActSchema = z.object({
  pod: podIdSchema,
  title: z.string(),
  does: actTaskSchema.shape.do,
  saved: z.int(),
  lost: z.int(),
  latestLoss: z.nullable(lostWriteSchema),
  merges: actResultSchema.shape.merges,
});
export type MissedAct = z.infer<typeof missedActSchema>;
