import { isRead } from "../../history/outcomes";
import type { Report, ReportOp } from "../../protocol/report";
import { siblingValuesOf } from "../../protocol/siblings";
import type { Script } from "../../solo/scripts";
import type { Requirement } from "./schema";

type Timing = Pick<Script, "timeline" | "durationMs">;

/** Lower is better. Values are rounded up to the precision shown, so a miss never looks equal to its target. */
type Measure = {
  readonly of: (report: Report, timing: Timing) => number;
  readonly format: (value: number) => string;
};

const never = Number.POSITIVE_INFINITY;
const reads = (ops: readonly ReportOp[]) => ops.filter(({ f }) => isRead(f));
const writes = (ops: readonly ReportOp[]) => ops.filter(({ f }) => !isRead(f));
const succeededAtMs = ({ status, retMs }: ReportOp) => (status === "ok" ? (retMs ?? never) : never);
const formatLatency = (ms: number) => (ms === never ? "Over 5% fail" : `${ms} ms`);
const formatPct = (pct: number) => `${pct}%`;

export const measures: Readonly<Record<Requirement["measure"], Measure>> = {
  lostWrites: { of: ({ metrics }) => metrics.lostWrites, format: String },
  missingItems: { of: missingItems, format: String },
  staleReads: { of: ({ metrics }) => metrics.staleReads, format: String },
  recoveryMs: {
    of: ({ ops }, timing) => worstClient(writes(ops), (own) => recoveryMs(own, timing)),
    format: (ms) => (ms === never ? "Until repaired" : `${ms / 1000} s`),
  },
  writeP95Ms: { of: ({ ops }) => worstClient(writes(ops), p95Ms), format: formatLatency },
  readP95Ms: { of: ({ ops }) => worstClient(reads(ops), p95Ms), format: formatLatency },
  failedWritesPct: { of: ({ ops }) => failedPct(writes(ops)), format: formatPct },
  failedReadsPct: { of: ({ ops }) => failedPct(reads(ops)), format: formatPct },
};

export function targetOf({ measure, atMost }: Requirement): string {
  return `${atMost === 0 ? "" : "at most "}${measures[measure].format(atMost)}`;
}

/**
 * Acknowledged additions that no site shows in the end, even in a sibling. `lostWrites` leaves out those that a merge
 * rule discards on purpose or hides in a losing revision.
 */
function missingItems({ ops, final }: Report): number {
  const isShown = ({ key, arg }: ReportOp) =>
    Object.values(final)
      .flatMap(({ keys }) => siblingValuesOf(keys[key]) ?? [keys[key] ?? null])
      .some((items) => Array.isArray(items) && items.includes(arg));
  return ops.filter((op) => op.f === "add" && op.status === "ok" && !isShown(op)).length;
}

function worstClient(ops: readonly ReportOp[], measure: (own: readonly ReportOp[]) => number): number {
  const sessions = [...new Set(ops.map(({ session }) => session))];
  return Math.max(...sessions.map((session) => measure(ops.filter((op) => op.session === session))));
}

/** Unlike in the report, a failed request counts as infinitely slow. Otherwise, rejecting requests would look fast. */
function p95Ms(ops: readonly ReportOp[]): number {
  const sorted = ops.map((op) => succeededAtMs(op) - op.callMs).sort((a, b) => a - b);
  return Math.ceil(sorted[Math.ceil(0.95 * sorted.length) - 1] ?? never);
}

function failedPct(ops: readonly ReportOp[]): number {
  return Math.ceil((1000 * ops.filter(({ status }) => status !== "ok").length) / ops.length) / 10;
}

/** A healthy cluster answers well within this time. Slower writes count as part of an outage. */
const stalledMs = 1000;

/**
 * The time from the fault until a client's writes succeed for good. Downtime would end at the first success, even if
 * every other write kept failing. The last writes are left out, because the repair could rescue them.
 */
function recoveryMs(ops: readonly ReportOp[], { timeline, durationMs }: Timing): number {
  const faultMs = timeline?.[0]?.atMs ?? 0;
  const sent = ops.filter(({ callMs }) => callMs >= faultMs && callMs < durationMs - stalledMs);
  const recovered = sent[sent.findLastIndex((op) => succeededAtMs(op) - op.callMs > stalledMs) + 1];
  return recovered === undefined ? never : Math.ceil((succeededAtMs(recovered) - faultMs) / 100) * 100;
}
