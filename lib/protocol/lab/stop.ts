/** A stop is a place in a lesson for the teacher's own slides or for a question. No cluster runs during it. */

import * as z from "zod/mini";
import { askedFields, checkSolutionFields, pollSchema } from "./poll";

const count = z.int().check(z.gte(0));
const text = z.string().check(z.maxLength(300));

/** `after` is the id of the act that it follows. Without one, it comes before the first act. */
export const listedStopSchema = z.object({ id: z.string(), title: text, after: z.optional(z.string()) });
export type ListedStop = z.infer<typeof listedStopSchema>;

/** A question about opinions has no `right` answer. */
const solutionFields = { ...checkSolutionFields, right: z.optional(checkSolutionFields.right) };

/** The stop on the class's screens. */
export const shownStopSchema = z.object({
  id: z.string(),
  title: text,
  question: z.optional(
    z.object({
      ...askedFields,
      /** Only on the slide `answer`. */
      solution: z.optional(z.object(solutionFields)),
    }),
  ),
  /** Present while the question is open. */
  poll: z.optional(pollSchema),
  /** How many have answered the open question, and how many of those are no longer connected. */
  turnout: z.optional(z.object({ answered: count, away: count })),
});
export type ShownStop = z.infer<typeof shownStopSchema>;

/** A stop's question in the class report. */
export const reportedQuestionSchema = z.object({
  id: z.string(),
  title: text,
  ...askedFields,
  ...solutionFields,
});
export type ReportedQuestion = z.infer<typeof reportedQuestionSchema>;
