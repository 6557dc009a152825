import type { ErrorCode } from "../../protocol/error-code";
import type { TraceBody, TraceEvent } from "../../protocol/trace";

/** Errors caused by the request itself. The cluster responded, so it counts as available. */
const applicationErrors: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  "CAS_MISMATCH",
  "WRONG_TYPE",
  "KEY_TOO_LONG",
  "VALUE_TOO_LARGE",
  "TOO_MANY_KEYS",
  "BAD_OPERATION",
  "UNSUPPORTED",
]);

/** True for a success or an application error. */
export function isServed(status: "ok" | "fail" | "unknown", error: ErrorCode | null): boolean {
  return status === "ok" || (status === "fail" && error !== null && applicationErrors.has(error));
}

/** One kind of trace event, with its stamp. */
export type EventOf<Kind extends TraceBody["kind"]> = TraceEvent & Extract<TraceBody, { kind: Kind }>;
export type Completion = EventOf<"ok"> | EventOf<"fail" | "unknown">;
/**
 * A write reaching a site, from a client (`append`) or by replication (`apply`). `over` and `shows` are the versions
 * of its key visible there before and after; `shadow` is its version vector.
 */
export type Arrival = EventOf<"append" | "apply">;

/** True for the end of an operation, as the client's own node saw it. */
export function isCompletion(event: TraceEvent): event is Completion {
  return event.kind === "ok" || event.kind === "fail" || event.kind === "unknown";
}

/** True when a write enters a site's data. */
export function isArrival(event: TraceEvent): event is Arrival {
  return event.kind === "append" || event.kind === "apply";
}

/** True for an event that changes a site's data, or whether that data counts. */
export function changesData(event: TraceBody): boolean {
  return ["append", "apply", "discard", "role"].includes(event.kind) || "holds" in event;
}

/** True for operations that change nothing. */
export function isRead(f: string): boolean {
  return f === "get";
}

/** About three quarters of a trace. They only time replies, and show how far a site has reported. */
export const lowLevelKinds: ReadonlySet<TraceEvent["kind"]> = new Set([
  "send",
  "recv",
  "drop",
  "duplicate",
  "persist",
]);
