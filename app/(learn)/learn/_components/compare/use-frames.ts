import { useEffect, useState } from "react";
import { useMotion } from "@/app/_shared/ui/use-size";
import { createWorkerClient } from "@/app/_shared/worker/client";
import type { Result } from "@/lib/kernel/result";
import type { SituationId } from "@/lib/teaching/compare/situations";
import type { FramePair } from "./compare-worker";

const worker = createWorkerClient<SituationId, void, FramePair>(
  () => new Worker(new URL("./compare-worker.ts", import.meta.url), { type: "module" }),
);

/** Both halves' frames, as they are simulated. With reduced motion, they come all at once. */
export function useFrames(id: SituationId) {
  const [pairs, setPairs] = useState<readonly FramePair[]>([]);
  const [end, setEnd] = useState<Result<void, string> | null>(null);
  useEffect(() => {
    void worker.request(id, (next) => setPairs((old) => [...old, next])).then(setEnd);
    return worker.cancel;
  }, [id]);
  return { pairs: useMotion() || end ? pairs : [], error: end?.ok === false ? end.error : null };
}
