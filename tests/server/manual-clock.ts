import { createSchedule } from "../../lib/sim/schedule";
import { until } from "./harness";

export type ManualClock = ReturnType<typeof createManualClock>;

/** A server clock that moves only when the test moves it. */
export function createManualClock() {
  const { nowMs, after, runUntil } = createSchedule();
  const startedAtMs = Date.now();
  const advance = (ms: number) => runUntil(nowMs() + ms);
  const advanceUntil: typeof until = (what, condition) =>
    until(what, () => {
      advance(250);
      return condition();
    });
  return {
    now: nowMs,
    wall: () => startedAtMs + nowMs(),
    random: Math.random,
    // Rounding down would fire a timer before it is due, and its owner would set it again for ever.
    after: (ms: number, run: () => void) => after(Math.ceil(ms), run),
    advance,
    advanceUntil,
    /** For work that waits for one of the server's timers. */
    async advanceDuring(work: Promise<unknown>): Promise<void> {
      let isSettled = false;
      void Promise.allSettled([work]).then(() => {
        isSettled = true;
      });
      await advanceUntil("the work is done", () => isSettled);
      await work;
    },
  };
}
