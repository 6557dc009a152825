import * as z from "zod/mini";
import { type CheckInput, judgementsOf } from "../../../analysis/checks/checks";
import { inCausalOrder } from "../../../analysis/history/causal-order";
import { settingsAfter } from "../../../analysis/history/cluster/settings";
import { operationsOf } from "../../../analysis/history/operations";
import { resolveCluster } from "../../../cluster/presets/cluster";
import { createTraceExpander } from "../../../cluster/trace/summaries/expand";
import { err, ok, type Result } from "../../../kernel/result";
import { clusterSchema } from "../../../protocol/cluster";
import { type CheckName, checkNames, type ReportOp, reportSchema } from "../../../protocol/report";
import { restoreSettings, restoreTracedSettings } from "../../../protocol/restore/settings";
import { restoreTrace } from "../../../protocol/restore/trace";
import { type TraceEvent, traceHeaderSchema } from "../../../protocol/trace";
import { traceLineSchema } from "../../../protocol/trace-summary";
import type { Recording } from "../export/formats";
import { type Document, readDocument, truncatedLineOf } from "../parse/document";
import type { LocatedValue } from "../parse/edn";
import { jepsenSubject } from "./jepsen";
import { litmusSchema, litmusSubjects, oracleSchema, oracleSubject } from "./register-subject";
import {
  type CheckableHistory,
  type CheckLine,
  foreignSchema,
  foreignSubject,
  historyOpLabel,
  searchBudget,
} from "./subject";

const recordedHeaderSchema = z.extend(traceHeaderSchema, { config: clusterSchema });
/** A recording with a validated cluster configuration. */
export type RecordedPod = Recording & { readonly header: z.infer<typeof recordedHeaderSchema> };

/** A file's histories. `cutLine` is the number of a truncated last line, which is skipped. */
type Histories = { readonly subjects: readonly CheckableHistory[]; readonly truncatedLine: number | null };

/**
 * Detects the format and parses the histories: JSON (a report, a linearizability history, litmus cases or a Jepsen
 * history), JSON Lines (a trace, reports or oracle histories) or EDN (Jepsen). Errors include the location.
 */
export function readHistories(text: string): Result<Histories, string> {
  const document = readDocument(text);
  return document.ok ? historiesIn(document.value) : document;
}

export function historiesIn(document: Document): Result<Histories, string> {
  const subjects = parseSubjects(document);
  if (!subjects.ok) return subjects;
  if (subjects.value.length === 0) return err("$: expected at least one history");
  return ok({ subjects: subjects.value, truncatedLine: truncatedLineOf(document) });
}

function parseSubjects(document: Document): Result<readonly CheckableHistory[], string> {
  if (document.is === "edn") return asList(jepsenSubject(document.values));
  const trace = traceIn(document);
  if (trace !== null) return readTrace(trace);
  if (document.is === "value") return fromObject(document.value, "$");
  const { values, lineNumbers } = document;
  return isJepsen(values[0])
    ? asList(jepsenSubject(withLineNumbers(values, lineNumbers)))
    : fromLines(values);
}

function asList(subject: Result<CheckableHistory, string>): Result<readonly CheckableHistory[], string> {
  return subject.ok ? ok([subject.value]) : subject;
}

/** Detects a Jepsen event encoded as JSON. */
function isJepsen(value: unknown): boolean {
  return has(value, "type") && (has(value, "process") || has(value, "f"));
}

function withLineNumbers(
  values: readonly unknown[],
  lineNumbers: readonly number[],
): readonly LocatedValue[] {
  return values.map((value, i) => ({ value: value as LocatedValue["value"], line: lineNumbers[i] ?? 0 }));
}

/** The records of a trace, given as JSON Lines or one array; null if the document is not a trace. */
export function traceIn(document: Document): readonly unknown[] | null {
  if (document.is === "edn") return null;
  const values = document.is === "lines" ? document.values : [document.value];
  return isTrace(values[0]) ? values : null;
}

/** Detects a trace header by its version string `v`. Oracle histories use `v` for their verdicts. */
function isTrace(value: unknown): boolean {
  return has(value, "v") && typeof value.v === "string";
}

function has<Field extends string>(value: unknown, field: Field): value is Readonly<Record<Field, unknown>> {
  return typeof value === "object" && value !== null && field in value;
}

function fromLines(values: readonly unknown[]): Result<readonly CheckableHistory[], string> {
  const subjects: CheckableHistory[] = [];
  for (const [i, value] of values.entries()) {
    const found = fromObject(value, `$[${i}]`);
    if (!found.ok) return found;
    const name = (subject: CheckableHistory) => subject.history ?? String(i);
    subjects.push(...found.value.map((subject) => ({ ...subject, history: name(subject) })));
  }
  return ok(subjects);
}

function fromObject(value: unknown, path: string): Result<readonly CheckableHistory[], string> {
  if (has(value, "cases")) return read(litmusSchema, value, path, litmusSubjects);
  if (has(value, "n")) return read(oracleSchema, value, path, (each) => [oracleSubject(each)]);
  if (has(value, "model")) return read(foreignSchema, value, path, (each) => [foreignSubject(each)]);
  if (has(value, "scenario"))
    return read(recordedReportSchema, restoreSettings(value), path, (each) => [reportSubject(each)]);
  if (has(value, "sites") && has(value, "durationMs"))
    return err(`${path}: expected a recorded history: this is a scenario, so run it with sim`);
  return err(`${path}: expected a Faultline trace or report, or a Jepsen history`);
}

