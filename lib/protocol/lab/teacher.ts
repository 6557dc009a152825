import * as z from "zod/mini";
import { seatIdSchema, siteIdSchema } from "../ids";
import { classFunctionSchema } from "./lesson";
import { slideSchema } from "./poll";
import { textMergeSchema } from "./text-merge";

const count = z.int().check(z.gte(0));
const text = z.string().check(z.maxLength(300));

/** A command that a page sends back as it is. */
const stepCommandSchema = z.union([
  z.object({
    do: z.literal("next"),
    position: text,
    showTerms: z.optional(z.boolean()),
    skipOptional: z.optional(z.boolean()),
  }),
  z.object({ do: z.enum(["back", "check", "closeChoice"]), position: text }),
  z.object({ do: z.literal("takeaway"), position: text, show: z.boolean() }),
  z.object({
    do: z.literal("slide"),
    position: text,
    show: z.nullable(slideSchema),
    page: z.optional(z.int().check(z.gte(0))),
  }),
]);
export type StepCommand = z.infer<typeof stepCommandSchema>;

/** The lesson state that only the teacher's page receives. */
export const teacherSnapshotSchema = z.object({
  /** The current line of the teacher's script. */
  say: z.string(),
  /** The label of the Next button. */
  next: text,
  /** Names the step on screen, so that `next` and `back` can say which one they mean. */
  position: z.optional(text),
  /** What Next and Back send. Each is absent if its button has nothing to do. */
  forward: z.optional(stepCommandSchema),
  backward: z.optional(stepCommandSchema),
  /** The way on while Next says "Choose again", or from the conclusion to the results. */
  moveOn: z.optional(z.object({ label: text, command: stepCommandSchema })),
  /** Present while `discuss` would open a second vote. It is `suggested` if the class is divided. */
  discussion: z.optional(z.enum(["possible", "suggested"])),
  /** The counts before the discussion, if there was one. */
  firstVote: z.optional(z.array(count)),
  /** While a choice is open: each option's votes, the one that would run, and those that tie for the lead, if any. */
  picks: z.optional(z.object({ counts: z.array(count), winner: count, tied: z.array(count) })),
  /** On the slides `check` and `answer`. */
  check: z.optional(z.object({ counts: z.array(count), right: count })),
  /** The act with this index comes next, and needs `bots` more cities to have the `cities` that it was written for. */
  upcomingShortfall: z.optional(z.object({ index: count, cities: count, bots: count })),
  /** `whatIf` would set the lesson aside. */
  offersWhatIf: z.optional(z.literal(true)),
  /** The takeaway has yet to be shown. */
  isTakeawayNext: z.optional(z.literal(true)),
  /** The result's sentence. The Next button should send `approveText` while any word is `unapproved`. */
  preview: z.optional(z.object({ merge: textMergeSchema, unapproved: z.array(z.string()) })),
  /** How many have picked each answer to the prediction, or to a stop's question. A first vote counts until its student votes again. */
  counts: z.array(count),
  /** The city of each present student who has not yet done what the act asks. All, before anything is asked. */
  quiet: z.array(siteIdSchema),
  /** How many have done it. In a blackout, both count every student as present. */
  done: z.optional(count),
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
  /** These sites' network was too slow in this run. `maxSites` is a smaller size for the act, if it has one. */
  slowNetwork: z.optional(z.object({ sites: z.array(siteIdSchema), maxSites: z.optional(count) })),
  /** Whether Next visits the optional acts. Absent if the lesson has none. */
  includesOptional: z.optional(z.boolean()),
  /** An upgrade interrupted the act, and it has started again. */
  isRestarted: z.optional(z.literal(true)),
  /** The lesson clock is paused. */
  isStopped: z.boolean(),
});
export type TeacherSnapshot = z.infer<typeof teacherSnapshotSchema>;
export type SeatRequest = NonNullable<TeacherSnapshot["seatRequests"]>[number];
