import { isDisruptive } from "../../faults/all";
import type { Incident, ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import { type EventOf, isRead, isServed, siteOf } from "../outcomes";
import type { JudgedFailover } from "./failovers";
import { stallThresholdMs } from "./outages";

type Fault = EventOf<"fault">;
/** The point at which a session's writes began to fail or stall: its last success and the next write to end. */
type Interruption = {
  readonly session: string;
  readonly before: ReportOp;
  readonly first: ReportOp;
};

/** `lost` holds the ids of the lost acknowledged writes. */
type Evidence = {
  readonly events: readonly TraceEvent[];
  readonly ops: readonly ReportOp[];
  readonly failovers: readonly JudgedFailover[];
  readonly lost: readonly string[];
  /** True while the run goes on. */
  readonly isProvisional: boolean;
};

/**
 * Lists the faults that made writes fail or stall, or caused a failover while clients were writing. RTO runs from the
 * fault to the first write served after it.
 */
export function incidentsOf(evidence: Evidence): readonly Incident[] {
  const faults = evidence.events.filter(
    (event): event is Fault => event.kind === "fault" && isDisruptive(event.verb),
  );
  const { failures, stalls } = interruptionsOf(evidence.ops);
  const interruptions = failures.map((each) => ({
    ...each,
    cause: causeOf(each, faults),
  }));
  const found = faults.map((fault) => ({
    fault,
    interruptions: interruptions.filter(({ cause }) => cause === fault),
    failover: evidence.failovers.find(({ atMs }) => lastBefore(faults, atMs) === fault) ?? null,
  }));
  const opened = found.filter(
    ({ fault, interruptions: own, failover }) =>
      own.length > 0 || (failover !== null && hadServedWrites(evidence.ops, fault.atMs)),
  );
  const lostOps = evidence.ops.filter((op) => evidence.lost.includes(op.id));
  return found.flatMap((each) => {
    if (opened.includes(each)) {
      const own = lostOps.filter((op) => ownerOf(op, opened) === each);
      const recovered = evidence.ops.filter((op) => isRecovery(op, each));
      return [incident(each, recovered, own, evidence)];
    }
    // A stall loses nothing by itself, and ends when the stalled write is acknowledged.
    const stalled = stalls
      .filter((stall) => faultDuring(stall, faults) === each.fault)
      .map(({ first }) => first);
    return stalled.length === 0 ? [] : [incident(each, stalled, [], evidence)];
  });
}

/** Attributes a lost write to the failover that ended its epoch, or else to the incident during which it completed. */
function ownerOf(op: ReportOp, opened: readonly IncidentCandidate[]): IncidentCandidate | undefined {
  const byEpoch = opened.find(({ failover }) => failover !== null && failover.epoch > op.epoch);
  return byEpoch ?? opened.findLast(({ fault }) => fault.atMs <= (op.retMs ?? op.callMs)) ?? opened[0];
}

function interruptionsOf(ops: readonly ReportOp[]): Record<"failures" | "stalls", readonly Interruption[]> {
  const lastServed = new Map<string, ReportOp>();
  const failures: Interruption[] = [];
  const stalls: Interruption[] = [];
  // An overloaded site is still serving, so its rejections interrupt nothing.
  const ended = ops.filter((op) => !isRead(op.f) && op.retMs !== null && op.error !== "OVERLOADED");
  for (const op of [...ended].sort((a, b) => (a.retMs ?? 0) - (b.retMs ?? 0))) {
    const before = lastServed.get(op.session);
    if (isServed(op.status, op.error)) {
      if (before !== undefined && hasStalled(op, before))
        stalls.push({ session: op.session, before, first: op });
      lastServed.set(op.session, op);
    } else if (before !== undefined) {
      failures.push({ session: op.session, before, first: op });
      lastServed.delete(op.session);
    }
  }
  return { failures, stalls };
}

/** True if the write was pending far longer than the one before, while none of its session's writes was served. */
function hasStalled(op: ReportOp, before: ReportOp): boolean {
  const waitedMs = ackedMs(op) - Math.max(op.callMs, ackedMs(before));
  return waitedMs > stallThresholdMs(ackedMs(before) - before.callMs);
}

/** The first fault since the last write that was served; failing that, the last one before the failure. */
function causeOf(failure: Interruption, faults: readonly Fault[]): Fault | undefined {
  return faultDuring(failure, faults) ?? lastBefore(faults, failure.first.callMs);
}

function faultDuring({ before, first }: Interruption, faults: readonly Fault[]): Fault | undefined {
  return faults.find(({ atMs }) => atMs > before.callMs && atMs <= (first.retMs ?? first.callMs));
}

function lastBefore(faults: readonly Fault[], atMs: number): Fault | undefined {
  return faults.findLast((fault) => fault.atMs <= atMs);
}

function hadServedWrites(ops: readonly ReportOp[], beforeMs: number): boolean {
  return ops.some((op) => !isRead(op.f) && op.status === "ok" && (op.retMs ?? beforeMs) < beforeMs);
}

type IncidentCandidate = {
  readonly fault: Fault;
  readonly interruptions: readonly Interruption[];
  readonly failover: JudgedFailover | null;
};

function incident(
  { fault, failover }: IncidentCandidate,
  recovered: readonly ReportOp[],
  lostOps: readonly ReportOp[],
  { events, isProvisional }: Evidence,
): Incident {
  const { atMs } = fault;
  const firstSuccessMs = recovered.length === 0 ? null : Math.min(...recovered.map(ackedMs));
  const before = lostOps.filter((op) => ackedMs(op) <= atMs);
  return {
    fault: fault.verb,
    site: siteOf(fault.fields),
    atMs,
    ...phases(events, fault, failover),
    firstSuccessMs,
    rtoMs: firstSuccessMs === null ? null : firstSuccessMs - atMs,
    lostOps: lostOps.map((op) => op.id),
    rpoOps: before.length,
    rpoMs: Math.max(0, atMs - Math.min(atMs, ...before.map(ackedMs))),
    zombieOps: lostOps.length - before.length,
    provisional: isProvisional,
  };
}

function ackedMs(op: ReportOp): number {
  return op.retMs ?? op.callMs;
}

/** True for a successful write in the new epoch or, without a failover, by an interrupted session. */
function isRecovery(op: ReportOp, { fault, interruptions, failover }: IncidentCandidate): boolean {
  if (isRead(op.f) || op.status !== "ok") return false;
  if (failover !== null) return op.epoch >= failover.epoch && ackedMs(op) >= failover.atMs;
  const own = interruptions.find((each) => each.session === op.session);
  return own !== undefined && op.callMs > own.first.callMs && ackedMs(op) > fault.atMs;
}

function phases(events: readonly TraceEvent[], fault: Fault, failover: JudgedFailover | null) {
  if (failover === null)
    return {
      detectedMs: null,
      decidedMs: null,
      promotedMs: null,
      routedMs: null,
    };
  const { from, to, epoch, atMs: decidedMs } = failover;
  const after = events.filter((event) => event.atMs >= fault.atMs);
  const detected = after.find(
    (event) =>
      event.kind === "detect" && event.target === from && event.state === "dead" && event.atMs <= decidedMs,
  );
  const promoted = after.find(
    (event) =>
      event.kind === "role" && event.site === to && event.role === "primary" && event.epoch === epoch,
  );
  const routed = after.find((event) => event.atMs >= decidedMs && isRequestAt(event, to));
  return {
    detectedMs: detected?.atMs ?? null,
    decidedMs,
    promotedMs: promoted?.atMs ?? null,
    routedMs: routed?.atMs ?? null,
  };
}

/** True if a request reaches `site`, whether directly, forwarded or from the edge. */
function isRequestAt(event: TraceEvent, site: string): boolean {
  if (event.kind === "invoke") return event.site === site;
  return event.kind === "recv" && event.to === site && /^(forward|client)( |$)/.test(event.msg);
}
