import * as z from "zod/mini";
import { limits } from "../../../protocol/limits";

const flag = z.optional(z.boolean());
const id = z.string().check(z.maxLength(64));
/** Looser than the rules of any challenge or brief, so that breaking those spoils one answer and not a submission. */
const ids = z.readonly(z.array(id).check(z.maxLength(64)));

export const challengeProgressSchema = z.object({
  attempted: flag,
  hinted: flag,
  revealed: flag,
  /** The shortest attack that won. */
  moves: z.optional(ids),
  /** The student answered "The claim is true". */
  holds: flag,
  fix: z.optional(id),
});
export type ChallengeProgress = z.infer<typeof challengeProgressSchema>;

/** The brief validates the sites and settings. */
const designSchema = z.object({ sites: ids, cluster: z.record(id, z.unknown()), layout: z.optional(id) });

export const designProgressSchema = z.object({
  /** The latest edit. */
  draft: z.optional(designSchema),
  /** The latest design that met every requirement. */
  passed: z.optional(designSchema),
  /** `passed` survived the search for a counterexample. Without it, it passed the earlier judge's fixed faults. */
  searched: flag,
});
export type DesignProgress = z.infer<typeof designProgressSchema>;

export const maxCodeVersions = 3;

export const exerciseProgressSchema = z.object({
  /** The code that passed, if known, then the newest drafts. */
  versions: z.array(z.string().check(z.maxLength(limits.codeChars))).check(z.maxLength(maxCodeVersions)),
  /** The student chose the change of configuration in an exercise that no merge function can solve. */
  remedy: flag,
  /** Restores the tick on another device. A review ignores it. */
  solved: flag,
});
export type ExerciseProgress = z.infer<typeof exerciseProgressSchema>;

const isAnswered = ({ moves, holds }: ChallengeProgress) => moves !== undefined || holds === true;

/** Never loses an achievement. Looking at the hint or the solution after answering leaves no mark. */
export function mergeChallengeProgress(old: ChallengeProgress, added: ChallengeProgress): ChallengeProgress {
  const help = isAnswered(old) ? old : added;
  // A shorter attack that was revealed must not pass for the student's own.
  const candidates = isAnswered(old) && added.revealed ? [old.moves] : [old.moves, added.moves];
  return {
    attempted: old.attempted || added.attempted,
    hinted: old.hinted || help.hinted,
    revealed: old.revealed || help.revealed,
    moves: candidates.filter((moves) => moves !== undefined).sort((a, b) => a.length - b.length)[0],
    holds: old.holds || added.holds,
    fix: added.fix ?? old.fix,
  };
}
