import { type DraftRef, newDraftRef } from "@/app/_shared/drafts/store";
import { mergeDrafts, type Solution } from "@/app/(learn)/_shared/drafts/merge-work";
import type { Exercise } from "@/lib/teaching/exercise/exercises";

export type MergeDraft = DraftRef & Solution;

export const lastEditedExercise = () => mergeDrafts()[0]?.exercise;

/** Newest first. There are several after editing in two tabs, or after editing code from a link. */
export function versionsOf({ id }: Exercise): readonly MergeDraft[] {
  return mergeDrafts().filter(({ exercise }) => exercise === id);
}

/** The newest draft or the starter code. Code from a link gets its own draft, so it never replaces the student's. */
export function openDraft(exercise: Exercise, sharedCode?: string): MergeDraft {
  const stored = versionsOf(exercise).find(({ code }) => sharedCode === undefined || code === sharedCode);
  return stored ?? { ...newDraftRef(), exercise: exercise.id, code: sharedCode ?? exercise.start };
}
