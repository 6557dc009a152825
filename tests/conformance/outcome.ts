import { canonicalJson } from "../../lib/kernel/json";
import type { FinalState } from "../../lib/protocol/final-state";
import type { ReportOp } from "../../lib/protocol/report";
import {
  type ConformanceOutcome,
  negligibleOutage,
  type PlannedRun,
} from "../../lib/simulator/scenario/measured/measured";
import { externalSession, faultMs, firstSite, localSession, minObservedTimeouts, reader } from "./schedule";

/** Minimum sample size for the read verdict. */
const minReads = 10;
/** Tolerance when comparing two outages, in failure timeouts. */
const outageTolerance = 0.6;

/** Raw data from a real or simulated run. A simulator report satisfies this type. */
export type ObservedRun = {
  readonly ops: readonly Pick<
    ReportOp,
    "session" | "key" | "status" | "value" | "callMs" | "retMs" | "servedBy"
  >[];
  readonly final: Readonly<Record<string, Pick<FinalState, "role" | "keys">>>;
  readonly metrics: { readonly lostWrites: number };
};

/** Summarises a run so that real and simulated systems can be compared. `timeoutMs` is the failure timeout. */
export function conformanceOutcomeOf(
  { ops, final, metrics }: ObservedRun,
  { timeouts, finalRoleVaries }: PlannedRun,
  timeoutMs: number,
): ConformanceOutcome {
  const untilMs = faultMs + timeouts * timeoutMs;
  const servedUntilMs = timeouts < 1 ? faultMs + minObservedTimeouts * timeoutMs : untilMs;
  const acknowledged = completedOpsOf(ops, externalSession).filter(({ status }) => status === "ok");
  const during = acknowledged.filter(
    ({ retMs }) => retMs > faultMs + negligibleOutage * timeoutMs && retMs < servedUntilMs,
  );
  const server = during.at(-1)?.servedBy;
  const last = completedOpsOf(ops, localSession).findLast(({ retMs }) => retMs < untilMs);
  return {
    writer: server === undefined ? "nobody" : server === firstSite ? "first" : "successor",
    wait: server === undefined ? null : longestGap(acknowledged.map(({ retMs }) => retMs)) / timeoutMs,
    lost: metrics.lostWrites,
    told: last?.status === "ok" ? "saved" : last?.status === "fail" ? "refused" : "no answer",
    after: finalRoleVaries === true ? null : finalRoleOf(final),
    read: replicaReadVerdict(ops),
  };
}

type CompletedOp = ObservedRun["ops"][number] & { readonly retMs: number };

function completedOpsOf(ops: ObservedRun["ops"], session: string): readonly CompletedOp[] {
  return ops
    .filter((op): op is CompletedOp => op.session === session && op.retMs !== null)
    .sort((a, b) => a.retMs - b.retMs);
}

/** Whether most pre-fault reads at the second site saw a write that was acknowledged before the read began. */
function replicaReadVerdict(ops: ObservedRun["ops"]): ConformanceOutcome["read"] {
  const acknowledgedMs = new Map(
    completedOpsOf(ops, localSession).map(({ key, status, retMs }) => [key, status === "ok" ? retMs : null]),
  );
  const reads = completedOpsOf(ops, reader).filter(({ key, status, callMs, retMs }) => {
    const since = acknowledgedMs.get(key) ?? null;
    return status === "ok" && retMs < faultMs && since !== null && since < callMs;
  });
  if (reads.length < minReads) return null;
  const found = reads.filter(({ value }) => value !== null).length;
  return found > reads.length / 2 ? "found" : "missed";
}

function longestGap(times: readonly number[]): number {
  return Math.max(0, ...times.slice(1).map((time, i) => time - (times[i] ?? time)));
}

function finalRoleOf(final: ObservedRun["final"]): ConformanceOutcome["after"] {
  const { [firstSite]: firstState, ...others } = final;
  if (firstState?.role === "primary") return "primary";
  const isShared = Object.values(others).some(
    ({ keys }) => canonicalJson(keys) === canonicalJson(firstState?.keys),
  );
  return isShared ? "replica" : "apart";
}

/** The fields in which two outcomes differ. Outages and losses vary between runs, so they are compared in bands. */
export function differingFields(
  one: ConformanceOutcome,
  other: ConformanceOutcome,
): readonly (keyof ConformanceOutcome)[] {
  const matches: Readonly<Record<keyof ConformanceOutcome, boolean>> = {
    writer: one.writer === other.writer,
    wait: isNear(one.wait, other.wait),
    lost: lostBand(one.lost) === lostBand(other.lost),
    told: one.told === other.told,
    after: one.after === null || other.after === null || one.after === other.after,
    read: one.read === null || other.read === null || one.read === other.read,
  };
  return (Object.keys(matches) as (keyof ConformanceOutcome)[]).filter((name) => !matches[name]);
}

function isNear(one: number | null, other: number | null): boolean {
  return one === null || other === null ? one === other : Math.abs(one - other) <= outageTolerance;
}

/** Classifies a loss: in-flight writes only, a short window of writes, or a primary's whole tenure. */
function lostBand(lost: number): "in-flight" | "window" | "tenure" {
  if (lost <= 2) return "in-flight";
  return lost <= 20 ? "window" : "tenure";
}
