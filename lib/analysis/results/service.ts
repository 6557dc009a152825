import { isDisruptive } from "../../cluster/faults/all";
import { isRead, isServed } from "../../cluster/trace/outcomes";
import { isTransientError } from "../../protocol/error-code";
import type { TraceEvent } from "../../protocol/trace";
import type { Fault } from "../history/cluster/faults";
import { faultIn, intendedFault } from "../history/cluster/faults";
import type { CompletedOp } from "../history/operations";
import { createLatencies, quantilesOf } from "../history/outages/latencies";
import { shareOf } from "./share";

/** Client-side availability and latency during an act. */
export type Service = {
  readonly add: (event: TraceEvent) => void;
  readonly ended: (operation: CompletedOp) => void;
  /** The time of the first fault, or -Infinity before it, so that every request counts. */
  readonly sinceMs: () => number;
  /** Reads that began and were served within a period after the first fault. */
  readonly readsBetween: (fromMs: number, toMs: number) => number;
  readonly read: (nowMs: number) => {
    /** Acknowledged writes. */
    readonly saved: number;
    /** Successful reads and median write latency, both since the first fault. */
    readonly reads: number;
    readonly writeP50Ms: number | null;
    readonly refused: number;
    /** Writes since the first fault that a running site could not acknowledge. Null if none was sent. */
    readonly refusedBySites: number | null;
    /** See `measureTable`. */
    readonly servedShare: number | null;
    /** The requests that `servedShare` is a share of. Null if it holds for both. */
    readonly leastServed: "reads" | "writes" | null;
    /** Writes issued between the first fault and the next action, and how many succeeded within a second. */
    readonly atOnce: { readonly asked: number; readonly saved: number };
    /** Median time from the last fault to a client's first served write. */
    readonly customersWaitMs: number | null;
    /** Whether writes still succeeded shortly before the repair. Null if there was no fault. */
    readonly isServing: boolean | null;
  };
};

/** A slow disk makes writes slower, which counts as a fault here; setting a clock right does not. */
function isDegradingFault(fault: Fault): boolean {
  if (fault.do === "disk") return fault.delayMs > 0;
  return isDisruptive(fault.do) && !(fault.do === "clock" && fault.skewMs === 0);
}

/** One fault may consist of several verbs, each of which takes time in a live run. */
const faultSpreadMs = 1_000;
export const fastWriteMs = 1_000;
const finalWindowMs = 5_000;
const maxTimedReads = 20_000;

/**
 * The start of the window in which an acknowledged write proves availability during a fault. It covers the end of the
 * fault and excludes the start, when earlier writes are still completing.
 */
export function finalWindowStartOf(faultMs: number, endMs: number): number {
  return Math.max(endMs - finalWindowMs, faultMs + Math.min(faultSpreadMs, (endMs - faultMs) / 2));
}

/**
 * A request that no running site received was not refused by one. In a partition, a client does reach the site on its
 * side, which may hold the write until the client gives up.
 */
function isRefusedBySite({ end }: CompletedOp, wasPartitioned: boolean): boolean {
  if (wasPartitioned && end.kind !== "ok" && end.error === "TIMEOUT") return true;
  return (
    end.kind !== "ok" && end.servedBy !== null && end.error !== "SITE_DOWN" && isTransientError(end.error)
  );
}

const noRequests = () => ({ reads: { sent: 0, served: 0 }, writes: { sent: 0, served: 0 } });

function leastServedOf(requests: ReturnType<typeof noRequests>) {
  const [reads, writes] = [requests.reads, requests.writes].map(({ served, sent }) => shareOf(served, sent));
  if (reads === writes) return { servedShare: reads ?? null, leastServed: null };
  return (reads ?? Infinity) < (writes ?? Infinity)
    ? ({ servedShare: reads ?? null, leastServed: "reads" } as const)
    : ({ servedShare: writes ?? null, leastServed: "writes" } as const);
}

