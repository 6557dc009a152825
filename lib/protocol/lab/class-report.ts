import * as z from "zod/mini";
import { labCodeSchema, siteIdSchema } from "../ids";
import { actPictureSchema, actTaskSchema, classFunctionSchema } from "./lesson";

const count = z.int().check(z.gte(0));
const text = z.string().check(z.maxLength(300));

/** Writes that were saved, and how many of those are gone. */
const writes = { saved: count, lost: count };
/** What a city did in one act. `own` leaves out the world's clients who live there; absent in older reports. */
const deedsSchema = z.object({ act: z.string(), ...writes, own: z.optional(z.object(writes)) });

/**
 * What a class expected, and what happened (`GET /api/labs/CODE/lesson-report`): for everybody who was there.
 * It is kept as long as the lab.
 */
export const classReportSchema = z.object({
  code: labCodeSchema,
  title: text,
  lesson: text,
  lang: z.optional(z.string()),
  beganAt: z.string(),
  /** When the lab and this report with it are erased. */
  expiresAt: z.string(),
  students: count,
  bots: count,
  /** The acts that were played, in the lesson's order: what was expected, what was true, who lost what and why. */
  acts: z.array(
    z.extend(actPictureSchema, {
      /** What everybody was asked to do. */
      does: actTaskSchema.shape.do,
      question: z.nullable(z.object({ ask: text, answers: z.array(text) })),
    }),
  ),
  /** What the class has written: in which act, for which question, and how many cities found one that holds. */
  written: z.optional(
    z.array(
      z.object({
        ...{ act: text, ask: text, tried: count, solved: count },
        /** The most common first; `isChosen`: it ran in every city. */
        functions: z.array(classFunctionSchema),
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
      deeds: z.array(deedsSchema),
    }),
  ),
});
export type ClassReport = z.infer<typeof classReportSchema>;
