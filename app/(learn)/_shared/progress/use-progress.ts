import { useCallback, useSyncExternalStore } from "react";
import type { ChallengeProgress, DesignProgress } from "@/lib/teaching/challenge/homework/progress";
import type { Progress } from "@/lib/teaching/challenge/homework/submission";
import { progressSnapshot, recordChallenge, recordDesign, subscribeToProgress } from "./store";

const noProgress: Progress = { name: "", challenges: {}, designs: {}, exercises: {} };
const beforeHydration = { progress: noProgress, hasSaveFailed: false };
const notStarted = {};

/** This browser's progress through the course, including changes made in other tabs. */
export function useProgress() {
  const snapshot = useSyncExternalStore(subscribeToProgress, progressSnapshot, () => beforeHydration);
  return { ...snapshot, isLoaded: snapshot !== beforeHydration };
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
