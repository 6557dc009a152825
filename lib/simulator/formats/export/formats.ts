import { absent } from "../../../analysis/checks/model";
import { operationsOf } from "../../../analysis/history/operations";
import { unreachable } from "../../../kernel/assert";
import { csvTable } from "../../../kernel/csv";
import type { Json } from "../../../kernel/json";
import { prefixLength } from "../../../kernel/lists";
import type { ReportOp } from "../../../protocol/report";
import type { TraceEvent, TraceHeader } from "../../../protocol/trace";
import type { FormatName } from "./names";

/** The complete trace of one pod. */
export type Recording = { readonly header: TraceHeader; readonly events: readonly TraceEvent[] };

/** The native trace format: the header, then one event per line. */
export function jsonLinesOf({ header, events }: Recording): string {
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** The serialiser for each export format. */
export const exporters: Readonly<Record<FormatName, (recording: Recording) => string>> = {
  trace: jsonLinesOf,
  csv: operationsCsv,
  shiviz: shivizOf,
  jepsen: jepsenOf,
  perfetto: perfettoOf,
};

/** Jepsen's names for the lab's operations; others keep their own. */
const jepsenNames: Readonly<Record<string, string>> = {
  get: "read",
  put: "write",
  delete: "write",
  increment: "add",
};

type Line = { readonly atMs: number; readonly isEnd: boolean; readonly fields: string };

/**
 * `jepsen.independent` recognises keyed values only as map entries, which EDN lacks. A plain `[k v]` is read as a
 * vector, so no key is found and every history passes. With this tag Clojure's reader builds a map entry, and a
 * reader that does not know the tag fails.
 */
const mapEntryTag = "#clojure.lang.MapEntry";

const howToRead = `; In Clojure, for Jepsen's checkers: (jepsen.history/history (read-string (str "[" (slurp "FILE") "]")))
; With clojure.edn instead: {:readers {'clojure.lang.MapEntry (fn [[k v]] (clojure.lang.MapEntry. k v))}}
`;

/**
 * Exports a Jepsen history, one EDN map per line. Unlike a lab session, a Jepsen process has at most one pending
 * operation and retires after an unknown outcome, so each operation is assigned to an idle process.
 */
export function jepsenOf({ events }: Recording): string {
  const processes = createProcesses();
  const ops = operationsOf(events);
  const empty = emptyValues(ops);
  const lines = [...ops]
    .sort((a, b) => a.callMs - b.callMs)
    .flatMap((op) => linesOf(op, processes(op), empty(op.key)));
  const faults = events.flatMap((event) => (event.kind === "fault" ? [faultLine(event)] : []));
  const history = [...lines, ...faults]
    .sort((a, b) => a.atMs - b.atMs || Number(a.isEnd) - Number(b.isEnd))
    .map(({ atMs, fields }, index) => `{:index ${index}, :time ${Math.round(atMs * 1e6)}, ${fields}}\n`)
    .join("");
  return howToRead + history;
}

/** What a read of an absent key returns in the export: 0 for a counter, no elements for a set. */
function emptyValues(ops: readonly ReportOp[]): (key: string) => Json {
  const uses = new Map<string, Set<string>>();
  for (const { key, f } of ops) uses.set(key, (uses.get(key) ?? new Set()).add(f));
  const isOnly = (key: string, ...functions: readonly string[]) =>
    [...(uses.get(key) ?? [])].every((f) => f === "get" || functions.includes(f));
  return (key) =>
    isOnly(key) ? absent : isOnly(key, "increment") ? 0 : isOnly(key, "add", "remove") ? [] : absent;
}

/** Gives each operation a process that is free when it is called. */
function createProcesses(): (op: ReportOp) => number {
  const freeAt: number[] = [];
  return ({ callMs, retMs, status }) => {
    const free = freeAt.findIndex((atMs) => atMs < callMs);
    const process = free === -1 ? freeAt.length : free;
    freeAt[process] = status === "unknown" || retMs === null ? Number.POSITIVE_INFINITY : retMs;
    return process;
  };
}

function linesOf(op: ReportOp, process: number, empty: Json): readonly Line[] {
  const f = jepsenNames[op.f] ?? op.f;
  const line = (type: string, value: string, more = "") =>
    `:process ${process}, :type :${type}, :f :${f}, :value ${mapEntryTag}[${ednOf(op.key)} ${value}]${more}`;
  const call = {
    atMs: op.callMs,
    isEnd: false,
    fields: line("invoke", op.f === "get" ? "nil" : argument(op)),
  };
  if (op.retMs === null) return [call];
  const value = op.f !== "get" ? argument(op) : op.status === "ok" ? ednOf(op.value ?? empty) : "nil";
  const error = op.error === null ? "" : `, :error ${ednOf(op.error)}`;
  const type = op.status === "unknown" ? "info" : op.status;
  return [call, { atMs: op.retMs, isEnd: true, fields: line(type, value, error) }];
}

function argument({ f, arg }: ReportOp): string {
  if (f !== "cas") return f === "put" || f === "delete" ? register(arg) : ednOf(arg);
  const { from = null, to = null } = arg as { readonly from?: Json; readonly to?: Json };
  return `[${register(from)} ${register(to)}]`;
}

const register = (value: Json) => ednOf(value ?? absent);

function faultLine({ atMs, verb, fields }: Extract<TraceEvent, { kind: "fault" }>): Line {
  return {
    atMs,
    isEnd: false,
    fields: `:process :nemesis, :type :info, :f :${verb}, :value ${ednOf(fields)}`,
  };
}

function ednOf(value: Json): string {
  if (value === null) return "nil";
  if (Array.isArray(value)) return `[${value.map(ednOf).join(" ")}]`;
  if (typeof value !== "object") return JSON.stringify(value);
  return `{${Object.entries(value)
    .map(([name, member]) => `${ednOf(name)} ${ednOf(member)}`)
    .join(", ")}}`;
}

const columns = [
  "id",
  "session",
  "site",
  "f",
  "key",
  "arg",
  "status",
  "value",
  "error",
  "callMs",
  "retMs",
  "servedBy",
  "epoch",
  "version",
];

/** A row for each operation, as its client saw it. */
export function operationsCsv({ events }: Recording): string {
  const rows = operationsOf(events).map((op) => [
    op.id,
    op.session,
    op.site,
    op.f,
    op.key,
    text(op.arg),
    op.status,
    text(op.value),
    op.error,
    op.callMs,
    op.retMs,
    op.servedBy,
    op.epoch,
    op.version,
  ]);
  return csvTable([columns, ...rows]);
}

function text(value: Json): string | number | null {
  return value === null || typeof value === "string" || typeof value === "number"
    ? value
    : JSON.stringify(value);
}

/** Thread ids, which Perfetto shows as tracks under each site. */
const threads = { role: 1, events: 2 } as const;
const instantEventKinds: ReadonlySet<string> = new Set([
  "fault",
  "detect",
  "discard",
  "drop",
  "view",
  "note",
]);

/**
 * A trace for Perfetto, in the Trace Event Format: a process for each node, with its roles, its clients'
 * operations, and marks for what went wrong. Times are in microseconds.
 */
export function perfettoOf({ events }: Recording): string {
  const nodes = [...new Set(events.map(({ site }) => site))];
  const endMs = events.reduce((latest, { atMs }) => Math.max(latest, atMs), 0);
  const pidOf = (node: string) => nodes.indexOf(node as TraceEvent["site"]) + 1;
  const traceEvents = [
    ...nodes.flatMap((node) => metadataEvents(node, pidOf(node))),
    ...rolesOf(events, endMs).map((slice) => ({ ...slice, pid: pidOf(slice.site) })),
    ...operationsOf(events).flatMap((op) => {
      const node = op.site === "route" ? "edge" : op.site;
      // Include the outcome in the name so that it is visible and searchable.
      const common = {
        name: `${op.f} ${op.key} ${op.status}`,
        cat: "operation",
        id: op.id,
        pid: pidOf(node),
        tid: threads.events,
      };
      const begin = { ...common, ph: "b", ts: micro(op.callMs), args: { session: op.session, arg: op.arg } };
      const args = { value: op.value, error: op.error, servedBy: op.servedBy, epoch: op.epoch };
      return [begin, { ...common, ph: "e", ts: micro(op.retMs ?? Math.max(endMs, op.callMs)), args }];
    }),
    ...events.flatMap((event) =>
      instantEventKinds.has(event.kind)
        ? {
            name: eventLabel(event),
            cat: event.kind,
            ph: "i",
            s: event.kind === "fault" ? "g" : "t",
            ts: micro(event.atMs),
            pid: pidOf(event.site),
            tid: threads.events,
          }
        : [],
    ),
  ];
  return JSON.stringify({ displayTimeUnit: "ms", traceEvents });
}

function metadataEvents(node: string, pid: number) {
  const meta = { ph: "M", ts: 0, pid };
  return [
    { ...meta, name: "process_name", tid: 0, args: { name: node } },
    { ...meta, name: "thread_name", tid: threads.role, args: { name: "role" } },
    { ...meta, name: "thread_name", tid: threads.events, args: { name: "events" } },
  ];
}

/** Each role lasts until the site's next one. */
function rolesOf(events: readonly TraceEvent[], endMs: number) {
  const roles = events.flatMap((event) => (event.kind === "role" ? event : []));
  return roles.map(({ site, atMs, role, epoch }, i) => {
    const next = roles.slice(i + 1).find((later) => later.site === site);
    const dur = Math.max(0, micro(next?.atMs ?? endMs) - micro(atMs));
    const name = `${role}, epoch ${epoch}`;
    return { name, cat: "role", ph: "X", ts: micro(atMs), dur, tid: threads.role, site };
  });
}

const micro = (ms: number) => Math.round(ms * 1000);

/** The regular expression with which ShiViz parses each two-line event. */
const pattern = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)";

