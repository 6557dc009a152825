import { every, type Timing } from "../../cluster/net/timing";
import { createHeap } from "../../kernel/heap";
import type { ClaimReply, SocketAuth } from "../../protocol/lab/wire";
import { createSiteClock, platformReadings, type SiteClock } from "./clock";
import { type Connection, type ConnectionEvents, createConnection } from "./connection";

/** A seat's server connection, synced clock and timers. It outlives the seat's individual sites. */
export type SeatConnection = Connection & {
  /** The current credentials. The incarnation increases each time the site starts. */
  readonly auth: () => SocketAuth & { readonly as: "seat" };
  readonly setIncarnation: (incarnation: number) => void;
  /** Retries a request until it returns non-null, to ride out server outages. */
  readonly retryUntilAnswered: <T>(request: () => Promise<T | null>) => Promise<T>;
  readonly clock: SiteClock;
  /** Compares the clock with the server's now. */
  readonly syncClock: () => Promise<void>;
  readonly timing: Timing;
};

const retryMs = 500;

/** As in `useLaptop`. */
const minMapHeightPx = 576;

/** Nothing is connected before `open`. */
export function createSeatConnection(claim: ClaimReply, events: ConnectionEvents): SeatConnection {
  const { code, seatId, secret } = claim;
  let { incarnation } = claim;
  const clock = createSiteClock(platformReadings);
  const timing = createWorkerTiming(clock.raw);
  const isPhone = Math.min(screen.width, screen.height) < minMapHeightPx;
  const auth = () => ({ as: "seat", code, seatId, secret, incarnation, isPhone }) as const;
  const connection = createConnection(auth, {
    ...events,
    onConnectionChange(connected, sinceMs) {
      if (connected) {
        clock.resync();
        void sync.burst();
      }
      events.onConnectionChange(connected, sinceMs);
    },
  });
  const sync = createClockSync(clock, connection.fetchServerTime, timing);

  return {
    ...connection,
    auth,
    clock,
    timing,
    syncClock: sync.burst,
    setIncarnation(next) {
      incarnation = next;
    },
    async retryUntilAnswered(request) {
      for (;;) {
        const answer = await request();
        if (answer !== null) return answer;
        await new Promise<void>((resolve) => timing.after(retryMs, resolve));
      }
    },
    close() {
      sync.close();
      connection.close();
      timing.close();
    },
  };
}

/** Keeps a site's clock in step with the server's. */
type ClockSync = {
  /** Takes several samples at once, after connecting or waking up. */
  readonly burst: () => Promise<void>;
  readonly close: () => void;
};

const samplesInBurst = 5;
const everyMs = 10_000;

/** `request` fetches the server's time, or null if there is no reply. */
function createClockSync(clock: SiteClock, request: () => Promise<number | null>, timing: Timing): ClockSync {
  let closed = false;

  async function sample(): Promise<void> {
    const sent = clock.raw();
    const wallMs = await request();
    if (wallMs !== null && !closed) clock.sample({ sent, received: clock.raw(), wallMs });
  }

  const stop = every(timing, everyMs, () => void sample());
  return {
    burst: async () => {
      for (let n = 0; n < samplesInBurst && !closed; n += 1) await sample();
    },
    close: () => {
      closed = true;
      stop();
    },
  };
}

/** The Worker only wakes the page. Callbacks run on the main thread, so a hung page still stops its heartbeats. */
const workerSource = `
let alarm;
onmessage = ({ data: ms }) => {
  clearTimeout(alarm);
  alarm = setTimeout(() => postMessage(null), ms);
};`;

type WorkerTiming = Timing & { readonly close: () => void };

/** `n` breaks ties; `run` is null once cancelled. */
type Timer = { readonly at: number; readonly n: number; run: (() => void) | null };

/**
 * A hidden tab's timers slow to once a second, or once a minute without an open data channel, so its site would miss
 * heartbeats and be declared dead. A Worker's timers are not throttled.
 *
 * These timers therefore use a Worker, which wakes the page for the earliest one. It is created from a
 * blob, so the CSP needs only `worker-src blob:`. It is messaged only when the wake-up moves earlier, since most
 * timers are deadlines that get cancelled. Falls back to `setTimeout` without a Worker.
 */
export function createWorkerTiming(now: () => number): WorkerTiming {
  const timers = createHeap<Timer>((a, b) => a.at < b.at || (a.at === b.at && a.n < b.n));
  let worker = startWorker();
  let timerCount = 0;
  let wakeAt = Number.POSITIVE_INFINITY;
  let closed = false;

  if (worker !== null) {
    worker.onmessage = wake;
    // A CSP violation may surface only after construction. Fall back to `setTimeout`.
    worker.onerror = () => {
      worker = null;
      wakeAt = Number.POSITIVE_INFINITY;
      arm();
    };
  }

  /** The earliest timer that has not been cancelled. */
  function first(): Timer | undefined {
    while (timers.peek()?.run === null) timers.pop();
    return timers.peek();
  }

  function arm(): void {
    const next = first();
    if (closed || next === undefined || next.at >= wakeAt) return;
    wakeAt = next.at;
    const ms = Math.max(0, next.at - now());
    if (worker === null) setTimeout(wake, ms);
    else worker.postMessage(ms);
  }

  /** Runs the due timers. Any that they schedule wait for the next wake-up, even if already due. */
  function wake(): void {
    if (closed) return;
    // Until all have run, `arm` would ask for a wake-up for one of these very timers.
    wakeAt = Number.NEGATIVE_INFINITY;
    const dueAt = now();
    const last = timerCount;
    try {
      for (let due = first(); due !== undefined && due.at <= dueAt && due.n <= last; due = first()) {
        timers.pop();
        due.run?.();
      }
    } finally {
      wakeAt = Number.POSITIVE_INFINITY;
      arm();
    }
  }

  return {
    now,
    after: (ms, run) => {
      timerCount += 1;
      const timer: Timer = { at: now() + ms, n: timerCount, run };
      timers.push(timer);
      arm();
      return () => {
        timer.run = null;
      };
    },
    close: () => {
      closed = true;
      worker?.terminate();
    },
  };
}

function startWorker(): Worker | null {
  if (typeof Worker === "undefined") return null;
  try {
    // The URL is never revoked, because WebKit may fetch it after the constructor has returned.
    return new Worker(URL.createObjectURL(new Blob([workerSource], { type: "text/javascript" })));
  } catch {
    return null;
  }
}
