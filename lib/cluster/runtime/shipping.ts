import { elideRepeats } from "../../protocol/clock-row";
import type { TraceEvent } from "../../protocol/trace";
import type { TraceLine, TraceReply } from "../../protocol/trace-summary";
import { every, type Timing } from "../net/timing";
import { type Batch, packBatch, type RecordedEvent } from "./trace-batch";

/** Uploads a site's trace in periodic batches, and sooner for events that the class is watching for. */
export type Shipping = {
  readonly isFull: () => boolean;
  /** More events are waiting than one batch holds, as when the site is offline. */
  readonly isBehind: () => boolean;
  /** `row` is the event's encoded vector clock. */
  readonly add: (event: TraceEvent, row: string) => void;
  /** Ships the latest event without waiting for the next tick. */
  readonly shipSoon: () => void;
  /** The same for a rare event, which is exempt from the limits on `shipSoon`. */
  readonly shipUrgent: () => void;
  /** Handles the server's reply to a batch. */
  readonly stored: (reply: TraceReply) => void;
  /** Ships unsent events without waiting for an acknowledgement, on page unload. */
  readonly flush: () => void;
  readonly close: () => void;
};

export type ShippingOptions = {
  readonly timing: Timing;
  /** Sends a batch that fits one frame. Retried until `stored` acknowledges it. */
  readonly ship: (lines: readonly TraceLine[], rows: readonly string[]) => void;
  /** Called after each periodic batch, and when there was nothing to send. */
  readonly onTick: () => void;
  /**
   * Id of the current connection. Null while disconnected, or to turn `shipSoon` off. A batch in flight may be
   * lost with its connection.
   */
  readonly connectionId: () => string | null;
  /** Events that an earlier page of this site recorded and could not send. */
  readonly unsent?: readonly RecordedEvent[];
};

const maxBatchEvents = 500;
/** Batches are infrequent because each costs the server and most of the trace is read only after the run. */
export const shipEveryMs = 1_000;
/** Delay for the outcomes of a student's own operations, which the projector shows live. */
const urgentDelayMs = 30;
/** More urgent events per tick than a person can tap. Any beyond this wait for the tick. */
const maxUrgentPerTick = 20;
/** How long the author of a write usually needs to report it, so that a summary can refer to it. */
const authorLeadMs = 200;
/** Retry timeout for an unacknowledged batch. */
const resendMs = 2_000;
/** Behind a batch that has been in flight for this long, another would only lengthen the queue that heartbeats share. */
const congestedMs = 500;
const maxBacklog = 20_000;
/** More events per tick than this imply a script. Urgent shipping then stops, leaving the CPU for writes. */
const floodEvents = 2_000;
/** Back-pressure: during a flood, wait this multiple of the last batch's round trip. */
const floodBackoffFactor = 4;

