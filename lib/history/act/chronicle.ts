/** When things happened in a run: the bounded part of the trace that timelines and their figures are made from. */

import { everySiteWrites } from "../../protocol/deciders";
import type { ErrorCode } from "../../protocol/error-code";
import type { TraceEvent } from "../../protocol/trace";
import type { CompletedOp } from "../operations";
import { faultStartMs } from "../outages/absences";
import { isRead } from "../outcomes";

/** A completed operation, as its client saw it. `error` is null if it succeeded. */
export type Request = {
  readonly id: string;
  readonly session: string;
  readonly isRead: boolean;
  readonly fromMs: number;
  readonly toMs: number;
  readonly error: ErrorCode | null;
  readonly servedBy: string | null;
  readonly epoch: number;
};

export type Chronicle = {
  readonly add: (event: TraceEvent) => void;
  readonly ended: (operation: CompletedOp) => void;
  /** Faults, views, roles, detections and archives before `endMs`, in time order however late they were reported. */
  readonly events: (endMs: number) => readonly TraceEvent[];
  /** Only those made while the cluster was meant to have one primary. */
  readonly requests: () => readonly Request[];
  readonly appliedMs: (site: string, op: string) => number | undefined;
};

const maxEvents = 4_000;
const maxRequests = 20_000;

export function createChronicle(): Chronicle {
  const events: TraceEvent[] = [];
  const requests: Request[] = [];
  const applied: { readonly site: string; readonly op: string; readonly atMs: number }[] = [];
  let hasPrimary = false;
  return {
    add(event) {
      const { kind, site, atMs } = event;
      if (kind === "view") hasPrimary = !everySiteWrites(event.mode);
      if (kind === "apply" && hasPrimary) keep(applied, { site, op: event.op, atMs }, maxRequests);
      else if (kind === "fault") keep(events, { ...event, atMs: faultStartMs(event) }, maxEvents);
      else if (kind === "view" || kind === "role" || kind === "detect" || isArchive(event))
        keep(events, event, maxEvents);
    },
    ended({ call, end }) {
      if (!hasPrimary) return;
      const { id, session, servedBy, epoch } = end;
      const error = end.kind === "ok" ? null : end.error;
      keep(
        requests,
        { id, session, isRead: isRead(end.f), fromMs: call.atMs, toMs: end.atMs, error, servedBy, epoch },
        maxRequests,
      );
    },
    events: (endMs) => events.filter(({ atMs }) => atMs < endMs).sort((a, b) => a.atMs - b.atMs),
    requests: () => requests,
    appliedMs: (site, op) => applied.find((each) => each.site === site && each.op === op)?.atMs,
  };
}

/** Evicts in batches, because removing the head of a long array copies the rest. */
function keep<Item>(list: Item[], item: Item, limit: number): void {
  if (list.push(item) > limit) list.splice(0, limit / 10);
}

export const isAckedWrite = ({ isRead, error }: Request) => !isRead && error === null;

/** A trace records the archiving of a log segment only as a note. */
export const isArchive = (event: TraceEvent) => event.kind === "note" && event.text.includes("was archived");