/**
 * Exports a log that ShiViz opens without configuration: line 1 is the event pattern and line 2 the (empty) execution
 * delimiter. ShiViz rejects vector clocks that refer to missing events, as when a tab closes before uploading its
 * last ones, so events are renumbered consecutively.
 */
export function shivizOf({ events }: Recording): string {
  const numbers = new Map<string, number[]>();
  for (const { site, e } of events) {
    const own = numbers.get(site);
    if (own === undefined) numbers.set(site, [e]);
    else own.push(e);
  }
  for (const own of numbers.values()) own.sort((a, b) => a - b);
  const rankOf = (site: string, e: number) => countAtMost(numbers.get(site) ?? [], e);
  const log = events.map((event) => `${event.site} ${clockOf(event, rankOf)}\n${eventLabel(event)}\n`);
  return `${pattern}\n\n${log.join("")}`;
}

function clockOf({ site, e, vc }: TraceEvent, rankOf: (site: string, e: number) => number): string {
  const seen = Object.entries({ ...vc, [site]: e }).map(
    ([each, count]) => [each, rankOf(each, count)] as const,
  );
  return JSON.stringify(Object.fromEntries(seen.filter(([, count]) => count > 0)));
}

/** Counts the values <= `max` in a sorted array, by binary search. */
function countAtMost(numbers: readonly number[], max: number): number {
  return prefixLength(numbers, (number) => number <= max);
}

