import * as z from "zod/mini";
import { canonicalJson } from "../../kernel/json";
import { err, ok, type Result } from "../../kernel/result";
import { restoreRun } from "../../protocol/restore/scenario";
import { historiesIn, readRecording, traceIn } from "../formats/histories/read-histories";
import { type CheckLine, layOutWitness, type WitnessLayout } from "../formats/histories/subject";
import { readDocument, truncatedLineOf } from "../formats/parse/document";
import { findBundledScenario } from "../scenario/bundled/all";
import { createRecordedRun, type RecordedRun } from "./recorded-run";
import { readScript, type Script } from "./scripts";
import { soloReport } from "./solo";

/** The parsed contents of a file, by detected type. */
export type OpenedFile =
  | { readonly is: "recording"; readonly run: RecordedRun; readonly truncatedLine: TruncatedLine }
  | { readonly is: "scenario"; readonly scenario: Script }
  /** A client history without sites, which supports only consistency checks. */
  | {
      readonly is: "history";
      readonly lines: readonly HistoryVerdict[];
      readonly truncatedLine: TruncatedLine;
    };
/** The number of a truncated last line that was ignored. */
type TruncatedLine = number | null;
/** A verdict, with a counterexample if it is a violation. */
export type HistoryVerdict = CheckLine & {
  readonly history: string | null;
  readonly proof: WitnessLayout | null;
  /** The dependency cycle, with the reason for each edge. */
  readonly cycle: readonly { readonly label: string; readonly why: string }[];
};

const maxHistories = 50;
const savedRunSchema = z.object({
  scenario: z.string(),
  seed: z.int(),
  config: z.unknown(),
  ops: z.unknown(),
  roles: z.unknown(),
});

/** Parses a trace, scenario, report or Jepsen history. Errors are user-facing messages. */
export function openFile(text: string): Result<OpenedFile, string> {
  const document = readDocument(text);
  if (!document.ok) return refuse(text, document.error);
  const trace = traceIn(document.value);
  if (trace !== null) return openTrace(trace, truncatedLineOf(document.value));
  if (document.value.is === "value") {
    const { value } = document.value;
    if (typeof value === "object" && value !== null && "sites" in value && "durationMs" in value) {
      const script = readScript(restoreRun(value));
      if (script.ok) return ok({ is: "scenario", scenario: script.value });
      return err(`This scenario is not valid. ${script.error.path}: ${script.error.expected}.`);
    }
    const run = findBundledRun(value);
    if (run !== null) return ok({ is: "scenario", scenario: run });
  }
  const histories = historiesIn(document.value);
  if (!histories.ok) return refuse(text, histories.error);
  const { subjects, truncatedLine } = histories.value;
  const lines = subjects.slice(0, maxHistories).flatMap(({ history, ops, checkers }) =>
    checkers.map((runCheck) => {
      const line = runCheck();
      const labelOf = (id: string) => ops.find((op) => op.id === id)?.label ?? id;
      const cycle = (line.witness?.cycle ?? []).map(({ from, why }) => ({ label: labelOf(from), why }));
      const proof = line.witness === null || cycle.length > 0 ? null : layOutWitness(ops, line.witness.ops);
      return { ...line, history, proof, cycle };
    }),
  );
  return ok({ is: "history", lines, truncatedLine });
}

const wanted = "Choose a trace, a report, a scenario or a Jepsen history.";
/** In order. Null is a file of the right kind, whose author needs the parser's own message. */
const fileKinds: readonly (readonly [RegExp, string | null])[] = [
  [/^\s*</, "a web page, which opens by itself in a browser"],
  [/"faultline-progress"/, "a progress file, which opens in Challenges"],
  [/^(?:acts| {2}"acts"):/m, "a lesson, which opens in Lessons"],
  [/^ *(?:[[{(]|sites:|durationMs:)|:invoke/m, null],
  [/^[^\n,;\t]*(?:\t|[,;]\S)/, "a table"],
];

function refuse(text: string, problem: string): Result<never, string> {
  const [, kind = "ordinary text"] = fileKinds.find(([pattern]) => pattern.test(text)) ?? [];
  return err(
    kind === null
      ? `This file cannot be read: ${problem.slice(0, 300)}. ${wanted}`
      : `This looks like ${kind}. ${wanted}`,
  );
}

/**
 * The bundled scenario behind a report, if rerunning it gives the same history. The digest would not do, because it
 * also covers the wording of messages.
 */
function findBundledRun(report: unknown): Script | null {
  const saved = savedRunSchema.safeParse(report).data;
  if (saved === undefined) return null;
  const found = findBundledScenario(saved.scenario)?.scenario;
  if (found === undefined) return null;
  const scenario = { ...found, seed: saved.seed } as Script;
  const historyOf = ({ config, ops, roles }: typeof saved) => canonicalJson({ config, ops, roles });
  return historyOf(soloReport(scenario)) === historyOf(saved) ? scenario : null;
}

function openTrace(lines: readonly unknown[], truncatedLine: TruncatedLine): Result<OpenedFile, string> {
  const recording = readRecording(lines);
  if (!recording.ok) return err(`This trace cannot be read. ${recording.error}.`);
  return ok({ is: "recording", run: createRecordedRun(recording.value), truncatedLine });
}
