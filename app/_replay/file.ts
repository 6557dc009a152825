import { err, type Result } from "@/lib/kernel/result";
import type { Script } from "@/lib/tools/solo/scripts";
import { createAnswers } from "../_kit/worker";
import type { RunAnswers } from "../_solo/desk";
import type { FromReplay, Question, ShownFile, ToReplay } from "./replay-worker";

/** An open replay file. The recording stays in a Worker, which `run` queries. */
export type OpenFile = {
  readonly shown: ShownFile;
  readonly run: RunAnswers & {
    /** Converts the recording to a scenario that can be rerun on other systems. */
    readonly again: () => Promise<Script>;
  };
  readonly close: () => void;
};

/** Parses the file in a Worker. Errors are user-facing messages. */
export async function openReplay(file: Blob): Promise<Result<OpenFile, string>> {
  const worker = new Worker(new URL("./replay-worker.ts", import.meta.url), { type: "module" });
  const answers = createAnswers();
  worker.onmessage = ({ data }: MessageEvent<FromReplay>) => {
    if ("failed" in data) answers.failed(new Error(data.failed));
    else answers.came(data.id, data.value);
  };
  worker.onerror = () => answers.failed(new Error("the worker stopped"));
  function ask<Answer>(question: Question): Promise<Answer> {
    return answers.ask((id) => worker.postMessage({ id, question } satisfies ToReplay));
  }
  const opened = await ask<Result<ShownFile, string>>({ of: "file", file }).catch(() =>
    err("The browser could not process this file. It may be too large."),
  );
  if (!opened.ok) {
    worker.terminate();
    return opened;
  }
  const run: OpenFile["run"] = {
    stops: () => ask({ of: "stops" }),
    checked: () => ask({ of: "checked" }),
    again: () => ask({ of: "again" }),
    piece: (piece) => ask({ of: "piece", piece }),
    save: (format) => ask({ of: "save", format }),
  };
  return { ok: true, value: { shown: opened.value, run, close: () => worker.terminate() } };
}
