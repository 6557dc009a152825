/**
 * Two cores cannot run 40 engines at a hall's vote rate. Slowing every clock by the same factor keeps the traffic per
 * vote as it is, including heartbeats and batching. It also makes the server seem that much faster, so it is good for
 * CPU time and for counts, but not for latency.
 */

/** Self-contained, because its source also runs in other processes and in pages. Returns an undo function. */
function slowClocks(factor: number, sinceMs: number): () => void {
  const { setTimeout, setInterval } = globalThis;
  const wall = Date.now;
  const monotonic = performance.now.bind(performance);
  const slowed =
    (start: (run: () => void, ms: number, ...args: unknown[]) => unknown) =>
    (run: () => void, ms = 0, ...args: unknown[]) =>
      start(run, Math.min(ms * factor, 2 ** 31 - 1), ...args);
  Object.assign(globalThis, { setTimeout: slowed(setTimeout), setInterval: slowed(setInterval) });
  Date.now = () => Math.floor(sinceMs + (wall() - sinceMs) / factor);
  performance.now = () => monotonic() / factor;
  return () => {
    Object.assign(globalThis, { setTimeout, setInterval });
    Date.now = wall;
    performance.now = monotonic;
  };
}

let script = "";

/** An init script that puts a page on this process's clock. Empty in real time. */
export const clockScript = () => script;

/** Slows this process, and the Node processes that it starts, for the duration of `work`. */
export async function inSlowMotion<T>(factor: number, work: () => Promise<T>): Promise<T> {
  const sinceMs = Date.now();
  const { NODE_OPTIONS = "" } = process.env;
  script = `(${slowClocks})(${factor}, ${sinceMs})`;
  process.env.NODE_OPTIONS = `${NODE_OPTIONS} --import=data:text/javascript;base64,${btoa(script)}`;
  const undo = slowClocks(factor, sinceMs);
  try {
    return await work();
  } finally {
    undo();
    process.env.NODE_OPTIONS = NODE_OPTIONS;
    script = "";
  }
}

/** Unlike `node:timers/promises`, this follows the slowed clock. */
export const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
