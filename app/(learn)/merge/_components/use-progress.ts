import { useSyncExternalStore } from "react";
import { currentProgressVersion, draftIds, subscribeToProgress } from "@/app/_shared/drafts/storage";
import { deleteDraft } from "@/app/_shared/drafts/store";

export type Progress = ReturnType<typeof useProgress>;

/** The exercises solved in this browser. Each has its own key, so tabs cannot overwrite each other's progress. */
export function useProgress() {
  useSyncExternalStore(subscribeToProgress, currentProgressVersion);
  const solved = draftIds("solved");
  return {
    isSolved: (id: string) => solved.includes(id),
    reset(): void {
      for (const id of solved) deleteDraft("solved", id);
    },
  };
}
