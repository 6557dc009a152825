import type { Timing } from "../lib/net/timing";

/** The server's clock. `wall` and `now` are both monotonic, so a step in the system clock moves neither. */
export type ServerClock = Timing & {
  readonly wall: () => number;
  /** A number in [0, 1) for jitter and background traffic. Injected with the time, so that a seeded run repeats. */
  readonly random: () => number;
};

/** Creates the real clock. Exceptions in timer callbacks go to `onError`. */
export function createServerClock(onError: (error: unknown) => void = rethrow): ServerClock {
  const startedAtWall = Date.now() - performance.now();
  return {
    now: () => performance.now(),
    wall: () => startedAtWall + performance.now(),
    random: Math.random,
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
