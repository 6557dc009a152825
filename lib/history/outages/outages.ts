import { isDisruptive } from "../../faults/all";
import { writesOffline } from "../../protocol/deciders";
import { isUnavailabilityError } from "../../protocol/error-code";
import type { SiteId } from "../../protocol/ids";
import type { Outage } from "../../protocol/lab/snapshot";
import type { TraceEvent } from "../../protocol/trace";
import type { CompletedOp } from "../operations";
import { type EventOf, isRead } from "../outcomes";
import type { Absences } from "./absences";
import type { Interval } from "./availability";
import { createServedClients } from "./served-clients";

/** Periods in which no site could acknowledge a write, whether or not a client tried. */
type Outages = {
  readonly add: (event: TraceEvent) => void;
  /** Records a completed write. */
  readonly ended: (write: CompletedOp) => void;
  /** The current or most recent outage. */
  readonly latest: (nowMs: number) => Outage | null;
  /** The longest of those that `counts` accepts, as they stood at `nowMs`, which may be in the past. */
  readonly longest: (nowMs: number, counts?: (outage: Interval) => boolean) => Outage | null;
  /** Every outage in the trace, including one that has not ended. */
  readonly intervals: (nowMs: number) => readonly Interval[];
  /** Time of the last acknowledged write. */
  readonly lastSavedMs: () => number | null;
  /** Restores an outage whose events are no longer in the trace. */
  readonly restore: (outage: Outage) => void;
};

/** The shortest gap between acknowledged writes that counts as an outage. Clients pause between writes. */
export const noticeableMs = 500;
/** A write pending this long beyond the usual latency counts as failed, since a paused site sends no errors. */
const hangingMs = 1000;

/** The coordinator may take this long to report that writes have resumed. */
const reportLagMs = 2_000;

/** After this long without a write, the last one no longer tells when an outage began. */
const idleMs = 3_000;
/** The same, if the cluster was reported writable until a fault whose time is known. */
const idleBeforeFaultMs = 1_000;

/** How long a write may be pending before it counts as stalled. */
export function stallThresholdMs(typicalLatencyMs: number): number {
  return hangingMs + 2 * typicalLatencyMs;
}

/**
 * `open` lists pending operations. The coordinator's report of whether any
 * site can write takes precedence, because one side of a partition may fail while the other works. Without it,
 * outages are inferred from client results.
 */
