import type { Timing } from "../net/timing";

/** Runs tasks in order, at once unless a backlog is being worked off. `bytes` is the memory that a task retains. */
type TimeSlicer = {
  readonly run: (task: () => void, bytes?: number) => void;
  readonly close: () => void;
};

/** One frame, so that the page also stays responsive. */
const sliceMs = 16;
/** Beyond this the slicer stops yielding, which pushes back on the senders. */
const maxBacklogBytes = 32 * 1024 * 1024;

/**
 * Yields to timers after each slice of work. When a partition heals in a lecture hall, a site receives seconds' worth
 * of writes at once, and would be declared dead if it sent no heartbeat until it had applied them all.
 */
export function createTimeSlicer({ now, after }: Timing): TimeSlicer {
  const backlog: { readonly task: () => void; readonly bytes: number }[] = [];
  let backlogBytes = 0;
  let usedMs = 0;
  let cancel: (() => void) | null = null;

  function work(): void {
    while (usedMs < sliceMs || backlogBytes > maxBacklogBytes) {
      const next = backlog.shift();
      if (next === undefined) return;
      backlogBytes -= next.bytes;
      const startedAt = now();
      next.task();
      usedMs += now() - startedAt;
    }
    cancel ??= after(1, startSlice);
  }

  function startSlice(): void {
    cancel = null;
    usedMs = 0;
    work();
  }

  return {
    run(task, bytes = 0) {
      backlog.push({ task, bytes });
      backlogBytes += bytes;
      work();
    },
    close() {
      cancel?.();
      backlog.length = 0;
      backlogBytes = 0;
    },
  };
}
