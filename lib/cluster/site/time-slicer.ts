import { limits } from "../../protocol/limits";
import type { Lane } from "../net/link";
import type { Timing } from "../net/timing";

/** Runs each kind of task in order, at once unless a backlog is being worked off. */
export type TimeSlicer = {
  /** Handles a peer's message. `bytes` is the memory that the task retains. */
  readonly run: (task: () => void, bytes?: number, lane?: Lane) => void;
  /** Starts a client's request once no message is waiting, or once it has waited so long that it will be rejected. */
  readonly admit: (task: Task["run"]) => void;
  /** True if a task has recently waited that long. */
  readonly isSlow: () => boolean;
  /** For when requests have waited too long at the edge instead. */
  readonly markSlow: () => void;
  readonly close: () => void;
};

type Task = { readonly run: (waitedMs: number) => void; readonly bytes: number; readonly since: number };

/** One frame, so that the page also stays responsive. */
const sliceMs = 16;
const maxPauseMs = 3 * sliceMs;
/** Beyond this the slicer stops yielding, which pushes back on the senders. */
const maxBacklogBytes = 32 * 1024 * 1024;
/** Long enough for the teacher to read the console's notice. */
const slowForMs = 15_000;

/**
 * Yields to timers after each slice of work, so that a site with seconds' worth of input still sends heartbeats.
 * Messages go before requests: they finish work that is under way, whereas each request causes more of them.
 */
export function createTimeSlicer({ now, after }: Timing): TimeSlicer {
  const lanes: Record<Lane, Task[]> = { replication: [], stream: [] };
  const messageCount = () => lanes.replication.length + lanes.stream.length;
  const requests: Task[] = [];
  let backlogBytes = 0;
  let usedMs = 0;
  let running: Task | undefined;
  let slowUntil = Number.NEGATIVE_INFINITY;
  let cancel: (() => void) | null = null;

  function markSlow(): void {
    slowUntil = now() + slowForMs;
  }

  /** `at` is when this run began, so a task waits for 0 ms unless the slicer has yielded since it arrived. */
  function work(at: number): void {
    while (usedMs < sliceMs || backlogBytes > maxBacklogBytes) {
      if (messageCount() + requests.length === 0) return;
      // Forwarded requests arrive as a stream, so confirmations must not queue behind it.
      runFirst(lanes.replication, at);
      runFirst(lanes.stream, at);
      // Rejections alternate with messages, so that neither can starve the other.
      if (messageCount() === 0 || at - (requests[0]?.since ?? at) > limits.requestWaitMs)
        runFirst(requests, at);
    }
    if (cancel === null) pause(now() + maxPauseMs);
  }

  function runFirst(queue: Task[], at: number): void {
    running = queue.shift();
    if (running === undefined) return;
    const waitedMs = at - running.since;
    if (waitedMs > limits.requestWaitMs) markSlow();
    backlogBytes -= running.bytes;
    const startedAt = now();
    try {
      running.run(waitedMs);
    } finally {
      running = undefined;
      usedMs += now() - startedAt;
    }
  }

  /**
   * Yields until messages stop arriving. A browser hands over one WebSocket message per turn of its event loop, so a
   * single turn would leave the backlog in the socket, where requests would overtake it.
   */
  function pause(until: number): void {
    const known = messageCount();
    cancel = after(1, () => {
      if (messageCount() > known && now() < until) return pause(until);
      cancel = null;
      usedMs = 0;
      work(now());
    });
  }

  function add(queue: Task[], run: Task["run"], bytes: number): void {
    // A forwarded request has been waiting since its message arrived.
    const since = running?.since ?? now();
    queue.push({ run, bytes, since });
    backlogBytes += bytes;
    if (running === undefined) work(since);
  }

  return {
    run: (task, bytes = 0, lane = "replication") => add(lanes[lane], task, bytes),
    admit: (task) => add(requests, task, limits.valueBytes),
    isSlow: () => now() < slowUntil,
    markSlow,
    close() {
      cancel?.();
      for (const queue of [lanes.replication, lanes.stream, requests]) queue.length = 0;
      backlogBytes = 0;
    },
  };
}
