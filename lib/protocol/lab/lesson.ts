import * as z from "zod/mini";
import { siteIdSchema } from "../ids";
import { limits } from "../limits";
import { concurrentWritesSchema } from "./concurrent-writes";
import { measureNames } from "./measures";

/** The steps of every act, in order. */
export const actSteps = ["predict", "break", "see", "explain"] as const;
export const actStepSchema = z.enum(actSteps);
export type ActStep = z.infer<typeof actStepSchema>;

const count = z.int().check(z.gte(0));
const text = z.string().check(z.maxLength(300));

/**
 * What a seat is asked to do: `by` its own city, or by `route` as an application's customer. `merge`: to write the
 * function of an exercise.
 */
export const actTaskSchema = z.object({
  do: z.enum(["vote", "write", "book", "cart", "merge", "none"]),
  exercise: z.optional(z.string().check(z.maxLength(64))),
  ask: text,
  key: z.string(),
  by: z.enum(["site", "route"]),
});
export type ActTask = z.infer<typeof actTaskSchema>;

/** So many accidents judge a function. */
export const accidents = 200;

/** A function that a city has tried: how many accidents go wrong with it, and the digest of what it made of all. */
export const triedSchema = z.object({
  code: z.string().check(z.minLength(1), z.maxLength(limits.codeChars)),
  wrong: count.check(z.lte(accidents)),
  made: count,
});
export type Tried = z.infer<typeof triedSchema>;

/** A function of a class, and how many cities have it; `isChosen`: it is the one that the class runs. */
export const classFunctionSchema = z.object({
  ...{ code: triedSchema.shape.code, wrong: triedSchema.shape.wrong },
  ...{ cities: count, isChosen: z.boolean() },
});
export type ClassFunction = z.infer<typeof classFunctionSchema>;

const questionSchema = z.object({
  ask: text,
  answers: z.array(text).check(z.minLength(2), z.maxLength(4)),
  /** What is going to break: "In a moment it dies." Null where nothing is. */
  soon: z.nullable(text),
});
export type ActQuestion = z.infer<typeof questionSchema>;

/** `own`: those that the city's student wrote, and not the world's clients. Absent in older results. */
const lossSchema = z.object({ site: siteIdSchema, count, own: z.optional(count) });

const failoverSchema = z.object({
  from: siteIdSchema,
  to: siteIdSchema,
  /** From the primary's failure until its successor had taken over. */
  tookMs: z.number(),
  /** True if the failure was detected by missing heartbeats; false if the primary announced that it was leaving. */
  timedOut: z.boolean(),
});
export type TimedFailover = z.infer<typeof failoverSchema>;

/** A step that waits for students. `done` lists those of `sites` for which it has happened. */
const handStepSchema = z.object({
  do: z.enum(["crash", "restart", "isolate", "heal"]),
  sites: z.array(siteIdSchema),
  done: z.array(siteIdSchema),
});
export type HandStep = z.infer<typeof handStepSchema>;

export function pendingIn({ sites, done }: HandStep): HandStep["sites"] {
  return sites.filter((site) => !done.includes(site));
}

