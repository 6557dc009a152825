import { err, type Result } from "@/lib/kernel/result";
import type { Script } from "@/lib/solo/scripts";
import type { RunQueries } from "../player/solo-client";
import { createRequestTracker } from "../ui/worker-requests";
import type { FromReplay, ReplayQuery, ShownFile, ToReplay } from "./replay-worker";

/** An open replay file. The recording stays in a Worker, which `run` queries. */
export type OpenFile = {
  readonly shown: ShownFile;
  readonly run: RunQueries & {
    /** Converts the recording to a scenario that can be rerun on other systems. */
    readonly toScenario: () => Promise<Script>;
  };
  readonly close: () => void;
};

/** Parses the file in a Worker. Errors are user-facing messages. */
export async function openReplay(file: Blob): Promise<Result<OpenFile, string>> {
  const worker = new Worker(new URL("./replay-worker.ts", import.meta.url), { type: "module" });
  const requests = createRequestTracker();
  worker.onmessage = ({ data }: MessageEvent<FromReplay>) => {
    if ("failed" in data) requests.rejectAll(new Error(data.failed));
    else requests.resolve(data.id, data.value);
  };
  worker.onerror = () => requests.rejectAll(new Error("the worker stopped"));
  function request<Answer>(question: ReplayQuery): Promise<Answer> {
    return requests.send((id) => worker.postMessage({ id, question } satisfies ToReplay));
  }
  const opened = await request<Result<ShownFile, string>>({ of: "file", file }).catch(() =>
    err("The browser could not process this file. It may be too large."),
  );
  if (!opened.ok) {
    worker.terminate();
    return opened;
  }
  const run: OpenFile["run"] = {
    stops: () => request({ of: "stops" }),
    checked: () => request({ of: "checked" }),
    toScenario: () => request({ of: "scenario" }),
    slice: (slice) => request({ of: "slice", slice }),
    save: (format) => request({ of: "save", format }),
  };
  return { ok: true, value: { shown: opened.value, run, close: () => worker.terminate() } };
}