/** Events must be added with consecutive numbers. While `summarises`, `apply` events are sent as summaries. */
export function createShipping(
  { timing, ship: send, onTick, connectionId, unsent = [] }: ShippingOptions,
  summarises: () => boolean,
): Shipping {
  let backlog: (RecordedEvent & { readonly addedAt?: number; sentAt?: number })[] = [...unsent];
  /** The numbers of the `apply` events whose writes the server may not know. */
  let inFull = new Set<number>();
  let shippedUpTo = 0;
  let shippedAt = 0;
  /**
   * The connection that carried the last acknowledgement. Batches may be pipelined only on it: a restarted server
   * accepts a first batch after a gap, and would then discard the gap's events as duplicates.
   */
  let ackedConnection = connectionId();
  /** The last batch could not hold the whole backlog, or an urgent one had to wait. */
  let isMoreDue = false;
  let isUrgentScheduled = false;
  let sinceTick = 0;
  let urgentCount = 0;
  let isFlooded = false;
  let backoffUntil = 0;
  const stop = every(timing, shipEveryMs, tick);

  function isFull(): boolean {
    return backlog.length >= maxBacklog;
  }

  function tick(): void {
    isFlooded = sinceTick > floodEvents || isFull();
    sinceTick = 0;
    urgentCount = 0;
    if (timing.now() >= backoffUntil) ship();
    onTick();
  }

  /** Sends the next batch, or resends an unacknowledged one after the timeout. */
  function ship(): void {
    const first = backlog[0]?.event;
    if (first === undefined) return;
    if (shippedUpTo >= first.e && timing.now() - shippedAt < resendMs) return;
    shipFrom(first.e);
  }

  /** True for an `apply` whose write is probably still on its way from the author to the server. */
  function isEarly({ event, addedAt = Number.NEGATIVE_INFINITY }: (typeof backlog)[number]): boolean {
    return summarises() && event.kind === "apply" && timing.now() - addedAt < authorLeadMs;
  }

  /** Early events at the end of the backlog wait for the next batch. */
  function dueCount(): number {
    return backlog.findLastIndex((each) => !isEarly(each)) + 1;
  }

  function shipFrom(e: number, end = dueCount()): void {
    const firstE = backlog[0]?.event.e ?? e;
    const start = Math.max(0, e - firstE);
    const { lines, rows, events } = packBatch(
      backlog.slice(start, Math.min(end, start + maxBatchEvents)),
      (apply) => summarises() && !inFull.has(apply.e),
    );
    const first = backlog[start];
    if (events === 0 || first === undefined) return;
    first.sentAt ??= timing.now();
    // A pipelined batch does not reset the retry timeout of an earlier one.
    if (e === firstE) shippedAt = timing.now();
    shippedUpTo = firstE + start + events - 1;
    isMoreDue = start + events < end;
    send(lines, elideRepeats(rows));
  }

  /** No reply can be awaited, so the site's own events must not depend on a summary that the server may return. */
  function flush(): void {
    for (const { event } of backlog.slice(0, dueCount()).filter(isEarly)) inFull.add(event.e);
    shipFrom(shippedUpTo + 1, backlog.length);
  }

  function shipSoon(): void {
    urgentCount += 1;
    if (urgentCount <= maxUrgentPerTick && connectionId() !== null) scheduleUrgent();
  }

  function scheduleUrgent(): void {
    if (isUrgentScheduled || isFlooded) return;
    isUrgentScheduled = true;
    timing.after(urgentDelayMs, () => {
      isUrgentScheduled = false;
      const isWaiting = shippedUpTo >= (backlog[0]?.event.e ?? 1);
      if (!isWaiting) ship();
      else if (timing.now() - (backlog[0]?.sentAt ?? shippedAt) > congestedMs) isMoreDue = true;
      else if (ackedConnection === connectionId()) shipFrom(shippedUpTo + 1);
    });
  }

  function resendInFull(numbers: readonly number[]): void {
    inFull = new Set(numbers.concat([...inFull].filter((e) => e >= (backlog[0]?.event.e ?? 0))));
    const from = Math.min(...numbers);
    shippedUpTo = from - 1;
    shipFrom(from);
  }

  /** Event numbers are consecutive, so they map directly to backlog indexes. */
  function stored(upTo: number): void {
    ackedConnection = connectionId();
    const first = backlog[0]?.event;
    if (first === undefined || upTo < first.e) return;
    backlog = backlog.slice(upTo - first.e + 1);
    // Drain a long backlog immediately. A short one waits for the tick, or every event would be sent alone.
    if (isFlooded) backOff(floodBackoffFactor * (timing.now() - shippedAt));
    else {
      // Progress restarts the retry timeout, or a site that always has a batch in flight would keep resending.
      shippedAt = timing.now();
      if (isMoreDue || backlog.length >= maxBatchEvents / 2) ship();
    }
  }

  function backOff(ms: number): void {
    backoffUntil = timing.now() + ms;
    timing.after(ms, ship);
  }

  return {
    isFull,
    isBehind: () => backlog.length > maxBatchEvents,
    add(event, row) {
      sinceTick += 1;
      backlog.push({ event, row, addedAt: timing.now() });
      // The other sites' summaries will refer to it.
      if (event.kind === "append" && summarises()) scheduleUrgent();
    },
    shipSoon,
    shipUrgent: scheduleUrgent,
    stored: (reply) => (typeof reply === "number" ? stored(reply) : resendInFull(reply)),
    flush,
    close: stop,
  };
}

/** The first events that fit one batch, all in full. */
export function firstBatch(backlog: readonly RecordedEvent[]): Batch {
  return packBatch(backlog.slice(0, maxBatchEvents), () => false);
}