/** What one act came to: measured from its trace, provisional until the act's last step. */
export const actResultSchema = z.object({
  /** What the class chose in place of the act's own system; `preset` is null for settings of its own. */
  system: z.optional(z.object({ preset: z.nullable(text), words: text })),
  /** How long no city could take a write, and where that time went; null where it never happened. */
  downMs: z.number().check(z.gte(0)),
  /** The longest time in which the people of one city asked for writes and had none saved, and which city that was. */
  worstMs: z.optional(z.number().check(z.gte(0))),
  worstCity: z.optional(z.nullable(siteIdSchema)),
  phases: z.nullable(z.object({ noticedMs: z.number(), decidedMs: z.number(), savedMs: z.number() })),
  /** The outage that `downMs` measures had not ended. */
  isStillDown: z.optional(z.literal(true)),
  /** The act's first failover after a crash or isolation of the primary. */
  failover: z.optional(failoverSchema),
  /** Sites whose record has not arrived. While there are any, the figures are provisional. */
  missing: z.optional(z.array(siteIdSchema)),
  /** How often somebody else came to lead, and how long a customer waited after the break until a write was saved. */
  leaderChanges: z.optional(count),
  customersWaitMs: z.optional(z.nullable(z.number())),
  saved: count,
  lostWrites: count,
  /** Saved writes whose fate is unknown: their city left before it had sent all of its trace. */
  unknownWrites: z.optional(count),
  /** Whose acknowledged writes are gone, by the city that made them, most first. */
  lostBy: z.array(lossSchema),
  /** One sentence: why they are gone. */
  cause: z.nullable(text),
  /** Stale reads, and all that were answered, since the break. What a write took is measured since then, too. */
  staleReads: count,
  reads: z.optional(count),
  conflicts: count,
  writeP50Ms: z.nullable(z.number()),
  /** Writes that ended without being saved. */
  refused: z.optional(count),
  /** Writes asked between the first break and what the act did next, and how many were saved within a second. */
  atOnce: z.optional(z.object({ asked: count, saved: count })),
  /** How many cities took writes, and what one took there and in the others. */
  writers: z.optional(count),
  nearMs: z.optional(z.nullable(z.number())),
  farMs: z.optional(z.nullable(z.number())),
  /** The parts of the last cut, and which of them still saved writes shortly before its end. */
  sides: z.optional(z.array(z.object({ name: text, sites: z.array(siteIdSchema), canSave: z.boolean() }))),
  /** Cities that were crashed or frozen. */
  gone: z.optional(z.array(siteIdSchema)),
  /** The clock that ran ahead, and a saved write that lost to an older one of that city because of it. */
  fastClock: z.optional(
    z.object({
      site: siteIdSchema,
      aheadMs: z.number(),
      beat: z.nullable(z.object({ site: siteIdSchema, atMs: z.number(), byMs: z.number() })),
      /** With hybrid logical clocks: a write whose city had already seen a stamp ahead of its own clock. */
      learned: z.optional(z.object({ site: siteIdSchema, atMs: z.number(), seenMs: z.number() })),
    }),
  ),
  concurrent: z.optional(concurrentWritesSchema),
  /** The same votes under each rule, where the act counted votes in a cut network. */
  merges: z.nullable(
    z.object({
      cast: count,
      lww: count,
      crdt: count,
      siblings: z.array(count),
      bySide: z.array(z.object({ name: text, cast: count, kept: count })),
    }),
  ),
  /**
   * Where a function of the class has merged: what the task's key shows under it, what two other rules make of it, and
   * what of all that one half had taken out.
   */
  merged: z.optional(
    z.object({
      ...{ own: z.json(), lww: z.json(), crdt: z.json() },
      takenOut: z.optional(z.array(z.string())),
    }),
  ),
  /** Which answer was true; null until it is known. */
  truth: z.nullable(count),
  /** No answer is called true, because the teacher went on before the act had shown one. */
  isTooShort: z.optional(z.literal(true)),
});
export type ActResult = z.infer<typeof actResultSchema>;

/** How long it took until somebody led again; the first saved write comes later. */
export function ledAfterMs({ noticedMs, decidedMs }: NonNullable<ActResult["phases"]>): number {
  return noticedMs + decidedMs;
}

/** The concept that an act teaches: its name and a one-sentence definition. */
export const takeawaySchema = z.strictObject({
  term: z.string().check(z.minLength(1), z.maxLength(100)),
  text: text.check(z.minLength(1)),
});
export type Takeaway = z.infer<typeof takeawaySchema>;

export const actPictureSchema = z.object({
  id: z.string(),
  title: text,
  minutes: z.number(),
  /** The act's system in plain words: "PostgreSQL, copy later". */
  system: text,
  /** Which of the results its last step shows. */
  shows: z.enum(["failover", "merge", "systems"]),
  /** What the students were asked to do. */
  does: z.optional(actTaskSchema.shape.do),
  /** The earlier act whose failover time is shown beside this one's. */
  compareWith: z.optional(z.string()),
  /** What its question is about, as it is measured; null where it asks none. */
  asks: z.nullable(z.enum(measureNames)),
  /** Null until the act has been played. */
  result: z.nullable(actResultSchema),
  /** How many chose each answer; told only once the act has shown what is true, and null before. */
  expected: z.nullable(z.array(count)),
  /** Why each answer that was not true is wrong, told with `expected`; an empty one says nothing. */
  whyNot: z.optional(z.array(text)),
  /** Sent only once the act has reached its result, since it often gives away the answer. */
  takeaway: z.optional(takeawaySchema),
});
export type ActPicture = z.infer<typeof actPictureSchema>;

