import { effectOf } from "../../cluster/faults/all";
import type { RunEvidence } from "../../cluster/trace/evidence";
import { isArrival, isRead, isServed } from "../../cluster/trace/outcomes";
import { canonicalJson } from "../../kernel/json";
import { once } from "../../kernel/once";
import {
  type CheckName,
  checkNames,
  type Metrics,
  type Report,
  type ReportOp,
  type RoleChange,
} from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import { checksOf } from "../checks/checks";
import { countsAsFailover } from "../history/cluster/primaries";
import { operationsOf } from "../history/operations";
import { measureTrace } from "../history/outages/downtime";
import { incidentsOf } from "../history/outages/incidents";
import { quantilesOf } from "../history/outages/latencies";
import { splitBrainMs } from "../history/outages/split-brain";
import { writesAndReadsOf } from "../history/reads/stale-reads";
import { withPreResetKeysRenamed } from "../history/resets";
import { loadFieldOf } from "../history/site-loads";
import { checkWrites, keysOf, sitesShowing } from "../history/writes/data-check";
import { isLoss } from "../history/writes/key-state";
import { balanceLedger, conflictsOf } from "../history/writes/ledger";
import { mayHaveSaved } from "../history/writes/unseen-writes";

/**
 * Builds a run's report, without the expectations and the merge replay (`replayOf`). `checks` selects the consistency
 * checks; a sweep over many seeds runs few or none.
 */
export function reportOf(
  run: RunEvidence,
  checks: readonly CheckName[] = checkNames,
  { history, downtime } = measureTrace(run.events, run.virtualMs),
): Omit<Report, "expect"> {
  const events = withPreResetKeysRenamed(run.events);
  const ops = operationsOf(events);
  const originalOps = events === run.events ? ops : operationsOf(run.events);
  // Only the last check needs the writes, so the others have freed their memory before these take theirs.
  const isLost = (op: string): boolean => isLoss(judged().outcomes.get(op));
  const traced = once(() => writesAndReadsOf(events, isLost, history.resetMs()));
  const judged = once(() => checkWrites(run, traced().writes));
  const verdicts = checksOf({ ...run, judgedWrites: judged }, originalOps, checks);
  const { writes, staleReads } = traced();
  const judgedWrites = judged();
  const { outcomes } = judgedWrites;
  const losses = ops
    .filter(({ id, status }) => status === "ok" && outcomes.get(id) === "erased")
    .map((op) => ({ op, droppedBy: writes.get(op.id)?.droppedBy }));
  // The metrics and the ledger restart at a reset, like the live figures.
  const sinceMs = history.resetMs();
  const counted = ops.filter(({ callMs }) => callMs >= sinceMs);
  const recent = events.filter(({ atMs }) => atMs >= sinceMs);
  const changes = history.changes().filter(({ decidedMs }) => decidedMs > sinceMs);
  // A site that has not heard of the reset goes on writing to the old data, whose keys were renamed.
  const onNewData = ops.filter(({ key, callMs }, i) => callMs >= sinceMs && key === originalOps[i]?.key);
  const ledger = balanceLedger(onNewData, judgedWrites);
  const statuses = new Map(ops.map((op) => [op.id, op.status]));
  const metrics: Metrics = {
    // While the run goes on, a request without an answer has not failed.
    ...availabilityOf(run.isProvisional ? counted.filter(({ retMs }) => retMs !== null) : counted),
    lostWrites: ledger.silentlyLost + ledger.erased,
    ...conflictsOf(recent, new Map([...writes].filter(([, { atMs }]) => atMs >= sinceMs)), outcomes, (op) =>
      statuses.get(op),
    ),
    staleReads: staleReads(),
    downMs: downtime.downMs,
    worstMs: downtime.worstMs,
    unknownOps: counted.filter((op) => op.status === "unknown").length,
    splitBrainMs: splitBrainMs(events, counted),
    failovers: changes.filter(countsAsFailover).length,
    falseFailovers: changes.filter(({ kind }) => kind === "false").length,
    convergeMs: convergeMs(recent, areEqual(run)),
    ...trafficOf(recent),
    writeLatencyMs: quantilesOf(latencies(counted, false)),
    readLatencyMs: quantilesOf(latencies(counted, true)),
    replicationLagMs: quantilesOf(replicationLags(recent)),
  };
  return {
    scenario: run.scenario,
    seed: run.seed,
    config: run.config,
    digest: run.digest,
    virtualMs: run.virtualMs,
    ops: [...originalOps],
    roles: [...rolesOf(events)],
    final: Object.fromEntries(run.sites.map(({ site, state }) => [site, state])),
    incidents: [...incidentsOf({ events, ops, history, losses, isProvisional: run.isProvisional })],
    metrics,
    ...loadFieldOf(run, ops),
    ledger,
    ...mayHaveSaved(history),
    checks: verdicts,
  };
}

