import * as z from "zod/mini";
import { siteIdSchema } from "../ids";
import { limits } from "../limits";
import { figureNames } from "./figures";
import { handStepSchema } from "./hand-step";
import { measureNames } from "./measures";
import { pictureNames, writtenValueSchema } from "./mechanism";
import { attemptSchema, checkSchema, choiceSchema, pollSchema, questionSchema, slideSchema } from "./poll";
import { foregroundSchema, readingsSchema, requestsSchema, waitsSchema } from "./result/clients";
import { count, failoverSchema, measured, outagePartSchema, text, writesSchema } from "./result/parts";
import { resultSchema } from "./result/result";
import { notesSchema, verdictSchema } from "./result/verdict";
import { mergedSentenceSchema } from "./sentence";
import { diagramNames } from "./still-diagrams";
import { listedStopSchema, shownStopSchema } from "./stop";
import { conclusionTableSchema } from "./summary";
import { actTaskSchema } from "./task";
import { votingSchema } from "./voting";

/** The steps of every act, in order. */
export const actSteps = ["predict", "break", "see", "explain"] as const;
export const actStepSchema = z.enum(actSteps);
export type ActStep = z.infer<typeof actStepSchema>;

export type ActTask = z.infer<typeof actTaskSchema>;

/** The number of test cases that a merge function is run against. */
export const mergeTestCount = 200;

/** A submitted merge function. `wrong` counts its failed test cases, and `made` is a digest of all its results. */
export const mergeAttemptSchema = z.object({
  code: z.string().check(z.minLength(1), z.maxLength(limits.codeChars)),
  wrong: count.check(z.lte(mergeTestCount)),
  made: count,
});
export type MergeAttempt = z.infer<typeof mergeAttemptSchema>;

/** A merge function and how many students (`cities`) submitted it. `isChosen` marks the one that the class runs. */
export const classFunctionSchema = z.object({
  code: mergeAttemptSchema.shape.code,
  wrong: mergeAttemptSchema.shape.wrong,
  cities: count,
  isChosen: z.boolean(),
});
export type ClassFunction = z.infer<typeof classFunctionSchema>;

export type ActQuestion = z.infer<typeof questionSchema>;

/** What keeps an act from its next step, and needs somebody in the room to fix it. */
const blockerSchema = z.enum([
  "too-few-awake",
  "primary-asleep",
  /** The partition is due to heal, but fewer than two sides are known to have written. */
  "needs-writes",
]);
export type Blocker = z.infer<typeof blockerSchema>;

/** An act's result, measured from its trace. An optional part is absent if it did not happen. */
export const actResultSchema = z.extend(resultSchema, {
  writes: z.extend(writesSchema, {
    saved: count,
    failed: count,
    savedByStudents: count,
    conflicts: count,
    /** Why writes were lost, in one sentence. */
    cause: z.nullable(text),
  }),
  outage: z.optional(z.extend(outagePartSchema, { downMs: z.number() })),
  /** The failover that the act's planned fault caused, if it could be timed. */
  failover: z.optional(z.extend(failoverSchema, { tookMs: z.number() })),
  requests: requestsSchema,
  foreground: measured(foregroundSchema),
  waits: waitsSchema,
  readings: measured(readingsSchema),
  /** The last few values that the act's script set, oldest first. */
  values: z.optional(z.array(writtenValueSchema)),
  /**
   * The key's final value under the class's merge function (`own`), LWW and CRDT. `takenOut` lists the items that one
   * side removed. It is null if they were not recorded, since any text here may be masked as a student's.
   */
  merged: z.optional(
    z.object({ own: z.json(), lww: z.json(), crdt: z.json(), takenOut: z.nullable(z.array(z.string())) }),
  ),
  /** The outcome of an `edit` task. */
  sentence: z.optional(mergedSentenceSchema),
  verdict: verdictSchema,
  notes: notesSchema,
});
export type ActResult = z.infer<typeof actResultSchema>;

/** The parts that a trace gives without a lesson. */
export type MeasuredResult = Omit<ActResult, "verdict" | "notes">;

/** The concept that an act teaches: its name and a one-sentence definition. */
export const takeawaySchema = z.strictObject({
  term: z.string().check(z.minLength(1), z.maxLength(100)),
  text: text.check(z.minLength(1)),
});
export type Takeaway = z.infer<typeof takeawaySchema>;

/** A definition on a terms or remedy slide, which shows the first `heading` and `diagram` among its terms. */
export const slideTermSchema = z.extend(takeawaySchema, {
  heading: z.optional(takeawaySchema.shape.term),
  diagram: z.optional(z.enum(diagramNames)),
});
export type SlideTerm = z.infer<typeof slideTermSchema>;

