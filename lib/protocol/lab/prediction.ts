/** A question that the teacher puts to the class before an experiment's fault. */

import * as z from "zod/mini";
import { askedFields } from "./poll";

const count = z.int().check(z.gte(0));

export const predictionTopicSchema = z.enum(["loss", "writers"]);
export type PredictionTopic = z.infer<typeof predictionTopicSchema>;

/** A question that has no result yet. It `isOpen` until the fault. Answers name its `poll`. */
export const pendingQuestionSchema = z.object({ poll: z.string(), ...askedFields, isOpen: z.boolean() });
export type PendingQuestion = z.infer<typeof pendingQuestionSchema>;

/** A question with its result. `truth` is null if the run gave no evidence, and `verdict` says which, or why not. */
export const markedQuestionSchema = z.object({
  poll: z.string(),
  ...askedFields,
  counts: z.array(count),
  truth: z.nullable(count),
  verdict: z.string(),
});
export type MarkedQuestion = z.infer<typeof markedQuestionSchema>;