/** A class on its way through a lesson, as every page may see it. */
export const lessonPictureSchema = z.object({
  name: text,
  /** The language of its words, where it is not that of the pages. */
  lang: z.optional(z.string()),
  minutes: z.number(),
  acts: z.array(actPictureSchema),
  /** The act under way; null in the lobby and after the last act. */
  act: z.nullable(
    z.object({
      index: count,
      id: z.string(),
      step: actStepSchema,
      /** Within the step `explain`: the takeaway has replaced the result. */
      showsTakeaway: z.optional(z.literal(true)),
      /** When the step began, ms on the pod's clock. */
      sinceMs: z.number(),
      task: actTaskSchema,
      question: z.nullable(questionSchema),
      /** How many have answered the question, never what. */
      answered: count,
      /** How many cities here have a function with which nothing goes wrong. Absent where none is to be written. */
      solved: z.optional(count),
      /** The act's cities are still getting to know each other; nothing breaks before. */
      isForming: z.boolean(),
      /** When the act goes on by itself, ms on the pod's clock; null where it waits for somebody. */
      goesOnMs: z.optional(z.nullable(z.number())),
      /** What the act waits for before it breaks or heals, in words; null when nothing. */
      waitingFor: z.nullable(text),
      byHand: z.optional(handStepSchema),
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
export type LessonPicture = z.infer<typeof lessonPictureSchema>;

/** What only the teacher's page is told. */
export const teacherPictureSchema = z.object({
  /** The line to say now. */
  say: text,
  /** What Next does now: "Cut off the leader". */
  next: text,
  /** The Next button should send `takeaway` instead of `next`. */
  isTakeawayNext: z.optional(z.literal(true)),
  /** How many chose each answer so far. */
  counts: z.array(count),
  /** Who is here and has not yet done what the act asks, bots left out; everybody before anything is asked. */
  quiet: z.array(siteIdSchema),
  /** What the class has written, where the act is about that, the most common first. */
  functions: z.optional(z.array(classFunctionSchema)),
  /** How many cities the act is meant for, where it has begun with fewer and nothing is broken yet. */
  meantFor: z.optional(count),
  /** Nobody can write because these sites are unreachable; restarting without them takes `botsNeeded` more bots. */
  stalled: z.optional(z.object({ missing: z.array(siteIdSchema), botsNeeded: count })),
  /** The lesson's clock stands still: nothing breaks or heals by itself. */
  isStopped: z.boolean(),
});
export type TeacherPicture = z.infer<typeof teacherPictureSchema>;

/** One student's city on the class's map, whatever the cluster of the act makes of it. */
export const cityPictureSchema = z.object({
  site: siteIdSchema,
  city: z.string(),
  lat: z.number(),
  lon: z.number(),
  /** `site` replicates in the present pod, `customer` uses it, `waiting` is in the lobby or has left. */
  part: z.enum(["site", "customer", "waiting"]),
  /** The city that serves a customer; null for every other. */
  servedBy: z.nullable(siteIdSchema),
  isHere: z.boolean(),
  isBot: z.boolean(),
  /** When it joined, ms since the lab began: the newest is shown large. */
  joinedMs: z.number(),
});
export type CityPicture = z.infer<typeof cityPictureSchema>;

/** One part of a cut network. Sides are named by where they lie, and never by what they can do. */
export const sidePictureSchema = z.object({
  name: z.string(),
  /** Sites and customers on this side. */
  cities: z.array(siteIdSchema),
  /** Who leads here; several where everybody may write. */
  leaders: z.array(siteIdSchema),
  /** Whether the people here can save a write: in one of their cities, or as customers of a leader across the cut. */
  canWrite: z.boolean(),
  /** Why none of its cities can save a write, as a number where it is one: "2 of the 5 that decide". */
  why: z.nullable(text),
  /** Writes saved on this side since the cut. */
  saved: count,
});
export type SidePicture = z.infer<typeof sidePictureSchema>;
