import type { LoadSample } from "../../protocol/load";
import type { Request } from "./types";

/** A client's request, or a callback that applies the replicated write named `key`. */
export type Task =
  | { readonly request: Request }
  | { readonly apply: () => void; readonly key: string | null };

/**
 * A first-in, first-out queue with one server. Work is measured in client operations, not in time, so a change of
 * capacity also applies to what is already waiting. Heartbeats and elections bypass it, so load causes no failover.
 */
export type WorkQueue = {
  readonly waiting: { readonly task: Task; remaining: number }[];
  /** The sum of `remaining`. */
  backlog: number;
  /** Tasks that have had their time, and take effect at the end of the current input. */
  readonly finished: Task[];
  /** The replicated writes in either list. */
  readonly keys: Set<string>;
  /** Work is accounted for up to this time. */
  clockMono: number;
  /** When the `work` timer is due, or null if it is not set. */
  timerMono: number | null;
  sample: LoadSample;
  recentSamples: readonly LoadSample[];
};

/** Absorbs floating-point error in amounts of work and time. */
export const epsilon = 1e-6;

export function emptySample(): LoadSample {
  return { forMs: 0, busyMs: 0, offeredMs: 0, accepted: 0, rejected: 0, waitMs: 0 };
}

export function createWorkQueue(clockMono: number): WorkQueue {
  return {
    waiting: [],
    backlog: 0,
    finished: [],
    keys: new Set(),
    clockMono,
    timerMono: null,
    sample: emptySample(),
    recentSamples: [],
  };
}

export function enqueue(queue: WorkQueue, task: Task, cost: number): void {
  queue.waiting.push({ task, remaining: cost });
  queue.backlog += cost;
}

/** Does up to `budget` operations' worth of work, and returns how much it did. */
export function serve(queue: WorkQueue, budget: number): number {
  const { waiting } = queue;
  let spent = 0;
  for (let head = waiting[0]; head !== undefined; head = waiting[0]) {
    const share = Math.min(head.remaining, budget - spent);
    head.remaining -= share;
    spent += share;
    if (head.remaining > epsilon) break;
    waiting.shift();
    queue.finished.push(head.task);
  }
  queue.backlog = waiting.length === 0 ? 0 : Math.max(0, queue.backlog - spent);
  return spent;
}
