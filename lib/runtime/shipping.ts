import { jsonBytes } from "../kernel/json";
import { every, type Timing } from "../net/timing";
import { withDittos } from "../protocol/clock-row";
import { limits } from "../protocol/limits";
import type { TraceEvent } from "../protocol/trace";

/** Takes a site's trace to the server in batches: seldom, but at once where the class waits to see it. */
export type Shipping = {
  readonly isFull: () => boolean;
  /** More events are waiting than one batch holds, as when the site is offline. */
  readonly isBehind: () => boolean;
  /** `row`: its vector clock (`protocol/clock-row.ts`). */
  readonly add: (event: TraceEvent, row: string) => void;
  /** What was added last is not to wait for its turn. */
  readonly hurry: () => void;
  /** The server keeps everything up to number `upTo`. */
  readonly stored: (upTo: number) => void;
  /** Ships what has not gone out yet, without waiting for an answer: the page is going away. */
  readonly flush: () => void;
  readonly close: () => void;
};

export type ShippingOptions = {
  readonly timing: Timing;
  /** Sends a batch that fits one frame; the answer comes by `stored`. Called again with the same events until then. */
  readonly ship: (events: readonly TraceEvent[], rows: readonly string[]) => void;
  /**
   * Names the present connection. Null while there is none, or where no batch is ever urgent. A batch in flight may
   * be lost with its connection.
   */
  readonly line: () => string | null;
  /** Events that an earlier page of this site recorded and could not send. */
  readonly unsent?: readonly RecordedEvent[];
};

/** An event and its vector clock (`protocol/clock-row.ts`). */
export type RecordedEvent = { readonly event: TraceEvent; readonly row: string };

const batchMax = 500;
/**
 * Most of the trace is read only after the run, and each batch of each tab costs the server: so they are sent seldom.
 */
export const shipEveryMs = 1_000;
/**
 * The outcomes of the student's own operations are sent sooner: the class watches its votes being counted on the
 * wall.
 */
const hurryMs = 30;
/** No thumb has more between two ticks. What a script does beyond them waits for its turn. */
const hurriedMost = 20;
/** A batch without an answer goes out again after this. */
const resendMs = 2_000;
const backlogMax = 20_000;
/**
 * More events than this between two ticks come from a script. None is urgent then: the processor is for its writes.
 */
const floodEvents = 2_000;
/** Back-pressure: in such a flood the next batch waits for this many times the round trip of the last one. */
const floodRests = 4;

/** Starts with nothing to ship. Events come with numbers that have no gaps. */
export function createShipping({ timing, ship: send, line, unsent = [] }: ShippingOptions): Shipping {
  let backlog = [...unsent];
  let shippedUpTo = 0;
  let shippedAt = 0;
  /**
   * The connection over which the server last acknowledged a batch. Only there may a batch overtake one that is not
   * acknowledged: a server that has just started accepts a first batch after a gap, and would then skip the events of
   * the gap as known.
   */
  let answeredOver = line();
  /** The last batch had no room for all. In a class of forty, fifty writes fill one. */
  let wasFull = false;
  let isHurrying = false;
  let sinceTick = 0;
  let hurried = 0;
  let isFlooded = false;
  let restsUntil = 0;
  const stop = every(timing, shipEveryMs, tick);

  function isFull(): boolean {
    return backlog.length >= backlogMax;
  }

  function tick(): void {
    isFlooded = sinceTick > floodEvents || isFull();
    sinceTick = 0;
    hurried = 0;
    if (timing.now() >= restsUntil) ship();
  }

  /** One batch at a time; one without an answer goes out again. */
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
    // A batch that overtakes does not put off the next try of one without an answer.
    if (e === first?.e) shippedAt = timing.now();
    shippedUpTo = last.e;
    wasFull = start + batch.length < backlog.length;
    send(
      batch.map(({ event }) => event),
      withDittos(batch.map(({ row }) => row)),
    );
  }

  function hurry(): void {
    hurried += 1;
    if (isHurrying || hurried > hurriedMost || isFlooded || line() === null) return;
    isHurrying = true;
    timing.after(hurryMs, () => {
      isHurrying = false;
      const isWaiting = shippedUpTo >= (backlog[0]?.event.e ?? 1);
      if (!isWaiting) ship();
      else if (answeredOver === line()) shipFrom(shippedUpTo + 1);
    });
  }

  /** Numbers have no gaps, so the first number says where each event stands. */
  function stored(upTo: number): void {
    answeredOver = line();
    const first = backlog[0]?.event;
    if (first === undefined || upTo < first.e) return;
    backlog = backlog.slice(upTo - first.e + 1);
    // A long backlog does not wait for the next tick; a trickle does, or every event would travel alone.
    if (isFlooded) rest(floodRests * (timing.now() - shippedAt));
    else if (wasFull || backlog.length >= batchMax / 2) ship();
  }

  function rest(ms: number): void {
    restsUntil = timing.now() + ms;
    timing.after(ms, ship);
  }

  return {
    isFull,
    isBehind: () => backlog.length > batchMax,
    add(event, row) {
      sinceTick += 1;
      backlog.push({ event, row });
    },
    hurry,
    stored,
    flush: () => shipFrom(shippedUpTo + 1),
    close: stop,
  };
}

/** As many of the events as fit one batch. One too large for any is shipped as a note in its place. */
export function firstBatch(backlog: readonly RecordedEvent[], start = 0): readonly RecordedEvent[] {
  const batch: RecordedEvent[] = [];
  let bytes = 2;
  for (const recorded of backlog.slice(start, start + batchMax)) {
    const { event, row } = recorded;
    const size = jsonBytes(event) + row.length + '"",,'.length;
    if (bytes + size > limits.traceBatchBytes) {
      if (batch.length === 0) return [{ event: tooLarge(event, size), row }];
      break;
    }
    bytes += size;
    batch.push(recorded);
  }
  return batch;
}

function tooLarge({ site, e, vc, atMs, errMs, wallMs, hlc, kind }: TraceEvent, size: number): TraceEvent {
  const text = `An event of kind ${kind} was too large to ship: ${size} bytes.`;
  return { site, e, vc, atMs, errMs, wallMs, hlc, kind: "note", text };
}
