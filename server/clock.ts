import type { Timing } from "../lib/net/timing";

/** The server's clock. `wall` and `now` are both monotonic, so a step in the system clock moves neither. */
export type ServerClock = Timing & { readonly wall: () => number };

/** Creates the real clock. Exceptions in timer callbacks go to `onError`. */
export function createServerClock(onError: (error: unknown) => void = rethrow): ServerClock {
  const startedAtWall = Date.now() - performance.now();
  return {
    now: () => performance.now(),
    wall: () => startedAtWall + performance.now(),
    after(ms, run) {
      const timer = setTimeout(() => {
        try {
          run();
        } catch (error) {
          onError(error);
        }
      }, ms);
      return () => clearTimeout(timer);
    },
  };
}

function rethrow(error: unknown): never {
  throw error;
}
