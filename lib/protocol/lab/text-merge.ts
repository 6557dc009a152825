import * as z from "zod/mini";
import { podIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";

/** Consecutive characters that one city typed. `author` is null for text that was there from the start. */
export const runSchema = z.object({
  text: z.string(),
  author: z.nullable(siteIdSchema),
  /** The lesson offered this text, so masking its author does not hide it. */
  isOffered: z.optional(z.literal(true)),
});
export type TextRun = z.infer<typeof runSchema>;

export function textOfRuns(runs: readonly TextRun[]): string {
  return runs.map(({ text }) => text).join("");
}

const versionSchema = z.object({
  runs: z.array(runSchema).check(
    z.maxLength(limits.textRuns),
    z.refine((runs) => textOfRuns(runs).length <= limits.pageChars, "the text is too long"),
  ),
  /** How many edits this version contains. */
  kept: z.int().check(z.gte(0)),
});

/** The same edits under both merge rules. `winner` is the city whose copy last-write-wins kept. */
export const textMergeSchema = z.object({
  lww: versionSchema,
  crdt: versionSchema,
  winner: z.nullable(siteIdSchema),
});
export type TextMerge = z.infer<typeof textMergeSchema>;

/** The edits that only the CRDT has. */
export const countDropped = (merge?: TextMerge) => (merge ? merge.crdt.kept - merge.lww.kept : 0);

/** The cities that wrote the runs, in order of appearance. */
export function authorsOf(runs: readonly TextRun[]): string[] {
  return [...new Set(runs.flatMap(({ author }) => author ?? []))];
}

/** A site's copy of the shared page. `progress` grows with each edit, and `wall` is the last-write-wins timestamp. */
export const pageReportSchema = z.object({
  pod: z.optional(podIdSchema),
  generation: z.int(),
  progress: z.int().check(z.gte(0)),
  wall: z.number(),
  merge: textMergeSchema.check(
    z.refine(
      ({ lww, crdt }) => ![...lww.runs, ...crdt.runs].some((run) => run.isOffered),
      "the page offers no words",
    ),
  ),
});
export type PageReport = z.infer<typeof pageReportSchema>;
