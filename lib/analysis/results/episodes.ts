/** The parts of a run that are both measured and drawn, so that a figure and its picture cannot disagree. */

import type { OutagePart } from "../../protocol/lab/result/parts";
import type { Outage } from "../../protocol/lab/snapshot";
import type { ExplainedChange } from "../history/cluster/causes";
import type { Interval } from "../history/interval";
import type { Request } from "./chronicle";

/** From the moment that the primary was declared dead, or else failed, until an operator promoted a site. */
export function operatorWaitOf(changes: readonly ExplainedChange[]): Interval | null {
  const { command, detectedMs, failedMs } = changes.find(({ kind }) => kind === "manual") ?? {};
  const fromMs = [detectedMs, failedMs].find((ms) => ms != null && ms <= (command?.atMs ?? 0));
  return command && fromMs != null ? { fromMs, toMs: command.atMs } : null;
}

/** From a `failback` command to the promotion of its site. Null without one. */
export function failbackMsOf(changes: readonly ExplainedChange[]): number | null {
  const { command, promotedMs } = changes.find((each) => each.command?.do === "failback") ?? {};
  return command && promotedMs != null ? promotedMs - command.atMs : null;
}

/** Splits an outage into detection, promotion and recovery time. Null if it is ongoing or included no failover. */
export function phasesOf(outage: Outage, changes: readonly ExplainedChange[]): OutagePart["phases"] {
  if (outage.firstOkMs === null) return null;
  const { lastOkMs, firstOkMs } = outage;
  const within = changes.filter(({ decidedMs }) => decidedMs >= lastOkMs && decidedMs <= firstOkMs);
  const decidedMs = within.at(-1)?.decidedMs;
  if (decidedMs === undefined || within.some(({ wasInterrupted }) => wasInterrupted)) return null;
  const noticedMs = Math.max(lastOkMs, within[0]?.detectedMs ?? decidedMs);
  return {
    noticedMs: noticedMs - lastOkMs,
    decidedMs: decidedMs - noticedMs,
    savedMs: firstOkMs - decidedMs,
  };
}

export type ReadBack = { readonly write: Request; readonly read: Request; readonly waitMs: number };

/** The slowest successful read since `sinceMs` by a client that had written, and that client's latest write. */
export function slowestReadBackOf(requests: readonly Request[], sinceMs: number): ReadBack | null {
  const writesBySession = new Map<string, Request[]>();
  let slowest: ReadBack | null = null;
  for (const request of requests.filter(({ error }) => error === null)) {
    const writes = writesBySession.get(request.session) ?? [];
    writesBySession.set(request.session, writes);
    const waitMs = request.toMs - request.fromMs;
    if (!request.isRead) writes.push(request);
    else if (request.fromMs >= sinceMs && (slowest === null || waitMs > slowest.waitMs)) {
      const write = writes.findLast(({ toMs }) => toMs <= request.fromMs);
      if (write !== undefined) slowest = { write, read: request, waitMs };
    }
  }
  return slowest;
}
