/** What a class votes on. An index is always a position in the lesson file, whatever the display order. */

import * as z from "zod/mini";
import { measureNames } from "./measures";

const count = z.int().check(z.gte(0));
const counts = z.array(count);
const text = z.string().check(z.maxLength(300));

/**
 * Screens that a bare `next` passes over: `opening` in the lobby, `terms` in `predict`, `remedy`, `check` and its
 * `answer` in `explain`, `answer` at a stop, and `results` and `recap` at the end.
 */
export const slideSchema = z.enum(["opening", "terms", "check", "answer", "recap", "remedy", "results"]);
export type Slide = z.infer<typeof slideSchema>;

/** The vote that the class is asked for. `revote` is the prediction again, after a discussion. */
export const pollSchema = z.object({
  /** Changes with the question. A vote that names another id is refused. */
  id: text,
  kind: z.enum(["choice", "prediction", "revote", "check"]),
});
export type Poll = z.infer<typeof pollSchema>;

export type Vote = { readonly act: string; readonly index: number; readonly poll: string };

export const askedFields = {
  ask: text,
  answers: z.array(text).check(z.minLength(2), z.maxLength(4)),
  /** See `displayedAnswers`. */
  order: z.optional(counts),
};

export const questionSchema = z.object({
  ...askedFields,
  /** Announces the upcoming fault. Null if there is none. */
  soon: z.nullable(text),
});

/** `why` and `counts` have one entry for each answer. */
export const checkSolutionFields = { right: count, why: z.array(text), counts };

export const checkSchema = z.object({
  ...askedFields,
  /** Only on the slide `answer`. */
  solution: z.optional(z.object(checkSolutionFields)),
});

/** Null if the run cannot tell. False without a value means that a time limit ran out. */
const passed = z.nullable(z.boolean());

/** One entry for each of the choice's requirements, in their order. */
export const judgedSchema = z.array(
  z.object({
    value: z.nullable(z.number()),
    /** The number of writes behind a share. */
    count: z.optional(count),
    /** Set if a share is of only these requests. */
    requests: z.optional(z.enum(["reads", "writes"])),
    passed,
  }),
);
export type Judged = z.infer<typeof judgedSchema>;

/** A run of one option. `votes` counts the picks of each option that led to it. */
export const attemptSchema = z.object({ option: count, passed, requirements: judgedSchema, votes: counts });
export type Attempt = z.infer<typeof attemptSchema>;

export const choiceSchema = z.object({
  ask: text,
  requirements: z.array(z.object({ text, metric: z.enum(measureNames) })),
  /** Their labels, which are displayed in this order. */
  options: z.array(text),
  /** Why each passes or fails. Sent once the class has stopped choosing. */
  reasons: z.optional(z.array(z.object({ why: z.optional(text), passes: z.optional(z.boolean()) }))),
});
export type ActChoice = z.infer<typeof choiceSchema>;
