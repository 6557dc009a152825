import type { Store } from "./view-model";

/** A store whose value is rebuilt only after `touch`, and at most 20 times a second. */
export type PacedStore<T> = Store<T> & {
  /** Marks the value as possibly out of date. */
  readonly touch: () => void;
  /** Runs any pending rebuild and returns the result. A significant change is published immediately. */
  readonly fresh: () => T;
  readonly close: () => void;
};

/** Changes within one frame are coalesced. */
const gatherMs = 16;
/** Rendering every frame under load would starve replication. */
const restMs = 50;
/** Insignificant changes are published this long after the previous value. */
const quietMs = 1_000;

/**
 * A throttled store of `build()`. It uses timers, because `requestAnimationFrame` forces a frame even if nothing has
 * changed.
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
    // Never publish a value older than the last touch, or a text box would undo the latest keystroke.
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
