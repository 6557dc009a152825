import type { Store } from "./view-model";

/** A store whose value is rebuilt only after `touch`, and at most 20 times a second. */
export type PacedStore<T> = Store<T> & {
  /** Something the value is made of may have changed. */
  readonly touch: () => void;
  /** The value with every `touch` so far in it; news is published now. */
  readonly fresh: () => T;
  readonly close: () => void;
};

/** What happens within one frame is drawn once. */
const gatherMs = 16;
/** Values are at least this far apart: drawing every frame of a flood would take the time from replication. */
const restMs = 50;
/** A value that is no news is published this long after the last one. */
const quietMs = 1_000;

/**
 * Makes a store of what `build` returns. It goes by timers: asking for an animation frame makes the browser produce
 * one, also where nothing turns out to have changed.
 */
export function createPacedStore<T>(
  build: () => T,
  isNews: (shown: T, built: T) => boolean = () => true,
): PacedStore<T> {
  const listeners = new Set<() => void>();
  let built = build();
  let shown = built;
  let builtAt = Number.NEGATIVE_INFINITY;
  let shownAt = performance.now();
  let building: ReturnType<typeof setTimeout> | undefined;
  let quiet: ReturnType<typeof setTimeout> | undefined;
  let closed = false;

  function rebuild(): void {
    clearTimeout(building);
    building = undefined;
    builtAt = performance.now();
    built = build();
  }

  function look(): void {
    rebuild();
    if (isNews(shown, built)) publish();
    else quiet ??= setTimeout(publish, Math.max(0, shownAt + quietMs - builtAt));
  }

  function publish(): void {
    // Never a value older than the last touch: a text box would take back the letter that was just typed.
    if (building !== undefined) rebuild();
    clearTimeout(quiet);
    quiet = undefined;
    shownAt = performance.now();
    shown = built;
    for (const listener of [...listeners]) listener();
  }

  return {
    get: () => shown,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    touch: () => {
      if (!closed) building ??= setTimeout(look, Math.max(gatherMs, builtAt + restMs - performance.now()));
    },
    fresh: () => {
      if (building !== undefined) look();
      return built;
    },
    close: () => {
      closed = true;
      clearTimeout(building);
      clearTimeout(quiet);
    },
  };
}