/** A one-line label for an event. */
function eventLabel(event: TraceEvent): string {
  return describeEvent(event).replace(/\s+/g, " ").trim();
}

function describeEvent(event: TraceEvent): string {
  switch (event.kind) {
    case "invoke":
      return `${event.f} ${event.key} (${event.id})`;
    case "ok":
      return `ok ${event.id}`;
    case "fail":
    case "unknown":
      return `${event.kind} ${event.id} ${event.error}`;
    case "send":
    case "duplicate":
      return `${event.kind} ${event.msg} to ${event.to}`;
    case "recv":
      return `recv ${event.msg} from ${event.from}`;
    case "drop":
      return `drop ${event.msg} from ${event.from} to ${event.to}`;
    case "append":
    case "apply":
    case "discard":
      return `${event.kind} ${event.op} (${event.key})`;
    case "load":
      return `load: ${event.accepted} accepted, ${event.rejected} rejected`;
    case "persist":
      return `persist ${event.records} records`;
    case "role":
      return `${event.role} in epoch ${event.epoch}`;
    case "view":
      return `view ${event.number}: ${event.primary ?? "nobody"} leads`;
    case "detect":
      return `${event.target} is ${event.state}`;
    case "fault":
      return `${event.verb} ${JSON.stringify(event.fields)}`;
    case "note":
      return event.text;
    default:
      return unreachable(event);
  }
}
