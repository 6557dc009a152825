import { createReportedWrites, type ReportedWrites } from "../../lib/cluster/trace/summaries/expand";
import { type RowText, withoutDittos } from "../../lib/protocol/clock-row";
import type { LabCode, Outsider, PodId, SiteId } from "../../lib/protocol/ids";
import { limits } from "../../lib/protocol/limits";
import type { TraceBody, TraceEvent, TraceTotals } from "../../lib/protocol/trace";
import type { TraceLine, TraceReply } from "../../lib/protocol/trace-summary";
import type { ServerClock } from "../clock";
import { chunkOf, countEvents, type LabStore, type TraceChunk, type TraceSummary } from "../store/lab-store";
import { takeIn } from "./trace-intake";
import { createTraceValidator, type TraceValidatorOptions } from "./trace-validation";

/** A pod's trace: events reported by its seats and observed by the server. */
export type PodTrace = {
  /** Records an event of the coordinator or the edge. */
  readonly record: (site: Outsider, body: TraceBody) => void;
  /**
   * Stores a seat's batch, skipping duplicates. Resolves to the site's highest stored event number (`e`), up to which
   * the seat may discard. An empty batch queries the highest number received. Resolves to null if the numbers jump
   * further than a seat can buffer: storing them would make the next holder's real events look like duplicates.
   * `rows` holds the vector clocks of events that carry none. A summary is stored only up to the first write that
   * nobody has reported, so the stored trace can always be expanded.
   */
  readonly accept: (
    site: SiteId,
    lines: readonly TraceLine[],
    rows?: readonly string[],
  ) => Promise<TraceReply | null>;
  /** The site says that `e` is its last event up to `atMs`. That counts only if the event has arrived. */
  readonly mark: (site: SiteId, e: number, atMs: number) => void;
  /** Ms since the pod began. */
  readonly nowMs: () => number;
  /** Writes pending events. */
  readonly flush: () => Promise<void>;
  readonly close: () => Promise<void>;
};

export type PodTraceOptions = Omit<TraceValidatorOptions, "startedAtMs"> & {
  readonly store: LabStore;
  readonly lab: LabCode;
  readonly pod: PodId;
  readonly openedAtMs: number;
  readonly clock: ServerClock;
  readonly summary: TraceSummary;
  readonly onEvents: (events: readonly TraceEvent[]) => void;
  readonly onMark?: (site: SiteId, atMs: number) => void;
  readonly onError: (error: unknown) => void;
  /** Totals for the whole run, which outlive trimmed events. Nothing is trimmed while this returns null. */
  readonly counted: () => TraceTotals | null;
  /** Maximum events retained. Defaults to `limits.traceEventsPerPod`; tests lower it. */
  readonly keep?: number;
};

/** Batched events compress to a tenth of their size. */
const flushEveryMs = 500;
/**
 * The largest accepted jump in event numbers: what a seat may have buffered when the server loses its latest writes.
 */
const maxSequenceJump = 20_000;
/**
 * Buffer limit while the store rejects writes. Beyond it, seats retain their own events and the oldest here are
 * dropped.
 */
const maxBufferedEvents = 20_000;

