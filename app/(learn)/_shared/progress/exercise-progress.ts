import { draftIds } from "@/app/_shared/drafts/storage";
import { newDraftRef, saveDraft } from "@/app/_shared/drafts/store";
import { mergeDrafts, saveSolved, solvedCode } from "@/app/(learn)/_shared/drafts/merge-work";
import { maxCodeVersions } from "@/lib/teaching/challenge/homework/progress";
import type { Progress } from "@/lib/teaching/challenge/homework/submission";
import { exercises } from "@/lib/teaching/exercise/exercises";

/** Reads what the merge page has stored. */
export function readExercises(): Progress["exercises"] {
  const drafts = mergeDrafts();
  const solvedIds = draftIds("solved");
  const progress: Progress["exercises"] = {};
  for (const { id, remedy } of exercises) {
    const drafted = drafts.filter(({ exercise }) => exercise === id).map(({ code }) => code);
    const versions = [...new Set([solvedCode(id), ...drafted])]
      .filter((code) => code !== undefined)
      .slice(0, maxCodeVersions);
    const solved = solvedIds.includes(id);
    if (solved || versions.length > 0) progress[id] = { versions, solved, remedy: solved && remedy !== null };
  }
  return progress;
}

/** Adds imported code as further saved versions. */
export function importExercises(imported: Progress["exercises"]): void {
  const drafts = mergeDrafts();
  const solvedIds = draftIds("solved");
  for (const { id } of exercises) {
    const { versions = [], solved = false } = imported[id] ?? {};
    for (const code of versions.toReversed()) {
      const isKnown = drafts.some((draft) => draft.exercise === id && draft.code === code);
      if (!isKnown) saveDraft("merge", newDraftRef(), { exercise: id, code });
    }
    if (solved && !solvedIds.includes(id)) saveSolved(id, versions[0]);
  }
}