export function createOutages(
  open: () => Iterable<EventOf<"invoke">>,
  typicalLatencyMs: () => number,
  absences: Absences["all"],
): Outages {
  /** Start of the current gap: the last acknowledged write or, before any, the first failed call. */
  let sinceMs: number | null = null;
  let savedMs: number | null = null;
  /** Null until the coordinator has reported. */
  let canWrite: boolean | null = null;
  let reportedMs = 0;
  let sitesWriteOffline = false;
  let savedEpoch = 0;
  /** When the last fault struck, or 0 if something has been repaired since. */
  let brokenMs = 0;
  let failed = 0;
  /** Until a cluster has worked or been broken, it is only starting. */
  let isStarting = true;
  const served = createServedClients(open);
  let latest: Outage | null = null;
  let restored: Outage | null = null;
  let past: Outage[] = [];
  let promotion:
    | { readonly from: SiteId | undefined; readonly to: SiteId; readonly atMs: number }
    | undefined;

  function hasHangingWrite(atMs: number): boolean {
    const calledBefore = atMs - stallThresholdMs(typicalLatencyMs());
    for (const { f, atMs: calledMs } of open()) if (!isRead(f) && calledMs <= calledBefore) return true;
    return false;
  }

  function inProgress(nowMs: number): Outage | null {
    if (sinceMs === null || nowMs - sinceMs < noticeableMs || canWrite === true) return null;
    const isReportOutdated = canWrite === false && savedMs !== null && sinceMs > reportedMs;
    if (isReportOutdated && nowMs - sinceMs < reportLagMs) return null;
    const isOut = canWrite === false || failed > 0 || hasHangingWrite(nowMs);
    return isOut ? { lastOkMs: sinceMs, firstOkMs: null, failed } : null;
  }

  function end(over: Outage | null, atMs: number): void {
    if (over !== null && !(isStarting && canWrite !== null)) {
      latest = { ...over, firstOkMs: atMs };
      past.push(latest);
    }
    sinceMs = atMs;
    failed = 0;
    isStarting = false;
  }

  /** Writes stopped working by `atMs`. If nobody was writing before, the outage begins only then, or with its fault. */
  function skipIdleTime(atMs: number): void {
    if (sinceMs === null || failed > 0) return;
    const minIdleMs = canWrite === true && brokenMs > sinceMs ? idleBeforeFaultMs : idleMs;
    if (atMs - sinceMs < minIdleMs) return;
    let triedMs = atMs;
    for (const call of open()) if (!isRead(call.f)) triedMs = Math.min(triedMs, call.atMs);
    if (triedMs - sinceMs < minIdleMs) return;
    // Without the coordinator's reports, nothing shows that the cluster worked after its last fault.
    const isCause = canWrite === null || triedMs - brokenMs < idleMs;
    sinceMs = isCause ? Math.max(sinceMs, Math.min(brokenMs, triedMs)) : triedMs;
  }

  /** Continues the last outage if it has only just been reported over, and no write has succeeded since. */
  function reopen(atMs: number): void {
    if (latest === null || latest !== past.at(-1) || sinceMs === null || latest.firstOkMs !== sinceMs) return;
    if (atMs - sinceMs >= idleMs || (savedMs ?? 0) > latest.lastOkMs) return;
    sinceMs = latest.lastOkMs;
    failed += latest.failed;
    past.pop();
    latest = past.at(-1) ?? restored;
  }

  /** An outage that has not ended, unless some client is only pausing between two writes. */
  function ongoing(nowMs: number): Outage | null {
    const outage = inProgress(nowMs);
    return outage !== null && canWrite === null && served.someAt(nowMs) ? null : outage;
  }

  /** A write acknowledged out of the server's reach refutes the outage around it, however late its events arrive. */
  function retractIfUnseen({ end: { site, atMs, errMs } }: CompletedOp): void {
    const absence = absences().findLast((each) => each.site === site && each.fromMs < atMs - errMs);
    const backMs = absence?.toMs ?? Infinity;
    if (absence === undefined || backMs <= atMs + errMs) return;
    if (canWrite === false && reportedMs <= backMs) canWrite = true;
    const stands = ({ lastOkMs, firstOkMs }: Outage) => atMs <= lastOkMs || atMs >= (firstOkMs ?? Infinity);
    past = past.filter(stands);
    if (restored !== null && !stands(restored)) restored = null;
    if (latest !== null && !stands(latest)) latest = past.at(-1) ?? restored;
  }

  function onAcked(write: CompletedOp): void {
    const {
      call,
      end: { atMs, epoch },
    } = write;
    if (sitesWriteOffline) retractIfUnseen(write);
    // A change of synchronous standby releases writes that were replicated before the fault. New ones may still block.
    if (canWrite === false && call.atMs < brokenMs && epoch === savedEpoch && atMs - brokenMs > hangingMs)
      return;
    savedEpoch = epoch;
    savedMs = Math.max(savedMs ?? atMs, atMs);
    if (sinceMs !== null && atMs <= sinceMs) return;
    const tookMs = atMs - call.atMs;
    const hasHung = tookMs > hangingMs && canWrite !== true && tookMs > stallThresholdMs(typicalLatencyMs());
    const hung =
      hasHung && sinceMs !== null && atMs - sinceMs >= noticeableMs
        ? { lastOkMs: sinceMs, firstOkMs: null, failed }
        : null;
    const outage = inProgress(atMs) ?? hung;
    const isPause =
      outage !== null &&
      canWrite === null &&
      tookMs < noticeableMs + typicalLatencyMs() &&
      served.includes(write);
    end(isPause ? null : outage, atMs);
  }

  function onRefused({ call }: CompletedOp): void {
    sinceMs ??= call.atMs;
    if (canWrite !== false) skipIdleTime(call.atMs);
    if (call.atMs >= sinceMs) failed += 1;
    // A call made during the outage counts towards it even if it times out afterwards.
    else if (latest !== null && latest.firstOkMs === sinceMs && call.atMs >= latest.lastOkMs) {
      const isTraced = past.at(-1) === latest;
      latest = { ...latest, failed: latest.failed + 1 };
      if (isTraced) past[past.length - 1] = latest;
    }
  }

  return {
    add(event) {
      served.add(event);
      if (event.kind === "invoke" && !isRead(event.f) && canWrite === null) skipIdleTime(event.atMs);
      if (event.kind === "view") sitesWriteOffline = writesOffline(event);
      if (event.kind === "fault") brokenMs = isDisruptive(event.verb) ? event.atMs : 0;
      if (event.kind === "fault") isStarting = false;
      if (event.kind === "view" && event.primary !== null && event.primary !== promotion?.to)
        promotion = { from: promotion?.to, to: event.primary, atMs: event.atMs };
      if (event.kind !== "note" || event.site !== "coordinator" || event.canWrite === undefined) return;
      // An outage also ends when the coordinator reports that writes are possible again, before any client has tried.
      const over = event.canWrite ? inProgress(event.atMs) : null;
      if (event.wasUnseen && sinceMs !== null) end(null, event.atMs);
      else if (canWrite === true && !event.canWrite) {
        skipIdleTime(event.atMs);
        reopen(event.atMs);
      }
      canWrite = event.canWrite;
      reportedMs = event.atMs;
      if (over !== null) end(over, event.atMs);
      if (canWrite) isStarting = false;
    },
    ended(write) {
      if (write.end.kind === "ok") onAcked(write);
      else if (isUnavailabilityError(write.end.error)) onRefused(write);
      served.ended(write);
    },
    latest(nowMs) {
      const outage = ongoing(nowMs) ?? latest;
      if (outage === null || promotion?.from === undefined || promotion.atMs < outage.lastOkMs) return outage;
      return { ...outage, replaced: promotion.from };
    },
    longest: (nowMs, counts = () => true) =>
      [...past, restored, ongoing(nowMs)]
        .map((outage) => outage && asOf(outage, nowMs))
        .filter((outage) => outage !== null && counts(intervalOf(outage, nowMs)))
        .reduce((a, b) => longerOf(a, b, nowMs), null),
    intervals: (nowMs) =>
      [...past, ongoing(nowMs)].flatMap((outage) => (outage === null ? [] : intervalOf(outage, nowMs))),
    lastSavedMs: () => savedMs,
    restore(outage) {
      if (outage.firstOkMs === null) return;
      latest ??= outage;
      restored = longerOf(restored, outage, outage.firstOkMs);
    },
  };
}

function asOf(outage: Outage, atMs: number): Outage | null {
  if ((outage.firstOkMs ?? atMs) <= atMs) return outage;
  return atMs - outage.lastOkMs < noticeableMs ? null : { ...outage, firstOkMs: null };
}

function intervalOf({ lastOkMs, firstOkMs }: Outage, nowMs: number): Interval {
  return { fromMs: lastOkMs, toMs: firstOkMs ?? nowMs };
}

function longerOf(a: Outage | null, b: Outage | null, nowMs: number): Outage | null {
  if (a === null || b === null) return a ?? b;
  return lengthOf(b, nowMs) > lengthOf(a, nowMs) ? b : a;
}

/** An outage's duration so far. */
export function lengthOf({ lastOkMs, firstOkMs }: Outage, nowMs: number): number {
  return (firstOkMs ?? nowMs) - lastOkMs;
}