export function createService(): Service {
  let sinceLastFault = noRequests();
  let refusedBySites: number | null = null;
  let wasPartitioned = false;
  let latencies = createLatencies();
  const count = { saved: 0, refused: 0, reads: 0 };
  /** The interval from the first fault to the next action, and the writes issued in it. */
  const first = { fromMs: Number.POSITIVE_INFINITY, toMs: Number.POSITIVE_INFINITY, asked: 0, fastAcks: 0 };
  const timedReads: { readonly fromMs: number; readonly toMs: number }[] = [];
  let brokenMs: number | null = null;
  let repairedMs: number | null = null;
  /** When everything was healed. A client that is served only after that counts as having waited until then. */
  let healedMs = Number.POSITIVE_INFINITY;
  let lastSavedMs = Number.NEGATIVE_INFINITY;
  /** Per client, the time from the last fault to its first served write. Null while it waits. */
  const waits = new Map<string, number | null>();

  /** The metrics describe the fault, so earlier samples are dropped. */
  function onFirstFault(atMs: number): void {
    first.fromMs = atMs;
    latencies = createLatencies();
    count.reads = 0;
    refusedBySites = null;
    timedReads.length = 0;
  }
  const sinceMs = () => (Number.isFinite(first.fromMs) ? first.fromMs : Number.NEGATIVE_INFINITY);

  function onWrite({ call, end }: CompletedOp): void {
    const tookMs = end.atMs - call.atMs;
    const isSaved = end.kind === "ok";
    const isAnswered = isSaved || isServed(end.kind, end.error);
    if (isSaved) {
      count.saved += 1;
      if (call.atMs >= sinceMs()) latencies.add(tookMs);
      if (repairedMs === null || end.atMs < repairedMs) lastSavedMs = Math.max(lastSavedMs, end.atMs);
    } else if (!isAnswered) count.refused += 1;
    // A write that overlaps the repair says nothing about the fault.
    if (call.atMs >= first.fromMs && Math.min(end.atMs, call.atMs + fastWriteMs) < first.toMs) {
      first.asked += 1;
      if (isSaved && tookMs <= fastWriteMs) first.fastAcks += 1;
    }
    if (call.site === "edge") trackClientWait(call.session, isAnswered ? end.atMs : null);
  }

  function onRead({ call, end }: CompletedOp): void {
    if (end.kind !== "ok" || call.atMs < sinceMs()) return;
    count.reads += 1;
    if (timedReads.length < maxTimedReads) timedReads.push({ fromMs: call.atMs, toMs: end.atMs });
  }

  function countOutcome(operation: CompletedOp): void {
    const { call, end } = operation;
    if (!isRead(end.f) && call.atMs >= sinceMs())
      refusedBySites = (refusedBySites ?? 0) + Number(isRefusedBySite(operation, wasPartitioned));
    if (brokenMs !== null && call.atMs < brokenMs + faultSpreadMs) return;
    if (repairedMs !== null && end.atMs >= repairedMs) return;
    const requests = isRead(end.f) ? sinceLastFault.reads : sinceLastFault.writes;
    requests.sent += 1;
    if (end.kind === "ok" || isServed(end.kind, end.error)) requests.served += 1;
  }

  /** A client without a request after the fault did not wait. */
  function trackClientWait(session: string, servedAtMs: number | null): void {
    if (brokenMs === null) return;
    const waitedMs = waits.get(session) ?? null;
    if (servedAtMs !== null) waits.set(session, waitedMs ?? servedAtMs - brokenMs);
    // In a live run a fault takes a moment to reach its site: a client that was still served in that moment and then
    // fails counts as waiting.
    else if (waitedMs === null || waitedMs < faultSpreadMs) waits.set(session, null);
  }

  return {
    add(traced) {
      const event = intendedFault(traced);
      // A tab that was asked to close is noted as a step only afterwards, when its successor may be serving already.
      const isAction = event !== null || faultIn(traced)?.do === "crash";
      const { atMs } = event ?? traced;
      if (isAction && first.fromMs + faultSpreadMs < atMs) first.toMs = Math.min(first.toMs, atMs);
      if (event === null) return;
      // A switchover interrupts the clients of a healthy cluster as a fault does.
      const isSwitchover = event.do === "promote" && brokenMs === null;
      if (!isDegradingFault(event) && !isSwitchover) {
        if (brokenMs !== null) repairedMs ??= event.atMs;
        if (event.do === "heal") healedMs = Math.min(healedMs, event.atMs);
        return;
      }
      if (event.atMs < first.fromMs) onFirstFault(event.atMs);
      wasPartitioned ||= event.do === "partition";
      brokenMs = event.atMs;
      repairedMs = null;
      healedMs = Number.POSITIVE_INFINITY;
      waits.clear();
      sinceLastFault = noRequests();
    },
    ended(operation) {
      countOutcome(operation);
      if (isRead(operation.end.f)) onRead(operation);
      else onWrite(operation);
    },
    readsBetween: (fromMs, toMs) =>
      timedReads.filter((read) => read.fromMs >= fromMs && read.toMs < toMs).length,
    sinceMs,
    read(nowMs) {
      const { saved, refused, reads } = count;
      const lastMs = brokenMs;
      return {
        saved,
        reads,
        writeP50Ms: latencies.quantile(0.5),
        refused,
        refusedBySites,
        ...leastServedOf(sinceLastFault),
        atOnce: { asked: first.asked, saved: first.fastAcks },
        isServing: lastMs === null ? null : lastSavedMs >= finalWindowStartOf(lastMs, repairedMs ?? nowMs),
        customersWaitMs:
          lastMs === null
            ? null
            : quantilesOf([...waits.values()].map((ms) => Math.min(ms ?? nowMs - lastMs, healedMs - lastMs)))
                .p50,
      };
    },
  };
}
