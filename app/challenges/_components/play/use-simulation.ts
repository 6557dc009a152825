import { useCallback, useEffect, useRef, useState } from "react";
import { createRequestTracker } from "@/app/_shared/ui/worker-requests";
import type { Attempt } from "@/lib/challenge/attempt";
import type { Simulation } from "./attempt-worker";

export type Simulate = (attempt: Attempt) => Promise<Simulation>;

/** Simulates attempts in one Worker, which starts on first use and lasts as long as the component. */
export function useSimulator(): { readonly simulate: Simulate; readonly hasFailed: boolean } {
  const worker = useRef<Worker | null>(null);
  const [requests] = useState(createRequestTracker);
  const [hasFailed, setFailed] = useState(false);
  useEffect(
    () => () => {
      worker.current?.terminate();
      worker.current = null;
    },
    [],
  );
  const simulate = useCallback<Simulate>(
    (attempt) => {
      if (worker.current === null) {
        worker.current = new Worker(new URL("./attempt-worker.ts", import.meta.url), { type: "module" });
        worker.current.onmessage = ({ data }) => requests.resolve(data.id, data.simulation);
        worker.current.onerror = () => setFailed(true);
      }
      return requests.send((id) => worker.current?.postMessage({ id, attempt }));
    },
    [requests],
  );
  return { simulate, hasFailed };
}

/**
 * Simulates a memoised attempt. Until that finishes, `current` is null and `latest` is the previous result, so that the
 * map does not go blank.
 */
export function useSimulation(simulate: Simulate, attempt: Attempt | null) {
  const [latest, setLatest] = useState<Simulation | null>(null);
  useEffect(() => {
    // The Worker answers in order. Its copy of the attempt is replaced so that identities can be compared.
    if (attempt !== null) void simulate(attempt).then((simulation) => setLatest({ ...simulation, attempt }));
  }, [simulate, attempt]);
  return { latest, current: latest?.attempt === attempt ? latest : null };
}