export const actSnapshotSchema = z.object({
  id: z.string(),
  title: text,
  minutes: z.number(),
  /** A label such as "PostgreSQL, asynchronous". */
  system: text,
  /** Which result view the act shows in its last step, `explain`. */
  shows: z.enum(["failover", "merge", "systems", "load"]),
  /** The picture that the act names, if any. */
  picture: z.optional(z.enum(pictureNames)),
  /** What the students were asked to do. */
  does: z.optional(actTaskSchema.shape.do),
  /** What the result reports, most important first. Without it, a page chooses. */
  figures: z.optional(z.array(z.enum(figureNames))),
  /** The earlier act whose figures are shown beside this one's. */
  compareWith: z.optional(z.string()),
  /** A later act asks what a CRDT does, so a student's receipt must not show it. */
  withholdsCrdt: z.optional(z.literal(true)),
  /** The lesson's own sentence about the result. */
  headline: z.optional(text),
  /** The metric that students predict, or null if there is no question. */
  asks: z.nullable(z.enum(measureNames)),
  /** Null until the act has been played. */
  result: z.nullable(actResultSchema),
  /** Prediction counts per answer. Null until the correct answer is revealed. */
  expected: z.nullable(z.array(count)),
  /** The counts before the discussion, if there was one. Sent with `expected`, which is then the second vote. */
  firstVote: z.optional(z.array(count)),
  choice: z.optional(choiceSchema),
  /** Sent with `choice`, oldest first. */
  attempts: z.optional(z.array(attemptSchema)),
  optional: z.optional(z.literal(true)),
  /** The question and its correct answer, sent with `expected`. */
  solution: z.optional(z.object({ ask: text, answer: text })),
  /** Why each wrong answer is wrong, sent with `expected`. Empty strings are skipped. */
  whyNot: z.optional(z.array(text)),
  /** Sent only once the act has reached its result, since it often gives away the answer. */
  takeaway: z.optional(takeawaySchema),
});
export type ActSnapshot = z.infer<typeof actSnapshotSchema>;

/** The lesson state that every page may see. */
export const lessonSnapshotSchema = z.object({
  name: text,
  /** The lesson's language, if it differs from that of the interface. */
  lang: z.optional(z.string()),
  minutes: z.number(),
  acts: z.array(actSnapshotSchema),
  opening: z.optional(text),
  /** Both are sent only after the last act. */
  conclusion: z.optional(text),
  tables: z.optional(z.array(conclusionTableSchema)),
  stops: z.optional(z.array(listedStopSchema)),
  stop: z.optional(shownStopSchema),
  slide: z.optional(slideSchema),
  /** The act whose picture the slide `recap` shows. Absent if no act left one. */
  recap: z.optional(z.object({ act: text, page: count, pages: count })),
  /** The act under way; null in the lobby, at a stop and after the last act. */
  act: z.nullable(
    z.object({
      index: count,
      id: z.string(),
      step: actStepSchema,
      /** Identifies this run of the act. */
      round: z.optional(count),
      /** The teacher is showing an earlier result again. Any pod in the snapshot belongs to another act. */
      isReview: z.optional(z.literal(true)),
      /** Within the step `explain`: the takeaway has replaced the result. */
      showsTakeaway: z.optional(z.literal(true)),
      /** When the step began, ms on the pod's clock. */
      sinceMs: z.number(),
      task: actTaskSchema,
      question: z.nullable(questionSchema),
      premises: z.optional(z.array(text)),
      view: z.optional(z.enum(["map", "board"])),
      poll: z.optional(pollSchema),
      /** The option that this run uses, once the choice has closed. */
      option: z.optional(count),
      /** Each is sent only with its slides. */
      terms: z.optional(z.array(slideTermSchema)),
      check: z.optional(checkSchema),
      /** The number of votes in the open poll, or else of predictions. What they are stays hidden. */
      answered: count,
      /** Those of the open poll's voters who are no longer connected. */
      answeredAway: z.optional(count),
      /** The number of present students whose function passes. Only in merge exercises. */
      solved: z.optional(count),
      /** The cluster is still starting up, so faults are held back. */
      isForming: z.boolean(),
      /** When the act advances automatically, on the pod's clock. Null if it is waiting for someone. */
      goesOnMs: z.optional(z.nullable(z.number())),
      /** Describes what the next fault or repair is waiting for, if anything. */
      waitingFor: z.nullable(text),
      blockedBy: z.optional(blockerSchema),
      /** In a large class: how long each student waits between writes. */
      turnMs: z.optional(z.number()),
      voting: z.optional(votingSchema),
      byHand: z.optional(handStepSchema),
      /** When the lab stops waiting for that step, on the server's wall clock. Absent if it has no deadline. */
      byHandUntilMs: z.optional(z.number()),
      /** Sites whose phones went offline on request and are back online, but which the lab still keeps cut off. */
      heldOffline: z.optional(z.array(siteIdSchema)),
      /**
       * Present if the act asks students to go offline: the longest time until it asks them to reconnect. Phones need
       * it in advance, since an offline phone cannot be told.
       */
      offlineForMs: z.optional(z.number()),
    }),
  ),
  isOver: z.boolean(),
  /** Opens the class's report at `/report/CODE#…`; absent before an act has been played. */
  reportToken: z.optional(z.string()),
});
export type LessonSnapshot = z.infer<typeof lessonSnapshotSchema>;

/** One side of a partition, named by its location rather than its state. */
export const sideSnapshotSchema = z.object({
  name: z.string(),
  /** Sites and client-only cities on this side. */
  cities: z.array(siteIdSchema),
  /** The primaries on this side. There can be several if every site accepts writes. */
  leaders: z.array(siteIdSchema),
  /** Whether clients here can write, either on this side or through a primary on another. */
  canWrite: z.boolean(),
  /** Why no site on this side can acknowledge a write, with counts where they apply. */
  why: z.nullable(text),
  /** No site here refuses writes, but none has acknowledged one since the last fault. */
  isUnconfirmed: z.optional(z.literal(true)),
  /** Writes acknowledged on this side since the partition. */
  saved: count,
});
export type SideSnapshot = z.infer<typeof sideSnapshotSchema>;
