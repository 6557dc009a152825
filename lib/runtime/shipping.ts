import { jsonBytes } from "../kernel/json";
import { every, type Timing } from "../net/timing";
import { elideRepeats } from "../protocol/clock-row";
import { limits } from "../protocol/limits";
import type { TraceEvent } from "../protocol/trace";

/** Uploads a site's trace in periodic batches, and sooner for events that the class is watching for. */
export type Shipping = {
  readonly isFull: () => boolean;
  /** More events are waiting than one batch holds, as when the site is offline. */
  readonly isBehind: () => boolean;
  /** `row` is the event's encoded vector clock. */
  readonly add: (event: TraceEvent, row: string) => void;
  /** Ships the latest event without waiting for the next tick. */
  readonly shipSoon: () => void;
  /** Acknowledges that the server has stored all events up to `upTo`. */
  readonly stored: (upTo: number) => void;
  /** Ships unsent events without waiting for an acknowledgement, on page unload. */
  readonly flush: () => void;
  readonly close: () => void;
};

export type ShippingOptions = {
  readonly timing: Timing;
  /** Sends a batch that fits one frame. Retried until `stored` acknowledges it. */
  readonly ship: (events: readonly TraceEvent[], rows: readonly string[]) => void;
  /**
   * Id of the current connection. Null while disconnected, or if no batch is ever urgent. A batch in flight may be
   * lost with its connection.
   */
  readonly line: () => string | null;
  /** Events that an earlier page of this site recorded and could not send. */
  readonly unsent?: readonly RecordedEvent[];
};

/** An event and its encoded vector clock. */
export type RecordedEvent = { readonly event: TraceEvent; readonly row: string };

const maxBatchEvents = 500;
/** Batches are infrequent because each costs the server and most of the trace is read only after the run. */
export const shipEveryMs = 1_000;
/** Delay for the outcomes of a student's own operations, which the projector shows live. */
const urgentDelayMs = 30;
/** More urgent events per tick than a person can tap. Any beyond this wait for the tick. */
const maxUrgentPerTick = 20;
/** Retry timeout for an unacknowledged batch. */
const resendMs = 2_000;
const maxBacklog = 20_000;
/** More events per tick than this imply a script. Urgent shipping then stops, leaving the CPU for writes. */
const floodEvents = 2_000;
/** Back-pressure: during a flood, wait this multiple of the last batch's round trip. */
const floodBackoffFactor = 4;

/** Events must be added with consecutive numbers. */
export function createShipping({ timing, ship: send, line, unsent = [] }: ShippingOptions): Shipping {
  let backlog = [...unsent];
  let shippedUpTo = 0;
  let shippedAt = 0;
  /**
   * The connection that carried the last acknowledgement. Batches may be pipelined only on it: a restarted server
   * accepts a first batch after a gap, and would then discard the gap's events as duplicates.
   */
  let ackedConnection = line();
  /** The last batch could not hold the whole backlog. With forty sites, fifty writes fill one. */
  let wasFull = false;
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
  }

  /** Sends the next batch, or resends an unacknowledged one after the timeout. */
  function ship(): void {
    const first = backlog[0]?.event;
    if (first === undefined) return;
    if (shippedUpTo >= first.e && timing.now() - shippedAt < resendMs) return;
    shipFrom(first.e);
  }

  function shipFrom(e: number): void {
    const first = backlog[0]?.event;
    const start = Math.max(0, e - (first?.e ?? e));
    const batch = firstBatch(backlog, start);
    const last = batch.at(-1)?.event;
    if (last === undefined) return;
    // A pipelined batch does not reset the retry timeout of an earlier one.
    if (e === first?.e) shippedAt = timing.now();
    shippedUpTo = last.e;
    wasFull = start + batch.length < backlog.length;
    send(
      batch.map(({ event }) => event),
      elideRepeats(batch.map(({ row }) => row)),
    );
  }

  function shipSoon(): void {
    urgentCount += 1;
    if (isUrgentScheduled || urgentCount > maxUrgentPerTick || isFlooded || line() === null) return;
    isUrgentScheduled = true;
    timing.after(urgentDelayMs, () => {
      isUrgentScheduled = false;
      const isWaiting = shippedUpTo >= (backlog[0]?.event.e ?? 1);
      if (!isWaiting) ship();
      else if (ackedConnection === line()) shipFrom(shippedUpTo + 1);
    });
  }

  /** Event numbers are consecutive, so they map directly to backlog indexes. */
  function stored(upTo: number): void {
    ackedConnection = line();
    const first = backlog[0]?.event;
    if (first === undefined || upTo < first.e) return;
    backlog = backlog.slice(upTo - first.e + 1);
    // Drain a long backlog immediately. A short one waits for the tick, or every event would be sent alone.
    if (isFlooded) backOff(floodBackoffFactor * (timing.now() - shippedAt));
    else if (wasFull || backlog.length >= maxBatchEvents / 2) ship();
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
      backlog.push({ event, row });
    },
    shipSoon,
    stored,
    flush: () => shipFrom(shippedUpTo + 1),
    close: stop,
  };
}

/** The events from `start` that fit one batch. An oversized event is replaced with a note. */
export function firstBatch(backlog: readonly RecordedEvent[], start = 0): readonly RecordedEvent[] {
  const batch: RecordedEvent[] = [];
  let bytes = 2;
  for (const recorded of backlog.slice(start, start + maxBatchEvents)) {
    const { event, row } = recorded;
    const size = jsonBytes(event) + row.length + '"",,'.length;
    if (bytes + size > limits.traceBatchBytes) {
      if (batch.length === 0) return [{ event: oversizeNote(event, size), row }];
      break;
    }
    bytes += size;
    batch.push(recorded);
  }
  return batch;
}

function oversizeNote({ site, e, vc, atMs, errMs, wallMs, hlc, kind }: TraceEvent, size: number): TraceEvent {
  const text = `An event of kind ${kind} was too large to ship: ${size} bytes.`;
  return { site, e, vc, atMs, errMs, wallMs, hlc, kind: "note", text };
}
