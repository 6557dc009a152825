import * as z from "zod/mini";
import { clusterPatchSchema } from "../cluster";
import { type PodId, podIdSchema, seatIdSchema, siteIdSchema } from "../ids";
import { jointFaultSchema } from "../joint-fault";
import { limits } from "../limits";
import { verbSchema } from "../verb";
import { actStepSchema, mergeAttemptSchema } from "./lesson";
import { slideSchema } from "./poll";
import { predictionTopicSchema } from "./prediction";
import { projectorSchema, shownResultSchema } from "./projector";
import { textMergeSchema } from "./text-merge";

/** Relative weights of writes and reads in the background traffic. */
export const trafficMixSchema = z.strictObject({
  put: z._default(z.number().check(z.gte(0), z.lte(1000)), 50),
  get: z._default(z.number().check(z.gte(0), z.lte(1000)), 50),
});

/** The `teacher.position` that a command is meant for. If the lesson has moved on, the command does nothing. */
const position = z.optional(z.string().check(z.maxLength(100)));
const skipOptional = z.optional(z.boolean());

/** Verbs that the console has in addition to the scenario verbs. */
const consoleVerbSchema = z.discriminatedUnion("do", [
  /** Open-loop background traffic through `edge`. A rate of 0 stops it. */
  z.strictObject({
    do: z.literal("traffic"),
    ratePerSec: z.number().check(z.gte(0), z.lte(200)),
    /** Without it, traffic that bots serve keeps the lab awake until it expires. */
    unattendedMinutes: z.optional(z.int().check(z.gte(5))),
    mix: z.optional(
      trafficMixSchema.check(z.refine(({ put, get }) => put + get > 0, "put and get cannot both be 0")),
    ),
    keys: z.optional(
      z
        .array(z.string().check(z.minLength(1), z.maxLength(limits.keyChars)))
        .check(z.minLength(1), z.maxLength(100)),
    ),
  }),
  z.strictObject({
    do: z.literal("rename"),
    title: z.string().check(z.trim(), z.minLength(1), z.maxLength(limits.labTitleChars)),
  }),
  z.strictObject({ do: z.literal("phase"), name: z.string().check(z.minLength(1), z.maxLength(64)) }),
  z.strictObject({ do: z.literal("freeze") }),
  z.strictObject({ do: z.literal("unfreeze") }),
  /** Clears data and faults, but keeps the seats. Without a lesson, it can also change the system. */
  z.strictObject({ do: z.literal("reset"), cluster: z.optional(clusterPatchSchema) }),
  z.strictObject({ do: z.literal("project"), ...projectorSchema.shape }),
  z.strictObject({
    do: z.literal("showResult"),
    id: z.int(),
    slide: z.optional(shownResultSchema.shape.slide),
  }),
  z.strictObject({ do: z.literal("hideResult") }),
  z.strictObject({ do: z.literal("ask"), topic: predictionTopicSchema }),
  z.strictObject({ do: z.literal("withdrawQuestion") }),
  z.strictObject({
    do: z.literal("askToFail"),
    how: jointFaultSchema.shape.how,
    side: jointFaultSchema.shape.side,
  }),
  z.strictObject({ do: z.literal("finishRequest") }),
  z.strictObject({ do: z.literal("lock") }),
  z.strictObject({ do: z.literal("unlock") }),
  /** Removes whoever runs the site or, in a lesson, the student with that `seat` number in the city. */
  z.strictObject({ do: z.literal("kick"), site: siteIdSchema, seat: z.optional(z.int().check(z.gte(1))) }),
  z.strictObject({ do: z.literal("kickAbsent") }),
  /** Makes a city's phone ask to be held up. Refused if no phone shows it. */
  z.strictObject({ do: z.literal("find"), site: siteIdSchema, group: z.optional(podIdSchema) }),
  /** Decides a newcomer's request for an absent student's seat. The ids come from `teacher.seatRequests`. */
  z.strictObject({ do: z.literal("allowSeat"), id: seatIdSchema }),
  z.strictObject({ do: z.literal("refuseSeat"), id: seatIdSchema }),
  /** Masks something that a student typed on every page, or undoes that. The ids come from `GET …/student-text`. */
  z.strictObject({ do: z.literal("removeText"), id: z.string().check(z.maxLength(64)) }),
  z.strictObject({ do: z.literal("restoreText"), id: z.string().check(z.maxLength(64)) }),
  /** The console sends the text that the teacher has read, since students may have typed more by now. */
  z.strictObject({ do: z.literal("showPage"), merge: z.optional(textMergeSchema) }),
  z.strictObject({ do: z.literal("hidePage") }),
  /** "Heal everything": clears link, clock, disk and pause faults, and restarts crashed sites. */
  z.strictObject({ do: z.literal("repair") }),
  /** Adds cities run by the server. Without `count`, as many as the lesson's largest act lacks. */
  z.strictObject({
    do: z.literal("addBots"),
    vote: z.optional(z.literal(true)),
    count: z.optional(z.int().check(z.gte(1), z.lte(limits.sitesPerPod))),
  }),
  /** Lesson navigation. `skip` leaves out the rest of the act. With `showTerms`, a new act opens on its terms. */
  z.strictObject({ do: z.literal("next"), position, showTerms: z.optional(z.boolean()), skipOptional }),
  z.strictObject({ do: z.literal("back"), position }),
  z.strictObject({ do: z.literal("skip"), skipOptional }),
  z.strictObject({ do: z.literal("includeOptional"), include: z._default(z.boolean(), true) }),
  /** Switches between an act's result and its takeaway. Separate from `next`, which scripts rely on to take four steps. */
  z.strictObject({ do: z.literal("takeaway"), show: z._default(z.boolean(), true), position }),
  /** Shows a slide of the current step or, with null, leaves it. */
  z.strictObject({
    do: z.literal("slide"),
    show: z.nullable(slideSchema),
    page: z.optional(z.int().check(z.gte(0))),
    position,
  }),
  /** Opens the act's check question. The slide `answer` closes it. */
  z.strictObject({ do: z.literal("check"), position }),
  /** Stores the first vote on a prediction, and opens a second. */
  z.strictObject({ do: z.literal("discuss"), position }),
  /** Settles a choice on `option`, or else on the winner. An act without a prediction then starts. */
  z.strictObject({ do: z.literal("closeChoice"), option: z.optional(z.int().check(z.gte(0))), position }),
  z.strictObject({
    do: z.literal("act"),
    id: z.string().check(z.maxLength(64)),
    step: z._default(actStepSchema, "predict"),
    /** Holds for later runs of this act too. The other cities are clients. */
    maxSites: z.optional(z.int().check(z.gte(1), z.lte(limits.sitesPerPod))),
    showTerms: z.optional(z.boolean()),
  }),
  /** Shows the room these texts or, without `ids`, all that were typed so far. Removed texts stay masked. */
  z.strictObject({
    do: z.literal("approveText"),
    ids: z.optional(z.array(z.string().check(z.maxLength(32))).check(z.maxLength(limits.textRuns))),
  }),
  /** Selects the merge function that the class runs. */
  z.strictObject({ do: z.literal("choose"), code: mergeAttemptSchema.shape.code }),
  /** Sets the lesson aside at a result or at the conclusion, for the controls of a lab without one. */
  z.strictObject({ do: z.literal("whatIf"), position }),
  z.strictObject({ do: z.literal("backToLesson") }),
  /** Pauses the lesson clock, and with it all scripted faults and repairs. */
  z.strictObject({ do: z.literal("stop") }),
  z.strictObject({ do: z.literal("go") }),
]);

/** The body of `POST /api/labs/CODE/command`, without `pod`. */
export const commandVerbSchema = z.discriminatedUnion("do", [
  ...verbSchema.def.options,
  ...consoleVerbSchema.def.options,
]);
export type CommandVerb = z.infer<typeof commandVerbSchema>;
/** A command as the console sends it; without `pod` it concerns the whole class. */
export type Command = z.input<typeof commandVerbSchema> & {
  readonly pod?: PodId;
};

/** Extracts the target pod from a command's body. The rest is the verb. */
export const commandTargetSchema = z.looseObject({
  do: z.string().check(z.maxLength(32)),
  pod: z.optional(podIdSchema),
});
