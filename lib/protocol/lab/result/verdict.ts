/** What the lesson makes of an act's run. */

import * as z from "zod/mini";
import { siteIdSchema } from "../../ids";
import { operatorVerbs } from "../hand-step";
import { inconclusiveSchema } from "../inconclusive";
import { mechanismSchema } from "../mechanism";
import { judgedSchema } from "../poll";
import { count, text } from "./parts";

export const verdictSchema = z.object({
  /** Index of the correct answer. Null if none is marked. */
  truth: z.nullable(count),
  /** Null unless the act is a choice. */
  requirements: z.nullable(judgedSchema),
  /** Why no answer is marked. */
  inconclusive: z.nullable(inconclusiveSchema),
});
export type ActVerdict = z.infer<typeof verdictSchema>;

/** The run's picture, and how it departed from the act's plan. */
export const notesSchema = z.object({
  /** Null if the run lacks what the picture is meant to show. */
  mechanism: z.nullable(mechanismSchema),
  /** What the class ran in place of the act's system. `words` is its label; `preset` is null for custom settings. */
  system: z.nullable(z.object({ preset: z.nullable(text), words: text })),
  /** A system with quorums ran on fewer sites than the act was written for. */
  shortfall: z.nullable(z.object({ sites: count, planned: count })),
  /** The first planned fault that the teacher did not wait for, such as "the primary crashes". */
  skippedFault: z.nullable(text),
  /** The first step that the coordinator refused, and why. */
  refusal: z.nullable(text),
  /** The decisions that were meant for a student, but which the lab made. */
  decidedByLab: z.array(z.enum(operatorVerbs)),
  /** The sites whose return last changed this result. */
  returned: z.array(siteIdSchema),
});
export type ActNotes = z.infer<typeof notesSchema>;
