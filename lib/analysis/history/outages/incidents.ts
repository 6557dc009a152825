import { isRead, isServed } from "../../../cluster/trace/outcomes";
import type { Incident, ReportOp } from "../../../protocol/report";
import type { TraceEvent } from "../../../protocol/trace";
import type { ExplainedChange } from "../cluster/causes";
import { harmfulFaults, stallThresholdMs } from "../cluster/conditions";
import type { Fault } from "../cluster/faults";
import { lostDiskOf } from "../cluster/faults";
import type { ClusterHistory } from "../cluster/history";
import { countsAsFailover, isPromotionOf, type Promotion } from "../cluster/primaries";
import { causeOfFailure, faultDuring, type Interruption } from "./blame";

/** An acknowledged write that was erased. One that lost a conflict belongs to no incident. */
type Loss = { readonly op: ReportOp; readonly droppedBy: Promotion | undefined };

type Evidence = {
  readonly events: readonly TraceEvent[];
  readonly ops: readonly ReportOp[];
  readonly history: ClusterHistory;
  readonly losses: readonly Loss[];
  /** True while the run goes on. */
  readonly isProvisional: boolean;
};

/**
 * Lists the faults that made writes fail or stall, caused a failover or lost writes with a disk. RTO runs from the
 * fault to the first write served after it.
 */
export function incidentsOf(evidence: Evidence): readonly Incident[] {
  const { history } = evidence;
  const faults = harmfulFaults(history.conditions());
  if (faults.length === 0) return [];
  const failovers = history.changes().filter(countsAsFailover);
  const { failures, stalls } = interruptionsOf(evidence.ops);
  const interruptions = failures.map((each) => ({
    ...each,
    cause: causeOfFailure(each, history, faults),
  }));
  const losses = evidence.losses.map((loss) => ({ op: loss.op, cause: causeOfLoss(loss, history, faults) }));
  return faults.flatMap((fault) => {
    const found = {
      fault,
      interruptions: interruptions.filter(({ cause }) => cause === fault),
      failover: failovers.find(({ cause }) => cause === fault) ?? null,
    };
    const lost = losses.flatMap(({ op, cause }) => (cause === fault ? op : []));
    if (found.interruptions.length > 0 || found.failover !== null || lost.length > 0) {
      const recovered = evidence.ops.filter((op) => isRecovery(op, found));
      return incident(found, recovered, lost, evidence);
    }
    // A stall loses nothing by itself, and ends when the stalled write is acknowledged.
    const stalled = stalls.flatMap((stall) =>
      faultDuring(stall, history, faults) === fault ? stall.first : [],
    );
    return stalled.length === 0 ? [] : incident(found, stalled, [], evidence);
  });
}

/** The fault behind the change of primary that dropped a write, or else the crash that took it from its site. */
function causeOfLoss({ op, droppedBy }: Loss, history: ClusterHistory, faults: readonly Fault[]) {
  const change = history.changes().find((each) => isPromotionOf(each, droppedBy));
  const crashes = faults.filter(
    (each) => each.do === "crash" && each.site === op.servedBy && each.atMs >= op.callMs,
  );
  return change === undefined ? (crashes.find(lostDiskOf) ?? crashes[0]) : change.cause;
}

/** A site that sheds load or rejects a conflicting write is still serving, so these interrupt nothing. */
const routineRejections = new Set<ReportOp["error"]>([
  "OVERLOADED",
  "REVISION_CONFLICT",
  "CERTIFICATION_FAILED",
  "TOO_MANY_SIBLINGS",
]);

/** Takes writes in the order of their calls, because one may time out long after a later one has ended. */
function interruptionsOf(ops: readonly ReportOp[]): Record<"failures" | "stalls", readonly Interruption[]> {
  const lastServed = new Map<string, ReportOp>();
  const failures: Interruption[] = [];
  const stalls: Interruption[] = [];
  const ended = ops.filter((op) => !isRead(op.f) && op.retMs !== null && !routineRejections.has(op.error));
  for (const op of ended.sort((a, b) => a.callMs - b.callMs)) {
    const before = lastServed.get(op.session);
    if (isServed(op.status, op.error)) {
      if (before !== undefined && hasStalled(op, before)) stalls.push({ before, first: op });
      lastServed.set(op.session, op);
    } else if (before !== undefined) {
      failures.push({ before, first: op });
      lastServed.delete(op.session);
    }
  }
  return { failures, stalls };
}

/** True if the write was pending far longer than the one before, after that one was served. */
function hasStalled(op: ReportOp, before: ReportOp): boolean {
  const waitedMs = ackedMs(op) - Math.max(op.callMs, ackedMs(before));
  return waitedMs > stallThresholdMs(ackedMs(before) - before.callMs);
}

type IncidentCandidate = {
  readonly fault: Fault;
  readonly interruptions: readonly Interruption[];
  readonly failover: ExplainedChange | null;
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
    fault: fault.do,
    site: fault.site,
    atMs,
    ...phases(events, failover),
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
  if (failover !== null) return op.epoch >= failover.epoch && ackedMs(op) >= failover.decidedMs;
  if (interruptions.length === 0) return op.callMs > fault.atMs;
  const own = interruptions.find((each) => each.first.session === op.session);
  return own !== undefined && op.callMs > own.first.callMs && ackedMs(op) > fault.atMs;
}

function phases(events: readonly TraceEvent[], failover: ExplainedChange | null) {
  if (failover === null) return { detectedMs: null, decidedMs: null, promotedMs: null, routedMs: null };
  const { to, detectedMs, decidedMs, promotedMs } = failover;
  const routed = events.find((event) => event.atMs >= decidedMs && isRequestAt(event, to));
  return { detectedMs, decidedMs, promotedMs, routedMs: routed?.atMs ?? null };
}

/** True if a request reaches `site`, whether directly, forwarded or from the edge. */
function isRequestAt(event: TraceEvent, site: string): boolean {
  if (event.kind === "invoke") return event.site === site;
  return event.kind === "recv" && event.to === site && /^(forward|client)( |$)/.test(event.msg);
}
