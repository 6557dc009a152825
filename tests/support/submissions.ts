import { submissionFragment } from "../../app/(learn)/_shared/progress/submission-link";
import {
  type Submission,
  submissionFormat,
  submissionVersion,
} from "../../lib/teaching/challenge/homework/submission";

export const submissionWith = (fields: Partial<Submission>): Submission => ({
  format: submissionFormat,
  version: submissionVersion,
  name: "",
  createdAt: "2026-12-01T10:00:00.000Z",
  challenges: {},
  designs: {},
  exercises: {},
  ...fields,
});

export async function linkWith(fields: Partial<Submission>, origin = "http://lab.example"): Promise<string> {
  return `${origin}/challenges#${await submissionFragment(submissionWith(fields))}`;
}

/** Solves the challenge `async-data-loss`. */
export const dataLossSolution = { moves: ["cut-virginia-london", "crash-virginia"], fix: "sync" };
/** Solves the exercise `trip`. */
export const unionCode = "function merge(a, b) { return [...a, ...b]; }";