function latencies(ops: readonly ReportOp[], reads: boolean): readonly number[] {
  return ops
    .filter((op) => op.status === "ok" && isRead(op.f) === reads)
    .map((op) => (op.retMs ?? op.callMs) - op.callMs);
}

function areEqual(run: RunEvidence): boolean {
  const showing = sitesShowing(run);
  const shown = (key: string) => showing(key).map(({ state }) => canonicalJson(state.keys[key] ?? null));
  return keysOf(run.sites).every((key) => new Set(shown(key)).size <= 1);
}

/** Every change of role or epoch, in order. */
function rolesOf(events: readonly TraceEvent[]): readonly RoleChange[] {
  return events
    .filter((event) => event.kind === "role")
    .map(({ atMs, site, role, epoch }) => ({ atMs, site, role, epoch }));
}

/**
 * Time from the last repair until all earlier writes were fully replicated or discarded. Null if there was no repair,
 * or the sites never converged.
 */
export function convergeMs(events: readonly TraceEvent[], areEqual: boolean): number | null {
  const repair = events.findLast((event) => event.kind === "fault" && effectOf(event.verb) === "repairs");
  if (repair === undefined || !areEqual) return null;
  const before = new Set<string>();
  let lastMs = repair.atMs;
  for (const event of events) {
    if (event.atMs <= repair.atMs) {
      if (isArrival(event)) before.add(event.op);
    } else if (isArrival(event) || event.kind === "discard") {
      if (before.has(event.op)) lastMs = Math.max(lastMs, event.atMs);
    }
  }
  return lastMs - repair.atMs;
}

/** The append-to-apply delay of each write at each replica. Clamped at 0, because two clocks are involved. */
function replicationLags(events: readonly TraceEvent[]): readonly number[] {
  const acceptedMs = new Map<string, number>();
  const lags: number[] = [];
  for (const event of events) {
    if (event.kind === "append") acceptedMs.set(event.op, event.atMs);
    else if (event.kind === "apply") {
      const sinceMs = acceptedMs.get(event.op);
      if (sinceMs !== undefined) lags.push(Math.max(0, event.atMs - sinceMs));
    }
  }
  return lags;
}

/** Total messages and bytes sent. */
function trafficOf(events: readonly TraceEvent[]): {
  readonly messages: number;
  readonly bytes: number;
} {
  let messages = 0;
  let bytes = 0;
  for (const event of events) {
    if (event.kind !== "send") continue;
    messages += 1;
    bytes += event.size;
  }
  return { messages, bytes };
}

/** Shares of requests that were served; null where there were none. */
type ServedShares = {
  readonly availabilityWrites: number | null;
  readonly availabilityReads: number | null;
  readonly nines: number | null;
};

/** Request-based availability: served requests divided by all requests. */
export function availabilityOf(ops: readonly ReportOp[]): ServedShares {
  const served = (some: readonly ReportOp[]) => some.filter((op) => isServed(op.status, op.error)).length;
  const share = (some: readonly ReportOp[]) => (some.length === 0 ? null : served(some) / some.length);
  return {
    availabilityWrites: share(ops.filter((op) => !isRead(op.f))),
    availabilityReads: share(ops.filter((op) => isRead(op.f))),
    nines: ninesOf(served(ops), ops.length),
  };
}

/**
 * −log₁₀ of the unserved share, to two decimals. Capped for short runs, because n requests support no claim beyond 1
 * − 3/n (the rule of three, at 95% confidence).
 */
export function ninesOf(served: number, total: number): number | null {
  if (total === 0) return null;
  const share = Math.max(total - served, 3) / total;
  return share >= 1 ? 0 : minusLog10(share);
}

/** Two decimals by repeated multiplication: `Math.log10` may differ between engines, this cannot. */
function minusLog10(share: number): number {
  let digits = 0;
  let rest = share;
  for (let decimal = 100; decimal >= 1; decimal /= 10) {
    while (rest * 10 <= 1 + 1e-12) {
      rest *= 10;
      digits += decimal;
    }
    rest = rest ** 10;
  }
  return digits / 100;
}
