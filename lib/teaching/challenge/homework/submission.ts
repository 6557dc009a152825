import * as z from "zod/mini";
import { maxFileDepth, nestsDeeper } from "../../../kernel/json";
import { err, ok, type Result } from "../../../kernel/result";
import { challengeProgressSchema, designProgressSchema, exerciseProgressSchema } from "./progress";

export const submissionFormat = "faultline-progress";
export const submissionVersion = 1;
export const maxNameChars = 80;
/** Of the JSON text. Enough for every version of every exercise at full length, in any script. */
export const maxSubmissionBytes = 512 * 1024;
export const newerVersionMessage = "This progress was saved by a newer version of Faultline.";

const ids = z.array(z.string().check(z.maxLength(64))).check(z.maxLength(200));
const headerSchema = z.object({ format: z.literal(submissionFormat), version: z.int().check(z.positive()) });

/** Unknown ids and fields are ignored, so adding a challenge needs no new version. */
const submissionSchema = z.extend(headerSchema, {
  name: z.string().check(z.maxLength(maxNameChars)),
  /** By the student's clock. It also tells apart two unnamed students with the same answers. */
  createdAt: z.iso.datetime(),
  challenges: z.record(z.string(), challengeProgressSchema),
  designs: z.record(z.string(), designProgressSchema),
  exercises: z.record(z.string(), exerciseProgressSchema),
  /** The ids of the homework set that the student was working on. */
  set: z.optional(ids),
  /** The finished acts of the self-paced lectures. A review ignores them. */
  acts: z.optional(ids),
});

/** A student's progress, as it travels in a link or a file. */
export type Submission = z.infer<typeof submissionSchema>;
export type Progress = Pick<Submission, "name" | "challenges" | "designs" | "exercises" | "acts">;

export function submissionOf(progress: Progress, set: readonly string[], createdAt: string): Submission {
  return {
    format: submissionFormat,
    version: submissionVersion,
    createdAt,
    ...(set.length > 0 && { set: [...set] }),
    ...progress,
  };
}

/** Control characters and direction overrides, which would garble the text around a name. */
const unprintable = /[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu;

/** Errors are user-facing messages. */
export function readSubmission(data: unknown): Result<Submission, string> {
  const header = headerSchema.safeParse(data);
  if (!header.success) return err("This is not a Faultline progress file.");
  if (header.data.version > submissionVersion) return err(newerVersionMessage);
  if (nestsDeeper(data, maxFileDepth)) return err(`This progress is nested over ${maxFileDepth} deep.`);
  const parsed = submissionSchema.safeParse(data);
  if (!parsed.success) return err("This progress is damaged and cannot be read.");
  return ok({ ...parsed.data, name: parsed.data.name.replace(unprintable, " ").trim() });
}
