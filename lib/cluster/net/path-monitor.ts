import type { Timing } from "./timing";

/**
 * A direct path is probed after this much silence. In a large pod, that is counted from the second unanswered message:
 * an active-active write expects no answer, and a probe after each would triple its messages.
 */
const probeAfterMs = 500;
/** An unused path of a large pod is probed only once a heartbeat is overdue. */
const idleProbeAfterMs = 5_000;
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
  /** Data was sent on the path. */
  readonly recordSend: () => void;
  readonly end: () => void;
  readonly isQuiet: () => boolean;
  readonly silentMs: () => number;
};

/** `sendProbe` sends a probe over the path. `onQuietChange` is called whenever `isQuiet()` changes. */
export function createPathMonitor(options: {
  readonly timing: Timing;
  readonly isLargePod: () => boolean;
  readonly sendProbe: () => void;
  readonly onQuietChange: () => void;
}): PathMonitor {
  const { timing, sendProbe, onQuietChange } = options;
  let lastFrameAt = Number.NEGATIVE_INFINITY;
  let isQuiet = false;
  let hasSent = false;
  /** When data was sent for the second time since the last received frame. */
  let unansweredAt = Number.POSITIVE_INFINITY;
  /** When `watch` runs next. In the past while a probe is out or the path is quiet. */
  let watchAt = Number.NEGATIVE_INFINITY;
  let cancel: (() => void) | null = null;

  function watch(): void {
    watchAt = options.isLargePod()
      ? Math.min(unansweredAt + probeAfterMs, lastFrameAt + idleProbeAfterMs)
      : lastFrameAt + probeAfterMs;
    const leftMs = watchAt - timing.now();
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

  function noteLife(): void {
    lastFrameAt = timing.now();
    hasSent = false;
    unansweredAt = Number.POSITIVE_INFINITY;
  }

  function silentMs(): number {
    return timing.now() - lastFrameAt;
  }

  function end(): void {
    cancel?.();
    watchAt = Number.NEGATIVE_INFINITY;
    isQuiet = false;
  }

  return {
    begin() {
      end();
      noteLife();
      watch();
    },
    recordFrame() {
      noteLife();
      if (!isQuiet) return;
      setQuiet(false);
      watch();
    },
    recordSend() {
      if (hasSent) unansweredAt = Math.min(unansweredAt, timing.now());
      hasSent = true;
      if (unansweredAt + probeAfterMs >= watchAt) return;
      cancel?.();
      watch();
    },
    end,
    isQuiet: () => isQuiet,
    silentMs,
  };
}
