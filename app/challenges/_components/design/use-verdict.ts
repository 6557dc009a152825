import { useEffect, useState } from "react";
import { createWorkerClient } from "@/app/_shared/worker/client";
import type { DesignVerdict } from "@/lib/challenge/design/judge";
import type { DesignRequest } from "./design-worker";

/** `verdict` is null if the Worker failed. */
type Answer = { readonly request: DesignRequest; readonly verdict: DesignVerdict | null };

/** Judges each request in a Worker, cancelling the previous one. Returns the latest answer, which may be to an older request. */
export function useVerdict(request: DesignRequest | null): Answer | null {
  const [answer, setAnswer] = useState<Answer | null>(null);
  useEffect(() => {
    if (request === null) return;
    const worker = createWorkerClient<DesignRequest, DesignVerdict>(
      () => new Worker(new URL("./design-worker.ts", import.meta.url), { type: "module" }),
    );
    void worker
      .request(request)
      .then((result) => setAnswer({ request, verdict: result.ok ? result.value : null }));
    return worker.close;
  }, [request]);
  return answer;
}
