import type { Timing } from "../../lib/cluster/net/timing";
import { describeStoreOutage } from "../start-error";
import type { LabStore } from "../store/lab-store";

/** Knows whether a lab's store accepts writes. */
export type StoreWatch = {
  /**
   * Rejects unless the store has room. Events take effect before they are stored, so whatever can be refused asks this
   * first.
   */
  readonly check: () => Promise<void>;
  /** Takes any error of the lab, and ignores those that are not the store's. */
  readonly report: (error: unknown) => void;
  /** What to tell the teacher, from a refused write until a check succeeds. */
  readonly problem: () => string | null;
  readonly close: () => void;
};

const recheckEveryMs = 1_000;

export function createStoreWatch(options: {
  readonly store: Pick<LabStore, "check">;
  readonly timing: Timing;
  readonly onChange: () => void;
}): StoreWatch {
  let problem: string | null = null;
  /** Each check is a durable write, so a class that joins at once shares a few. */
  let running: Promise<void> | null = null;
  let cancelRecheck: (() => void) | null = null;
  let isClosed = false;

  function setProblem(next: string | null): void {
    if (next === problem) return;
    problem = next;
    options.onChange();
  }

  function report(error: unknown): void {
    const text = describeStoreOutage(error);
    if (text === null || isClosed) return;
    setProblem(text);
    cancelRecheck ??= options.timing.after(recheckEveryMs, () => {
      cancelRecheck = null;
      check().catch(() => {});
    });
  }

  async function probe(): Promise<void> {
    try {
      await options.store.check();
      setProblem(null);
    } catch (error) {
      report(error);
      throw error;
    } finally {
      running = null;
    }
  }

  function check(): Promise<void> {
    running ??= probe();
    return running;
  }

  return {
    check,
    report,
    problem: () => problem,
    close() {
      isClosed = true;
      cancelRecheck?.();
    },
  };
}
