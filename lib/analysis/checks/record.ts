import { mergeVectors } from "../../cluster/clock/vector";
import { isArrival, isCompletion, isRead } from "../../cluster/trace/outcomes";
import type { Json } from "../../kernel/json";
import { groupBy } from "../../kernel/lists";
import type { ReportOp } from "../../protocol/report";
import { siblingValuesOf } from "../../protocol/siblings";
import type { TraceEvent } from "../../protocol/trace";
import type { Contradiction } from "./finding";

/**
 * An operation normalised for the checkers. Writes have unique ids and each read names the write it saw, which makes
 * most checks cheap.
 */
export type CheckOp = {
  readonly id: string;
  readonly session: string;
  readonly key: string;
  /** The operation's name, such as `get` or `cas` (Jepsen's `:f`). */
  readonly f: string;
  readonly arg: Json;
  readonly value: Json;
  readonly isRead: boolean;
  /** A write's own id; of a read, the id of the write it saw, null for the initial state. */
  readonly version: string | null;
  /** The closed interval in which it took effect, if it did. `ret` is infinite while the outcome is unknown. */
  readonly call: number;
  readonly ret: number;
};

/** Operations in invocation order. */
export type History = {
  readonly ops: readonly CheckOp[];
  /** Ids of writes that certainly did not happen. */
  readonly failed: ReadonlySet<string>;
};

/**
 * Builds a history without failed operations and reads of unknown outcome. A write of unknown outcome may take effect
 * at any later time, or never. An acknowledged delete of an absent key counts as a read.
 *
 * Each interval is widened by its clock error, `errMs`, so that every recorded precedence is real.
 */
export function historyOf(reported: readonly ReportOp[], errMs: (id: string) => number = () => 0): History {
  const failed = new Set<string>();
  const deleted = new Map<string, number>();
  for (const op of reported) {
    if (op.status === "fail" && !isRead(op.f)) failed.add(op.id);
    else if (op.f === "delete") deleted.set(op.key, Math.min(deleted.get(op.key) ?? op.callMs, op.callMs));
  }
  const ops = reported
    .filter((op) => op.status === "ok" || (op.status === "unknown" && !isRead(op.f)))
    .map((op) => checkOp(op, errMs(op.id)))
    .filter((op) => !isAmbiguousRead(op, deleted));
  return { ops: ops.sort((a, b) => a.call - b.call), failed };
}

/**
 * Compensates for late or missing traces, such as a closed tab's. Adds writes that only other sites reported, with an
 * unknown outcome, and drops reads of writes that no site has reported.
 */
export function withUnreportedWrites(
  ops: readonly ReportOp[],
  events: readonly TraceEvent[],
): readonly ReportOp[] {
  const known = new Set(ops.map(({ id }) => id));
  const lastReportedMs = new Map<string, number>();
  for (const { site, atMs, errMs } of events) lastReportedMs.set(site, atMs - errMs);
  const unreported: ReportOp[] = [];
  for (const event of events) {
    if (!isArrival(event) || known.has(event.op)) continue;
    const { op: id, f, key, arg } = event;
    known.add(id);
    // It was issued after its site's last reported event, or else predates the trace.
    const sinceMs = lastReportedMs.get(cityIn(id)) ?? 0;
    const callMs = sinceMs <= event.atMs ? sinceMs : 0;
    unreported.push({
      id,
      session: id,
      site: "route",
      f,
      key,
      arg: arg as ReportOp["arg"],
      value: null,
      version: null,
      status: "unknown",
      callMs,
      retMs: null,
      error: null,
      servedBy: null,
      epoch: 0,
    });
  }
  const isAhead = ({ f, version }: ReportOp) =>
    isRead(f) && version !== null && !known.has(version) && lastReportedMs.has(cityIn(version));
  return [...unreported, ...ops.filter((op) => !isAhead(op))];
}

/** A student's session is named after the city: `lima.1:7`. */
const cityIn = (op: string) => op.split(".")[0] ?? "";

function checkOp(op: ReportOp, errMs: number): CheckOp {
  const isOk = op.status === "ok";
  const sawOnly = isRead(op.f) || (op.f === "delete" && isOk && op.version !== op.id);
  return {
    id: op.id,
    session: op.session,
    key: op.key,
    f: op.f,
    arg: op.arg,
    value: op.value,
    isRead: sawOnly,
    version: sawOnly ? op.version : op.id,
    call: op.callMs - errMs,
    ret: isOk && op.retMs !== null ? op.retMs + errMs : Number.POSITIVE_INFINITY,
  };
}

/**
 * Tombstones are eventually collected, so a versionless read of a deleted key may have seen either the deletion or
 * the initial state.
 */
function isAmbiguousRead(op: CheckOp, deleted: ReadonlyMap<string, number>): boolean {
  return op.isRead && op.version === null && (deleted.get(op.key) ?? Number.POSITIVE_INFINITY) < op.ret;
}

/** The clock error bound of each operation. */
export function clockErrors(events: readonly TraceEvent[]): (id: string) => number {
  const errors = new Map<string, number>();
  for (const event of events) {
    if (event.errMs > 0 && (event.kind === "invoke" || isCompletion(event))) {
      errors.set(event.id, Math.max(errors.get(event.id) ?? 0, event.errMs));
    }
  }
  return (id) => errors.get(id) ?? 0;
}

/** Formats an operation, e.g. `alice:3 (get x)`. */
export function describeCheckOp(op: CheckOp): string {
  return `${op.id} (${op.f} ${op.key})`;
}

export function versionName(version: string | null): string {
  return version === null ? "the initial state" : `the write ${version}`;
}

/** The operations of each key, in order. */
export const byKey = <Op extends { readonly key: string }>(ops: readonly Op[]) =>
  groupBy(ops, ({ key }) => key);

/** Finds a read that returned a rejected write. */
export function abortedRead({ ops, failed }: History): (Contradiction & { readonly key: string }) | null {
  const read = ops.find((op) => op.isRead && op.version !== null && failed.has(op.version));
  if (read === undefined || read.version === null) return null;
  return {
    ops: [read.version, read.id],
    key: read.key,
    text: `${describeCheckOp(read)} returned ${read.version}, a write that had been rejected.`,
  };
}

/** Finds a read that returned siblings, which no total order of the writes can explain. */
export function siblingsRead({ ops }: History): (Contradiction & { readonly key: string }) | null {
  const read = ops.find((op) => op.isRead && siblingValuesOf(op.value) !== null);
  if (read === undefined) return null;
  const count = siblingValuesOf(read.value)?.length;
  return {
    ops: [read.id],
    key: read.key,
    text: `${describeCheckOp(read)} returned ${count} siblings, which no sequential order of the writes can produce.`,
  };
}

/** Every write adds one to a version vector, so the vectors count more writes than a trace with a gap contains. */
export function lacksWrites(events: readonly TraceEvent[]): boolean {
  // A write that a deposed leader discarded may be appended again, with a new vector.
  const shadows = new Map(
    events
      .filter(isArrival)
      .map(({ op, position, shadow }) => [`${op} ${position.epoch} ${position.lsn}`, shadow]),
  );
  const seen = [...shadows.values()].reduce(mergeVectors, {});
  return Object.values(seen).reduce((sum, count) => sum + count, 0) > shadows.size;
}
