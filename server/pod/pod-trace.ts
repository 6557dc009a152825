import { type RowText, withoutDittos } from "../../lib/protocol/clock-row";
import type { LabCode, Outsider, PodId, SiteId } from "../../lib/protocol/ids";
import { limits } from "../../lib/protocol/limits";
import type { Counted, TraceBody, TraceEvent } from "../../lib/protocol/trace";
import type { ServerClock } from "../clock";
import { chunkOf, countEvents, type LabStore, type TraceChunk, type TraceSummary } from "../store/lab-store";
import { createTestimony, type TestimonyOptions } from "./testimony";

/** The evidence of one pod: what its seats report of themselves, and what the server saw. */
export type PodTrace = {
  /** Records what the server itself observed, as the coordinator or as the world's clients. */
  readonly record: (site: Outsider, body: TraceBody) => void;
  /**
   * Stores a seat's batch and resolves to the highest event number (`e`) that is stored of this site: the seat may
   * forget everything up to there. Events that are stored already are skipped. An empty batch asks for the highest
   * number received. Null refuses numbers that jump ahead by more than a seat can have waiting: once they were
   * stored, the honest numbers of whoever runs this site next would be skipped as known. `rows`: the vector
   * clocks of the events, where they do not bring their own.
   */
  readonly accept: (
    site: SiteId,
    events: readonly TraceEvent[],
    rows?: readonly string[],
  ) => Promise<number | null>;
  /** Ms since the pod began. */
  readonly nowMs: () => number;
  /** Writes what waits. */
  readonly flush: () => Promise<void>;
  readonly close: () => Promise<void>;
};

export type PodTraceOptions = Omit<TestimonyOptions, "knowsSinceMs"> & {
  readonly store: LabStore;
  readonly lab: LabCode;
  readonly pod: PodId;
  readonly openedAtMs: number;
  readonly clock: ServerClock;
  readonly summary: TraceSummary;
  readonly onEvents: (events: readonly TraceEvent[]) => void;
  readonly onError: (error: unknown) => void;
  /**
   * The figures of the whole run, which outlive events that are trimmed; null until they are known, and nothing may
   * be trimmed.
   */
  readonly counted: () => Counted | null;
  /** Most events kept; `limits.traceEventsPerPod` unless a test wants fewer. */
  readonly keep?: number;
};

/** Events are written together: many at once take a tenth of the room that one by one they would. */
const flushEveryMs = 500;
/**
 * The largest jump in event numbers that is accepted: what a seat may have waiting when the server loses its last
 * moments.
 */
const numbersAheadMost = 20_000;
/**
 * While the store refuses writes, at most so many events wait here: then seats keep theirs, and the oldest are
 * dropped.
 */
const waitingMost = 20_000;

/** Collects events and writes them in batches, off the path of everything live. */
export function createPodTrace(options: PodTraceOptions): PodTrace {
  const { store, lab, pod, clock } = options;
  const keep = options.keep ?? limits.traceEventsPerPod;
  const nowMs = () => clock.wall() - options.openedAtMs;
  const testimony = createTestimony({ ...options, knowsSinceMs: nowMs() });
  /** The highest number of each site that has come, and of those that are stored. */
  const lastE = new Map(Object.entries(options.summary.lastE));
  const storedE = new Map(lastE);
  /** Sites that have told something since this server began. */
  const heard = new Set<SiteId>();
  let held = options.summary.events;
  let waiting: TraceChunk[] = [];
  let eventsWaiting = 0;
  /** The trace says already that its oldest events were trimmed. */
  let isNoted = false;
  let written: Promise<void> = Promise.resolve();
  let next = createTurn();
  // After a start all pods begin at once: each writes at a moment of its own, or together they hold up every heartbeat.
  let flushing = setTimeout(flushAgain, flushEveryMs * Math.random());

  function add(events: readonly TraceEvent[], rows?: readonly RowText[]): void {
    if (events.length === 0) return;
    const chunk = chunkOf(events, rows);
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
    testimony.know(event);
    add([event]);
  }

  /**
   * False for a batch after a gap: the missing events were lost on the way and are sent again, and they would be
   * skipped as known if this batch were stored first. Only the first batch of a site since the server started may
   * follow a gap: a power cut has lost those events in the store, and the seat no longer has them.
   */
  function follows(site: SiteId, events: readonly TraceEvent[], last: number): boolean {
    return !heard.has(site) || (events[0]?.e ?? 0) <= last + 1;
  }

  function flushAgain(): void {
    flushing = setTimeout(flushAgain, flushEveryMs);
    void flush();
  }

  function flush(): Promise<void> {
    const turn = next;
    next = createTurn();
    written = written.then(write).catch(options.onError).then(turn.come);
    return written;
  }

  /** Events that the store refuses are kept for the next attempt, and are not acknowledged before. */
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
    held += countEvents(batch);
    if (!isFull) return;
    held -= await store.trimTrace(lab, pod, Math.floor(keep * 0.9));
    isNoted = false;
  }

  /**
   * Before the oldest events are trimmed, a note records the figures of all so far: a restarted server counts on from
   * there.
   */
  function noteIfFull(): boolean {
    if (isNoted) return true;
    const counted = held + eventsWaiting > keep ? options.counted() : null;
    if (counted === null) return false;
    isNoted = true;
    const text = `A trace keeps its last ${keep} events, so the oldest were dropped at this point.`;
    record("coordinator", { kind: "note", text, counted });
    return true;
  }

  return {
    record,
    // Not async: that would hold the events until they are stored, and let them outlive a dozen collections of garbage.
    accept(site, events, rows = []) {
      const last = lastE.get(site) ?? 0;
      if (events.some(({ e }) => e > last + numbersAheadMost)) return Promise.resolve(null);
      if (eventsWaiting < waitingMost && follows(site, events, last)) {
        heard.add(site);
        const firstE = events[0]?.e ?? 0;
        const believed = testimony.hear(site, firstOfEach(events, last));
        const whole = withoutDittos(rows);
        add(
          believed,
          believed.map(({ e }) => whole[e - firstE]),
        );
      }
      // An empty batch asks for the last number received, stored or not: the seat's next event gets the one after it.
      if (events.length === 0) return Promise.resolve(last);
      return next.came.then(() => storedE.get(site) ?? 0);
    },
    nowMs,
    flush,
    async close() {
      clearTimeout(flushing);
      await flush();
    },
  };
}

/** As many of the last chunks as may wait. */
function latest(chunks: readonly TraceChunk[]): TraceChunk[] {
  let events = 0;
  const first = chunks.findLastIndex((chunk) => {
    events += chunk.events;
    return events > waitingMost;
  });
  return chunks.slice(first + 1);
}

/** The events after number `last`, each number once and rising: a batch is a tab's word, not a promise. */
function firstOfEach(events: readonly TraceEvent[], last: number): readonly TraceEvent[] {
  let highest = last;
  return events.filter(({ e }) => {
    if (e <= highest) return false;
    highest = e;
    return true;
  });
}

/** The next writing, for those who wait for it. */
function createTurn(): { readonly came: Promise<void>; readonly come: () => void } {
  let come = (): void => {};
  const came = new Promise<void>((resolve) => {
    come = resolve;
  });
  return { came, come: () => come() };
}
