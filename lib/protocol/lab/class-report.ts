import * as z from "zod/mini";
import { labCodeSchema, siteIdSchema } from "../ids";
import { experimentSchema } from "./experiment";
import { actSnapshotSchema, classFunctionSchema } from "./lesson";
import { askedFields, checkSolutionFields } from "./poll";
import { reportedQuestionSchema } from "./stop";
import { actTaskSchema } from "./task";

const count = z.int().check(z.gte(0));
const text = z.string().check(z.maxLength(300));

/** Acknowledged writes, and how many of them were lost. */
const writes = { saved: count, lost: count };
/** A city's writes in one act. `own` excludes background traffic. */
const actWritesSchema = z.object({ act: z.string(), ...writes, own: z.optional(z.object(writes)) });

const reportedActSchema = z.extend(actSnapshotSchema, {
  /** Its place in the lesson, from 1, counting skipped acts. */
  number: z.optional(count),
  /** Its number on the projector, such as "4a". */
  shownNumber: z.optional(z.string()),
  /** The students' task. */
  does: actTaskSchema.shape.do,
  question: z.nullable(z.object(askedFields)),
  /** The check question, once it has been asked and is closed. */
  check: z.optional(z.object({ ...askedFields, ...checkSolutionFields })),
});

/** `GET /api/labs/CODE/lesson-report`: the class's predictions and results, for all participants. */
export const classReportSchema = z.object({
  code: labCodeSchema,
  title: text,
  lesson: text,
  lang: z.optional(z.string()),
  beganAt: z.string(),
  /** When the lab and this report are deleted. */
  expiresAt: z.string(),
  students: count,
  bots: count,
  /** The acts played, in lesson order. */
  acts: z.array(reportedActSchema),
  /** `acts` has the last run of a choice. These came before it, and their ids are `ACT/1`, `ACT/2` and so on. */
  earlierAttempts: z.optional(z.array(reportedActSchema)),
  /** The experiments for which the lesson was set aside, oldest first. `afterAct` is null at the conclusion. */
  whatIf: z.optional(z.array(z.object({ afterAct: z.nullable(z.string()), experiment: experimentSchema }))),
  /** The questions that were asked at stops and are closed, in lesson order. */
  questions: z.optional(z.array(reportedQuestionSchema)),
  /** Merge exercises, with the number of students who attempted (`tried`) and solved each. `ask` is the prompt. */
  written: z.optional(
    z.array(
      z.object({
        act: text,
        ask: text,
        tried: count,
        solved: count,
        /** Most common first. `isChosen` marks the one that the cluster ran, and `awaitsApproval` a masked one. */
        functions: z.array(z.extend(classFunctionSchema, { awaitsApproval: z.optional(z.literal(true)) })),
      }),
    ),
  ),
  cities: z.array(
    z.object({
      site: siteIdSchema,
      city: z.string(),
      lat: z.number(),
      lon: z.number(),
      isBot: z.boolean(),
      /** How many students shared the city. Absent if it had only one seat. */
      students: z.optional(count),
      /** The city's writes in each act played, then in each earlier attempt. */
      deeds: z.array(actWritesSchema),
    }),
  ),
});
export type ClassReport = z.infer<typeof classReportSchema>;
