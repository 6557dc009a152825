import { useEffect, useReducer } from "react";
import type { RunningSeat } from "@/lib/tab/view-model";

/** How long the lab will still wait for what it has asked this student to do. Null if it has set no deadline. */
export function useSecondsLeft(view: RunningSeat | null): number | null {
  const untilMs = view?.snapshot?.lesson?.act?.byHandUntilMs;
  const isAsked = view?.part === "site" && view.prompt != null && view.server === "connected";
  const leftMs = isAsked && untilMs !== undefined ? untilMs - (Date.now() + view.clock.offsetMs) : 0;
  const [, render] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (leftMs <= 0) return;
    const timer = setTimeout(render, (leftMs % 1000) + 1);
    return () => clearTimeout(timer);
  });
  return leftMs > 0 ? Math.ceil(leftMs / 1000) : null;
}
