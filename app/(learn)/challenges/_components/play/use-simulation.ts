import { useCallback, useEffect, useState } from "react";
import { createWorkerClient } from "@/app/_shared/worker/client";
import type { Attempt } from "@/lib/teaching/challenge/attempt";
import type { Simulation } from "./attempt-worker";

export type Simulate = (attempt: Attempt, onDone: (simulation: Simulation) => void) => void;

const createWorker = () => new Worker(new URL("./attempt-worker.ts", import.meta.url), { type: "module" });

/** Simulates attempts in one Worker, which starts on first use and lasts as long as the component. */
export function useSimulator(): { readonly simulate: Simulate; readonly error: string | null } {
  const [worker] = useState(() => createWorkerClient<Attempt, Simulation>(createWorker));
  const [error, setError] = useState<string | null>(null);
  useEffect(() => worker.close, [worker]);
  const simulate = useCallback<Simulate>(
    (attempt, onDone) =>
      void worker
        .request(attempt)
        .then((result) => (result.ok ? onDone(result.value) : setError(result.error))),
    [worker],
  );
  return { simulate, error };
}

/**
 * Simulates a memoised attempt. Until that finishes, `current` is null and `latest` is the previous result, so that the
 * board does not go blank.
 */
export function useSimulation(simulate: Simulate, attempt: Attempt | null) {
  const [latest, setLatest] = useState<Simulation | null>(null);
  useEffect(() => {
    // The Worker answers in order. Its copy of the attempt is replaced so that identities can be compared.
    if (attempt !== null) simulate(attempt, (simulation) => setLatest({ ...simulation, attempt }));
  }, [simulate, attempt]);
  return { latest, current: latest?.attempt === attempt ? latest : null };
}
