import * as z from "zod/mini";
import { seatIdSchema, siteIdSchema } from "../ids";
import { classFunctionSchema } from "./lesson";
import { textMergeSchema } from "./text-merge";

const count = z.int().check(z.gte(0));
const text = z.string().check(z.maxLength(300));

/** The lesson state that only the teacher's page receives. */
export const teacherSnapshotSchema = z.object({
  /** The current line of the teacher's script. */
  say: text,
  /** The label of the Next button. */
  next: text,
  /** Names the step on screen, so that `next` and `back` can say which one they mean. */
  position: z.optional(text),
  /** The Next button should send `takeaway` instead of `next`. */
  isTakeawayNext: z.optional(z.literal(true)),
  /** The result's sentence. The Next button should send `approveText` while any word is `unapproved`. */
  preview: z.optional(z.object({ merge: textMergeSchema, unapproved: z.array(z.string()) })),
  /** How many chose each answer so far. */
  counts: z.array(count),
  /** The city of each present student who has not yet done what the act asks. All, before anything is asked. */
  quiet: z.array(siteIdSchema),
  /** Attempts to join that were refused because the class is full. Absent once there is room again. */
  refusedJoins: z.optional(count),
  /** Newcomers, now in the city `from`, who ask for an absent student's `site`. Oldest first. */
  seatRequests: z.optional(z.array(z.object({ id: seatIdSchema, from: siteIdSchema, site: siteIdSchema }))),
  /** The submitted merge functions, most common first, in acts that use them. */
  functions: z.optional(z.array(classFunctionSchema)),
  /** The intended number of cities. Set before the break step if the act started with fewer. */
  meantFor: z.optional(count),
  /** Nobody can write because these sites are unreachable; restarting without them takes `botsNeeded` more bots. */
  stalled: z.optional(z.object({ missing: z.array(siteIdSchema), botsNeeded: count })),
  /** The lesson clock is paused. */
  isStopped: z.boolean(),
});
export type TeacherSnapshot = z.infer<typeof teacherSnapshotSchema>;
export type SeatRequest = NonNullable<TeacherSnapshot["seatRequests"]>[number];
