import type { Timing } from "../lib/cluster/net/timing";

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
      // A deadline may have just passed, and Node warns about a negative delay.
      const timer = setTimeout(
        () => {
          try {
            run();
          } catch (error) {
            onError(error);
          }
        },
        Math.max(0, ms),
      );
      return () => clearTimeout(timer);
    },
  };
}

export type Pausable<Clock> = Clock & { readonly setPaused: (isPaused: boolean) => void };

/** While paused, `now` stands still and timers keep their remaining time. The wall clock runs on. */
export function pausable<Clock extends Timing>(clock: Clock): Pausable<Clock> {
  type Timer = { readonly dueAt: number; readonly fire: () => void; cancel?: () => void };
  const timers = new Set<Timer>();
  let pausedAt: number | null = null;
  let behindMs = 0;
  const now = () => pausedAt ?? clock.now() - behindMs;
  return {
    ...clock,
    now,
    after(ms, run) {
      const timer: Timer = { dueAt: now() + ms, fire: () => timers.delete(timer) && run() };
      timers.add(timer);
      if (pausedAt === null) timer.cancel = clock.after(ms, timer.fire);
      return () => timers.delete(timer) && timer.cancel?.();
    },
    setPaused(isPaused) {
      const at = now();
      if (pausedAt !== null) behindMs = clock.now() - at;
      pausedAt = isPaused ? at : null;
      for (const timer of timers) {
        timer.cancel?.();
        if (!isPaused) timer.cancel = clock.after(Math.max(0, timer.dueAt - at), timer.fire);
      }
    },
  };
}

function rethrow(error: unknown): never {
  throw error;
}
