import * as z from "zod/mini";
import { labCodeSchema, podIdSchema } from "../ids";
import { mechanismSchema } from "./mechanism";
import { markedQuestionSchema } from "./prediction";
import { experimentKindSchema } from "./projector";
import { measured } from "./result/parts";
import { resultSchema } from "./result/result";
import { textMergeSchema } from "./text-merge";

const count = z.int().check(z.gte(0));

const figuresSchema = z.object({
  kind: experimentKindSchema,
  /** When its fault began, on its pod's clock. */
  fromMs: z.number(),
  /** False if phones caused it, by closing or going offline. */
  isInjected: z.boolean(),
  /** The faults that no part of the result describes, such as "Mumbai pauses". */
  faults: z.array(z.string()),
  unit: z.enum(["vote", "write"]),
  result: resultSchema,
  /** The votes that last-write-wins dropped since the previous partition, and so outside this result. */
  droppedBefore: count,
  /** Whether any write had been saved when the fault began, so that there was something to lose. */
  hadSavedWrites: measured(z.boolean()),
});

/** What the history knows of an experiment, without its pictures. */
export type ExperimentFigures = z.infer<typeof figuresSchema>;

/** The record of a fault outside an act. */
export const experimentSchema = z.extend(figuresSchema, {
  /** Counts from 1 in each lab. */
  id: count,
  pod: podIdSchema,
  system: z.string(),
  mechanisms: z.array(mechanismSchema),
  /** The whole shared page, if last-write-wins `dropped` some of its edits in this partition. */
  page: z.optional(z.extend(textMergeSchema, { dropped: count })),
  /** The question that the class answered beforehand. It is added as the experiment is read, and not stored with it. */
  prediction: z.optional(markedQuestionSchema),
});
export type Experiment = z.infer<typeof experimentSchema>;

/** A line in the console's list. */
export const listedExperimentSchema = z.extend(
  z.pick(experimentSchema, {
    id: true,
    pod: true,
    system: true,
    kind: true,
    isInjected: true,
    prediction: true,
  }),
  { headline: z.string() },
);
export type ListedExperiment = z.infer<typeof listedExperimentSchema>;

/** The sandbox has no lab to number it. */
export type ExperimentRecord = Omit<Experiment, "id" | "pod" | "system">;

export const experimentsReportSchema = z.object({
  code: labCodeSchema,
  title: z.string(),
  beganAt: z.string(),
  expiresAt: z.string(),
  experiments: z.array(experimentSchema),
});
export type ExperimentsReport = z.infer<typeof experimentsReportSchema>;
