import { type ReactNode, useEffect, useState } from "react";
import { createWorkerClient } from "@/app/_shared/worker/client";
import type { Result } from "@/lib/kernel/result";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import type { ActPlay, PlaysRequest, PlaysResponse } from "./lecture-worker";

const worker = createWorkerClient<PlaysRequest, PlaysResponse>(
  () => new Worker(new URL("./lecture-worker.ts", import.meta.url), { type: "module" }),
);

/** Simulates `plays`, which must be memoised. Until there is a response, `fallback` says why not. */
export function usePlays(
  lesson: Lesson,
  plays: readonly ActPlay[],
): { readonly played?: PlaysResponse; readonly fallback?: ReactNode } {
  const [latest, setLatest] = useState<{
    plays: readonly ActPlay[];
    result: Result<PlaysResponse, string>;
  }>();
  useEffect(() => {
    let isCurrent = true;
    void worker.request({ lesson, plays }).then((result) => isCurrent && setLatest({ plays, result }));
    return () => {
      isCurrent = false;
    };
  }, [lesson, plays]);
  if (latest?.plays !== plays) return { fallback: <p role="status">Simulating…</p> };
  const { result } = latest;
  return result.ok ? { played: result.value } : { fallback: <p role="alert">{result.error}</p> };
}
