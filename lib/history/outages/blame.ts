/** Which fault caused a failover, and which interrupted a client's writes. */

import type { ReportOp } from "../../protocol/report";
import { type EventOf, siteOf } from "../outcomes";
import { closingMs, type JudgedFailover, unrelatedMs } from "./failovers";
import { areSevered, type Conditions, type Fault, type FaultLog, hasSlowDisk } from "./fault-log";

type View = EventOf<"view">;

export type BlamedFailover = JudgedFailover & { readonly cause: Fault | undefined };

/** The point at which a session's writes began to fail or stall: its last success and the next write. */
export type Interruption = { readonly before: ReportOp; readonly first: ReportOp };

/** The fault that hid the primary from those who decide: the coordinator, or else the other sites. */
export function causeOfFailover(
  { from, to, atMs, epoch }: JudgedFailover,
  views: readonly View[],
  log: FaultLog,
): Fault | undefined {
  const promotion = views.findIndex((view) => view.epoch === epoch && view.primary === to);
  const lastLed = views.findLastIndex((view, i) => i < promotion && view.primary === from);
  const deposedMs = views[lastLed + 1]?.atMs ?? atMs;
  const { handover, mode, members = [] } = views[promotion] ?? {};

  function isSilenced(now: Conditions): boolean {
    if (now.stopped.has(from)) return true;
    if (handover !== undefined) return areSevered(now, from, "coordinator");
    // Only a Raft leader steps down because its followers have stopped.
    const lost = members.filter(
      (site) => areSevered(now, from, site) || (mode === "consensus" && now.stopped.has(site)),
    );
    return lost.length > 0 && 2 * lost.length >= members.length;
  }

  const sinceMs = deposedMs - unrelatedMs;
  const split = log.onsetOf((now) => areSevered(now, from, to), sinceMs, atMs);
  // Two primaries that cannot hear each other pass the role back and forth, whatever else fails meanwhile.
  const isSplitBrain =
    handover === undefined &&
    mode !== "consensus" &&
    views.findLast((view, i) => i < lastLed && view.primary !== from)?.primary === to &&
    log.onsetOf((now) => now.stopped.has(from), sinceMs, deposedMs) === undefined;
  return (
    (isSplitBrain ? split : undefined) ??
    log.onsetOf(isSilenced, sinceMs, deposedMs) ??
    (handover?.cause === "released" ? log.onsetOf(isSilenced, sinceMs, deposedMs + closingMs) : undefined) ??
    split ??
    // A slow link or a wrong clock can depose a primary without silencing it.
    log.faults.findLast((fault) => fault.atMs <= atMs && (fault.verb === "link" || fault.verb === "clock")) ??
    log.faults.findLast((fault) => fault.atMs <= atMs && [from, to, null].includes(siteOf(fault.fields)))
  );
}

/**
 * A write can fail seconds after its cause, when a lease or a timeout expires. So a fault on the write's path, or one
 * that cost its server the primary role, is preferred to one that merely came last.
 */
export function causeOfFailure(
  failure: Interruption,
  failovers: readonly BlamedFailover[],
  views: readonly View[],
  log: FaultLog,
): Fault | undefined {
  const { before, first } = failure;
  // A planned switchover since the client's last write has moved it to the new primary.
  const switchover = views.findLast(
    ({ primary, epoch, atMs }) =>
      primary !== null &&
      epoch > before.epoch &&
      atMs <= first.callMs &&
      !failovers.some((each) => each.epoch > before.epoch && each.epoch <= epoch),
  );
  const server = switchover?.primary ?? before.servedBy ?? "";
  const client = first.site === "route" ? "edge" : first.site;
  const dueMs = first.callMs + (before.retMs ?? before.callMs) - before.callMs;
  const inForce = (holds: (now: Conditions) => boolean) => log.onsetOf(holds, before.callMs, dueMs);
  const deposal = failovers.find(({ from, epoch }) => from === server && epoch > before.epoch)?.cause;
  return (
    inForce((now) => now.stopped.has(server) || now.stopped.has(client) || areSevered(now, client, server)) ??
    (deposal !== undefined && deposal.atMs <= dueMs ? deposal : undefined) ??
    (first.error === "NO_LEASE" ? inForce((now) => areSevered(now, server, "coordinator")) : undefined) ??
    inForce((now) => hasSlowDisk(now, server)) ??
    faultDuring(failure, log) ??
    log.faults.findLast(({ atMs }) => atMs <= first.callMs)
  );
}

/** The first fault since the last write that was served. */
export function faultDuring({ before, first }: Interruption, { faults }: FaultLog): Fault | undefined {
  return faults.find(({ atMs }) => atMs > before.callMs && atMs <= (first.retMs ?? first.callMs));
}
