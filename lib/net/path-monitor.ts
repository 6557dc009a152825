import type { Timing } from "./timing";

/** A direct path is probed after this much silence. */
const probeAfterMs = 500;
/** Traffic falls back to the relay if the probe is not answered in this time. */
const probeTimeoutMs = 500;

/**
 * A failure detector for a direct path that still looks open, since a firewall may start dropping packets at any
 * time. `isQuiet` is true from an unanswered probe until the next frame arrives.
 */
type PathMonitor = {
  /** Starts monitoring a newly opened path. */
  readonly begin: () => void;
  readonly recordFrame: () => void;
  readonly end: () => void;
  readonly isQuiet: () => boolean;
  readonly silentMs: () => number;
};

/** `sendProbe` sends a probe over the path. `onQuietChange` is called whenever `isQuiet()` changes. */
export function createPathMonitor(options: {
  readonly timing: Timing;
  readonly sendProbe: () => void;
  readonly onQuietChange: () => void;
}): PathMonitor {
  const { timing, sendProbe, onQuietChange } = options;
  let lastFrameAt = Number.NEGATIVE_INFINITY;
  let isQuiet = false;
  let cancel: (() => void) | null = null;

  function watch(): void {
    const leftMs = probeAfterMs - silentMs();
    if (leftMs > 0) {
      cancel = timing.after(leftMs, watch);
      return;
    }
    const probedAt = timing.now();
    sendProbe();
    cancel = timing.after(probeTimeoutMs, () => onProbeTimeout(probedAt));
  }

  /** A page that was suspended may not have handled the answer yet: it probes again. */
  function onProbeTimeout(probedAt: number): void {
    const isLate = timing.now() - probedAt > 2 * probeTimeoutMs;
    if (isLate || lastFrameAt >= probedAt) watch();
    else setQuiet(true);
  }

  function setQuiet(quiet: boolean): void {
    isQuiet = quiet;
    onQuietChange();
  }

  function silentMs(): number {
    return timing.now() - lastFrameAt;
  }

  function end(): void {
    cancel?.();
    isQuiet = false;
  }

  return {
    begin() {
      end();
      lastFrameAt = timing.now();
      watch();
    },
    recordFrame() {
      lastFrameAt = timing.now();
      if (!isQuiet) return;
      setQuiet(false);
      watch();
    },
    end,
    isQuiet: () => isQuiet,
    silentMs,
  };
}
