import type { Timing } from "./timing";

/** A direct path is probed after this much silence. */
const askAfterMs = 500;
/** Traffic falls back to the relay if the probe is not answered in this time. */
const answerMs = 500;

/**
 * A failure detector for a direct path that still looks open: a firewall may begin to drop its packets at any moment.
 */
export type Hearing = {
  /** Starts monitoring a newly opened path. */
  readonly begin: () => void;
  /** Records a received frame. */
  readonly heard: () => void;
  readonly end: () => void;
  readonly isQuiet: () => boolean;
  readonly silentMs: () => number;
};

/** `ask` sends a probe over the path. `onQuietChange` is called whenever `isQuiet()` changes. */
export function createHearing(options: {
  readonly timing: Timing;
  readonly ask: () => void;
  readonly onTurned: () => void;
}): Hearing {
  const { timing, ask, onTurned } = options;
  let heardAt = Number.NEGATIVE_INFINITY;
  let isQuiet = false;
  let cancel: (() => void) | null = null;

  function watch(): void {
    const leftMs = askAfterMs - silentMs();
    if (leftMs > 0) {
      cancel = timing.after(leftMs, watch);
      return;
    }
    const askedAt = timing.now();
    ask();
    cancel = timing.after(answerMs, () => judge(askedAt));
  }

  /** A page that was suspended may not have handled the answer yet: it probes again. */
  function judge(askedAt: number): void {
    const isLate = timing.now() - askedAt > 2 * answerMs;
    if (isLate || heardAt >= askedAt) watch();
    else turn(true);
  }

  function turn(quiet: boolean): void {
    isQuiet = quiet;
    onTurned();
  }

  function silentMs(): number {
    return timing.now() - heardAt;
  }

  function end(): void {
    cancel?.();
    isQuiet = false;
  }

  return {
    begin() {
      end();
      heardAt = timing.now();
      watch();
    },
    heard() {
      heardAt = timing.now();
      if (!isQuiet) return;
      turn(false);
      watch();
    },
    end,
    isQuiet: () => isQuiet,
    silentMs,
  };
}
