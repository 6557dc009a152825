import { serve } from "@/app/_shared/worker/serve";
import type { SpaceTimeQuery } from "@/lib/analysis/diagrams/space-time/space-time";
import { must, unreachable } from "@/lib/kernel/assert";
import type { Result } from "@/lib/kernel/result";
import { exporters } from "@/lib/simulator/formats/export/formats";
import type { FormatName } from "@/lib/simulator/formats/export/names";
import type { RecordedRun, Replay } from "@/lib/simulator/playback/recorded-run";
import { type OpenedFile, openFile } from "@/lib/simulator/playback/replay";
import { readFileText } from "../ui/file-text";

/** A class of forty produces about 50 MB an hour. A tab cannot hold much more than this limit. */
const maxFileBytes = 150_000_000;

/** Other questions wait for at most one batch. */
const framesPerBatch = 20;

/** The part of a parsed file that is sent to the page. The full recording stays in the Worker. */
export type ShownFile =
  | Exclude<OpenedFile, { is: "recording" }>
  | { readonly is: "recording"; readonly replay: Replay; readonly truncatedLine: number | null };
export type ReplayQuery =
  | { readonly of: "file"; readonly file: Blob }
  | { readonly of: "stops" | "checked" | "scenario" }
  | { readonly of: "frames"; readonly from: number }
  | { readonly of: "slice"; readonly slice: SpaceTimeQuery }
  | { readonly of: "save"; readonly format: FormatName };

let run: RecordedRun | null = null;

async function open(file: Blob): Promise<Result<ShownFile, string>> {
  const text = await readFileText(
    file,
    maxFileBytes,
    "This file is larger than 150 MB, the limit for a replay",
  );
  if (!text.ok) return { ok: false, error: `${text.error}.` };
  const read = openFile(text.value);
  if (!read.ok || read.value.is !== "recording") return read as Result<ShownFile, string>;
  run = read.value.run;
  return {
    ok: true,
    value: { is: "recording", replay: run.replay, truncatedLine: read.value.truncatedLine },
  };
}

function runQuery(question: Exclude<ReplayQuery, { of: "file" }>, recorded: RecordedRun): unknown {
  switch (question.of) {
    case "frames":
      return recorded.frames(question.from, question.from + framesPerBatch);
    case "stops":
      return recorded.stops();
    case "checked":
      return recorded.checked();
    case "scenario":
      return recorded.toScenario();
    case "slice":
      return recorded.spaceTime().slice(question.slice);
    case "save":
      return exporters[question.format](recorded.recording);
    default:
      return unreachable(question);
  }
}

serve((question: ReplayQuery) =>
  question.of === "file"
    ? open(question.file).catch(() => ({ ok: false, error: "This file cannot be read." }))
    : runQuery(question, must(run, "an open recording")),
);
