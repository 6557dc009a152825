import type { Result } from "@/lib/kernel/result";
import type { RecordedFrame } from "@/lib/simulator/playback/recorded-run";
import type { Script } from "@/lib/simulator/playback/scripts";
import type { RunQueries } from "../player/solo-client";
import { createWorkerClient } from "../worker/client";
import type { ReplayQuery, ShownFile } from "./replay-worker";

/** An open replay file. The recording stays in a Worker, which `run` queries. */
export type OpenFile = {
  readonly shown: ShownFile;
  readonly run: RunQueries & {
    /** The next batch of frames, starting at this index. */
    readonly frames: (from: number) => Promise<readonly RecordedFrame[]>;
    /** Converts the recording to a scenario that can be rerun on other systems. */
    readonly toScenario: () => Promise<Script>;
  };
  readonly close: () => void;
};

/** Parses the file in a Worker. Errors are user-facing messages; `onError` receives those of later queries. */
export async function openReplay(
  file: Blob,
  onError: (error: string) => void,
): Promise<Result<OpenFile, string>> {
  const worker = createWorkerClient<ReplayQuery, unknown>(
    () => new Worker(new URL("./replay-worker.ts", import.meta.url), { type: "module" }),
  );
  async function request<Answer>(question: ReplayQuery): Promise<Answer> {
    const result = await worker.request(question);
    if (result.ok) return result.value as Answer;
    // The Save menu shows its own failures.
    if (question.of !== "save") onError(result.error);
    throw new Error(result.error);
  }
  const parsed = await worker.request({ of: "file", file });
  const opened = parsed.ok ? (parsed.value as Result<ShownFile, string>) : parsed;
  if (!opened.ok) {
    worker.close();
    return opened;
  }
  const run: OpenFile["run"] = {
    frames: (from) => request({ of: "frames", from }),
    stops: () => request({ of: "stops" }),
    checked: () => request({ of: "checked" }),
    toScenario: () => request({ of: "scenario" }),
    slice: (slice) => request({ of: "slice", slice }),
    save: (format) => request({ of: "save", format }),
  };
  return { ok: true, value: { shown: opened.value, run, close: worker.close } };
}
