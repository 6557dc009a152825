/** The parts of a run that are both measured and drawn, so that a figure and its picture cannot disagree. */

import type { TraceEvent } from "../../protocol/trace";
import { failoversOf } from "../outages/failovers";
import { splitBrainOf } from "../outages/split-brain";
import type { Judge } from "../writes/judge";
import { isAckedWrite, type Request } from "./chronicle";
import type { Period } from "./load";

/** From the moment that the primary was declared dead, or else failed, until an operator promoted a site. */
export function operatorWaitOf(events: readonly TraceEvent[]): Period | null {
  let primary: string | null = null;
  let fromMs: number | null = null;
  for (const event of events) {
    if (event.kind === "view") primary = event.primary ?? primary;
    else if (event.kind === "detect" && event.target === primary && event.state === "dead")
      fromMs = event.atMs;
    else if (event.kind === "fault" && event.verb === "crash") fromMs ??= event.atMs;
    else if (event.kind === "fault" && event.verb === "promote" && fromMs !== null)
      return { fromMs, toMs: event.atMs };
  }
  return null;
}

/** The replacements of a healthy primary. In a failback it drains and hands over; in a false failover it is deposed. */
export function healthyChangesOf(events: readonly TraceEvent[]) {
  const views = events.filter((event) => event.kind === "view");
  const changes = failoversOf(events).filter(({ isFalse }) => isFalse);
  const failbacks = changes.filter(
    ({ from, epoch }) =>
      views.findLast((view) => view.primary === from && view.epoch < epoch)?.phase === "draining",
  );
  return { failbacks, falseFailovers: changes.filter((each) => !failbacks.includes(each)) };
}

/** Writes are dated by their append, so that a slow reply is not mistaken for a second primary. */
export function twoPrimariesOf(requests: readonly Request[], judge: Judge) {
  return splitBrainOf(
    requests
      .filter(isAckedWrite)
      .map((op) => ({ op, atMs: Math.min(judge.write(op.id)?.atMs ?? op.fromMs, op.toMs) })),
  );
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
