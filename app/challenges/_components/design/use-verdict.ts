import { useEffect, useState } from "react";
import type { DesignVerdict } from "@/lib/challenge/design/judge";
import type { DesignRequest } from "./design-worker";

/** `verdict` is null if the Worker failed. */
type Answer = { readonly request: DesignRequest; readonly verdict: DesignVerdict | null };

/** Judges each request in a Worker, cancelling the previous one. Returns the latest answer, which may be to an older request. */
export function useVerdict(request: DesignRequest | null): Answer | null {
  const [answer, setAnswer] = useState<Answer | null>(null);
  useEffect(() => {
    if (request === null) return;
    const worker = new Worker(new URL("./design-worker.ts", import.meta.url), { type: "module" });
    worker.onmessage = ({ data }: MessageEvent<DesignVerdict>) => setAnswer({ request, verdict: data });
    worker.onerror = () => setAnswer({ request, verdict: null });
    worker.postMessage(request);
    return () => worker.terminate();
  }, [request]);
  return answer;
}
