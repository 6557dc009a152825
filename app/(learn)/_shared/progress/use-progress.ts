import { useCallback, useSyncExternalStore } from "react";
import { subscribeToProgress } from "@/app/_shared/drafts/storage";
import type { ChallengeProgress, DesignProgress } from "@/lib/teaching/challenge/homework/progress";
import type { Progress } from "@/lib/teaching/challenge/homework/submission";
import { currentProgress, recordChallenge, recordDesign } from "./store";

const beforeHydration: Progress = { name: "", challenges: {}, designs: {}, exercises: {} };
const notStarted = {};

/** This browser's progress through the course, including changes made in other tabs. */
export function useProgress() {
  const progress = useSyncExternalStore(subscribeToProgress, currentProgress, () => beforeHydration);
  return { progress, isLoaded: progress !== beforeHydration };
}

export function useChallengeProgress(id: string) {
  const all = useProgress();
  const progress: ChallengeProgress = all.progress.challenges[id] ?? notStarted;
  const record = useCallback((added: ChallengeProgress) => recordChallenge(id, added), [id]);
  return { ...all, progress, record };
}

export function useDesignProgress(id: string) {
  const all = useProgress();
  const progress: DesignProgress = all.progress.designs[id] ?? notStarted;
  const record = useCallback((added: DesignProgress) => recordDesign(id, added), [id]);
  return { ...all, progress, record };
}