/** Buffers events and writes them in batches, off the critical path. */
export function createPodTrace(options: PodTraceOptions): PodTrace {
  const { store, lab, pod, clock } = options;
  const keep = options.keep ?? limits.traceEventsPerPod;
  const nowMs = () => clock.wall() - options.openedAtMs;
  const validator = createTraceValidator({ ...options, startedAtMs: nowMs() });
  /** Each site's highest event number received (`lastE`) and stored (`storedE`). */
  const lastE = new Map(Object.entries(options.summary.lastE));
  const storedE = new Map(lastE);
  /** Sites that have sent a batch since this server started. */
  const reportingSites = new Set<SiteId>();
  /** Null until the first summary arrives, so that small pods do not pay for it. */
  let reported: ReportedWrites | null = null;
  let storedCount = options.summary.events;
  let waiting: TraceChunk[] = [];
  let eventsWaiting = 0;
  /** Whether the note for the upcoming trim has been recorded. */
  let isNoted = false;
  let written: Promise<void> = Promise.resolve();
  let nextFlush = createDeferred();
  // Stagger the flushes. All pods open together at start-up, and simultaneous writes would delay heartbeats.
  let cancelFlush = clock.after(flushEveryMs * clock.random(), flushAgain);

  function add(
    events: readonly TraceEvent[],
    lines: readonly TraceLine[] = events,
    rows?: readonly RowText[],
  ): void {
    if (events.length === 0) return;
    const chunk = chunkOf(lines, rows);
    lastE.set(chunk.site, chunk.lastE);
    waiting.push(chunk);
    eventsWaiting += chunk.events;
    options.onEvents(events);
  }

  function record(site: Outsider, body: TraceBody): void {
    const e = (lastE.get(site) ?? 0) + 1;
    const wallMs = clock.wall();
    const hlc: TraceEvent["hlc"] = [Math.floor(wallMs), 0];
    const event: TraceEvent = { site, e, vc: { [site]: e }, atMs: nowMs(), errMs: 0, wallMs, hlc, ...body };
    validator.recordTrusted(event);
    add([event]);
  }

  /**
   * False for a batch after a gap: the missing events were lost on the way and are sent again, and they would be
   * skipped as known if this batch were stored first. Only the first batch of a site since the server started may
   * follow a gap: a power cut has lost those events in the store, and the seat no longer has them.
   */
  function isContiguous(site: SiteId, lines: readonly TraceLine[], last: number): boolean {
    return !reportingSites.has(site) || (lines[0]?.e ?? 0) <= last + 1;
  }

  /** Returns the numbers of the events that the site has to resend in full. */
  function addBatch(site: SiteId, lines: readonly TraceLine[], rows: readonly string[]): readonly number[] {
    if (lines.some(({ kind }) => kind === "applied")) reported ??= createReportedWrites();
    const { events, unknown, linesOf } = takeIn(lines, lastE.get(site) ?? 0, reported);
    if (events.length > 0 || unknown.length === 0) reportingSites.add(site);
    const accepted = validator.validate(site, events);
    const stored = linesOf(accepted);
    for (const line of stored) if (line.kind !== "applied") reported?.add(line);
    add(accepted, stored, rowsOf(stored, lines, withoutDittos(rows)));
    return unknown;
  }

  function flushAgain(): void {
    cancelFlush = clock.after(flushEveryMs, flushAgain);
    void flush();
  }

  function flush(): Promise<void> {
    const thisFlush = nextFlush;
    nextFlush = createDeferred();
    written = written.then(write).catch(options.onError).then(thisFlush.complete);
    return written;
  }

  /** If the store rejects a batch, it stays unacknowledged and is retried on the next flush. */
  async function write(): Promise<void> {
    if (waiting.length === 0) return;
    const isFull = noteIfFull();
    const batch = waiting;
    waiting = [];
    eventsWaiting = 0;
    try {
      await store.appendTrace(lab, pod, batch);
    } catch (error) {
      waiting = latest([...batch, ...waiting]);
      eventsWaiting = countEvents(waiting);
      throw error;
    }
    for (const chunk of batch) storedE.set(chunk.site, chunk.lastE);
    storedCount += countEvents(batch);
    if (!isFull) return;
    storedCount -= await store.trimTrace(lab, pod, Math.floor(keep * 0.9));
    isNoted = false;
  }

  /** Records the totals in a note before trimming, so that a restarted server can continue from them. */
  function noteIfFull(): boolean {
    if (isNoted) return true;
    const counted = storedCount + eventsWaiting > keep ? options.counted() : null;
    if (counted === null) return false;
    isNoted = true;
    const text = `A trace keeps its last ${keep} events, so the oldest were dropped at this point.`;
    record("coordinator", { kind: "note", text, counted });
    return true;
  }

  return {
    record,
    // Not async: that would retain the events until they are stored, through a dozen garbage collections.
    accept(site, lines, rows = []) {
      const last = lastE.get(site) ?? 0;
      if (lines.some(({ e }) => e > last + maxSequenceJump)) return Promise.resolve(null);
      if (eventsWaiting < maxBufferedEvents && isContiguous(site, lines, last)) {
        const unknown = addBatch(site, lines, rows);
        if (unknown.length > 0) return Promise.resolve(unknown);
      }
      // An empty batch asks for the last number received, stored or not: the seat's next event gets the one after it.
      if (lines.length === 0) return Promise.resolve(last);
      return nextFlush.promise.then(() => storedE.get(site) ?? 0);
    },
    mark: (site, e, atMs) => void (e <= (lastE.get(site) ?? 0) && options.onMark?.(site, atMs)),
    nowMs,
    flush,
    async close() {
      cancelFlush();
      await flush();
    },
  };
}

/** The newest chunks that fit in the buffer. */
function latest(chunks: readonly TraceChunk[]): TraceChunk[] {
  let events = 0;
  const first = chunks.findLastIndex((chunk) => {
    events += chunk.events;
    return events > maxBufferedEvents;
  });
  return chunks.slice(first + 1);
}

/** The vector clock of each stored line: that of the sent line from which it came. */
function rowsOf(
  stored: readonly TraceLine[],
  sent: readonly TraceLine[],
  rows: readonly RowText[],
): RowText[] {
  let at = 0;
  return stored.map(({ e }) => {
    while ((sent[at + 1]?.e ?? Number.POSITIVE_INFINITY) <= e) at += 1;
    return rows[at];
  });
}

function createDeferred(): { readonly promise: Promise<void>; readonly complete: () => void } {
  let complete = (): void => {};
  const promise = new Promise<void>((resolve) => {
    complete = resolve;
  });
  return { promise, complete: () => complete() };
}
