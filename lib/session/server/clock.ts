import type { Now } from "../../engine/types";

/** A reading of the server's wall clock. `sent` and `received` are local `raw` times. */
type ClockSample = {
  readonly sent: number;
  readonly received: number;
  readonly wallMs: number;
};

/** The clocks of one site: what the engine sees, and what the observer sees. All in ms. */
export type SiteClock = {
  /** Monotonic time that includes sleep but not injected drift. For clock samples and the page's own timeouts. */
  readonly raw: () => number;
  /** The engine's monotonic and wall clocks, with injected skew and drift. */
  readonly now: () => Now;
  /** The observer's clock: the estimated server time and its error bound. */
  readonly observed: () => { readonly wallMs: number; readonly errMs: number };
  readonly sample: (sample: ClockSample) => void;
  /** Discards the samples, since a new connection may reach a different server. */
  readonly resync: () => void;
  readonly synced: () => boolean;
  readonly setCondition: (condition: { readonly skewMs: number; readonly driftPpm: number }) => void;
  /** The device clock's offset from the server, its error bound, and the current injected skew. */
  readonly info: () => { readonly offsetMs: number; readonly errMs: number; readonly skewMs: number };
};

type Readings = { readonly performanceNow: () => number; readonly dateNow: () => number };
export const platformReadings: Readings = {
  performanceNow: () => performance.now(),
  dateNow: () => Date.now(),
};

/** The monotonic clock may stop during sleep. If the wall clock gains this much on it, assume that it did. */
const sleepThresholdMs = 250;
const maxSamples = 12;
/** The error claimed before any sample. */
const unsyncedErrMs = 60_000;

type Offset = { readonly toWall: number; readonly errMs: number };

/**
 * A site's clocks. The wall clock is the server's estimated time plus the injected skew, so that the
 * lesson decides who is ahead, not the laptop. The estimate is that of the sample with the least
 * round trip (Cristian 1989), whose error is at most half of it.
 */
export function createSiteClock(readings: Readings): SiteClock {
  let slept = 0;
  let lastPerformance = readings.performanceNow();
  let lastDate = readings.dateNow();
  let samples: ClockSample[] = [];
  let offset: Offset = { toWall: lastDate - lastPerformance, errMs: unsyncedErrMs };
  let skewMs = 0;
  let driftPpm = 0;
  /** Drift gained up to `driftSince`, on both clocks. */
  let drifted = 0;
  let driftSince = lastPerformance;

  function raw(): number {
    const performanceNow = readings.performanceNow();
    const dateNow = readings.dateNow();
    const missed = dateNow - lastDate - (performanceNow - lastPerformance);
    if (missed > sleepThresholdMs) {
      slept += missed;
      samples = [];
    }
    lastPerformance = performanceNow;
    lastDate = dateNow;
    return performanceNow + slept;
  }

  function driftAt(at: number): number {
    return drifted + ((at - driftSince) * driftPpm) / 1e6;
  }

  function sample(next: ClockSample): void {
    samples = [...samples, next].slice(-maxSamples);
    const best = samples.reduce((a, b) => (roundTrip(b) < roundTrip(a) ? b : a));
    const middle = (best.sent + best.received) / 2;
    offset = {
      toWall: best.wallMs - middle,
      errMs: roundTrip(best) / 2,
    };
  }

  return {
    raw,
    now: () => {
      const at = raw();
      const drift = driftAt(at);
      return { mono: at + drift, wall: at + offset.toWall + skewMs + drift };
    },
    observed: () => ({ wallMs: raw() + offset.toWall, errMs: offset.errMs }),
    sample,
    resync: () => {
      samples = [];
    },
    synced: () => offset.errMs < unsyncedErrMs,
    setCondition: (condition) => {
      const at = raw();
      drifted = driftAt(at);
      driftSince = at;
      skewMs = condition.skewMs;
      driftPpm = condition.driftPpm;
    },
    info: () => {
      const at = raw();
      return {
        offsetMs: at + offset.toWall - readings.dateNow(),
        errMs: offset.errMs,
        skewMs: skewMs + driftAt(at),
      };
    },
  };
}

function roundTrip(sample: ClockSample): number {
  return sample.received - sample.sent;
}