function read<T>(
  schema: z.ZodMiniType<T>,
  value: unknown,
  path: string,
  subjects: (value: T) => readonly CheckableHistory[],
): Result<readonly CheckableHistory[], string> {
  const parsed = schema.safeParse(value);
  return parsed.success ? ok(subjects(parsed.data)) : err(formatZodError(parsed.error, path));
}

function readTrace(lines: readonly unknown[]): Result<readonly CheckableHistory[], string> {
  const read = readRecording(lines);
  return read.ok ? ok([traceSubject(inCausalOrder(read.value.events), read.value.header.config)]) : read;
}

/** Validates a trace's header and events. Errors include the JSON path. */
export function readRecording([first, ...rest]: readonly unknown[]): Result<RecordedPod, string> {
  const header = recordedHeaderSchema.safeParse(restoreTracedSettings(first));
  if (!header.success) return err(formatZodError(header.error, "$[0]"));
  const events: TraceEvent[] = [];
  const expand = createTraceExpander();
  for (const [i, line] of restoreTrace(rest, header.data, resolveCluster).entries()) {
    const event = traceLineSchema.safeParse(line);
    if (!event.success) return err(formatZodError(event.error, `$[${i + 1}]`));
    events.push(...expand(event.data));
  }
  return ok({ header: header.data, events });
}

function formatZodError({ issues }: z.core.$ZodError, path: string): string {
  const [issue] = issues;
  const place = (issue?.path ?? []).map((part) =>
    typeof part === "number" ? `[${part}]` : `.${String(part)}`,
  );
  return `${path}${place.join("")}: ${issue?.message ?? "expected a supported history format"}`.replace(
    /\s+/g,
    " ",
  );
}

/** The fields of a report that are needed to rerun its checks. */
export const recordedReportSchema = z.extend(
  z.pick(reportSchema, { ops: true, config: true, final: true, roles: true, incidents: true }),
  { scenario: z.string() },
);

type Recorded = z.infer<typeof recordedReportSchema>;

/** Explanations for checks that need data missing from the format. */
const needsTraceText = "A report does not record which writes conflicted. Check the trace instead.";
const needsReportText = "A trace does not include the final state of the sites. Check the report instead.";

/** A report provides client operations and the sites' final state. */
function reportSubject({ ops, config, final, roles, incidents }: Recorded): CheckableHistory {
  const run: CheckInput = {
    events: [],
    sites: Object.entries(final).map(([site, state]) => ({ site, state, versions: {} })),
    config,
    authority: null,
    isProvisional: incidents.some(({ provisional }) => provisional),
  };
  const unsupported = new Map<CheckName, string>([["lost-update", needsTraceText]]);
  if (sharesAnEpoch(roles))
    unsupported.set(
      "split-brain",
      "Several sites were primary at once. A report alone cannot distinguish active-active from split brain.",
    );
  return labSubject(run, ops, unsupported);
}

/** A trace provides client operations and each site's write order. */
function traceSubject(
  events: readonly TraceEvent[],
  initial: z.infer<typeof clusterSchema>,
): CheckableHistory {
  const config = settingsAfter(events, initial);
  const run: CheckInput = { events, sites: [], config, authority: null, isProvisional: true };
  const unsupported = new Map<CheckName, string>([
    ["lost-update", needsReportText],
    ["convergence", needsReportText],
  ]);
  return labSubject(run, operationsOf(events), unsupported);
}

function labSubject(
  run: CheckInput,
  ops: readonly ReportOp[],
  unsupported: ReadonlyMap<CheckName, string>,
): CheckableHistory {
  const lazyCheck = (check: CheckName) => (): CheckLine => {
    const why = unsupported.get(check);
    const common = { model: "key-value", check };
    if (why !== undefined) return { ...common, verdict: "no-evidence", witness: null, text: why, steps: 0 };
    const [judgement] = judgementsOf(run, ops, [check], searchBudget);
    if (judgement === undefined) throw new Error("one check was asked for");
    const { verdict, witness, text } = judgement.result;
    return { ...common, verdict, witness, text, steps: judgement.steps };
  };
  const seen = ops.map(({ id, session, f, key, arg, value, status, callMs, retMs }) => ({
    id,
    session,
    key,
    call: callMs,
    label: historyOpLabel(f, key, arg, value),
    isFailed: status === "fail",
    ret: status === "unknown" ? Number.POSITIVE_INFINITY : (retMs ?? Number.POSITIVE_INFINITY),
  }));
  return { history: null, ops: seen, checkers: checkNames.map(lazyCheck) };
}

/** True when two sites were primary in one epoch. */
function sharesAnEpoch(roles: Recorded["roles"]): boolean {
  const primaryByEpoch = new Map<number, string>();
  return roles.some(({ role, site, epoch }) => {
    if (role !== "primary") return false;
    const first = primaryByEpoch.get(epoch) ?? site;
    primaryByEpoch.set(epoch, first);
    return first !== site;
  });
}
