import type { Candidate } from "../../lib/analysis/watch/experiments/evidence";
import { isCompletion } from "../../lib/cluster/trace/outcomes";
import { noteIn } from "../../lib/protocol/note";
import type { TraceEvent } from "../../lib/protocol/trace";

/** Its last derivation. `reachMs` is when the last write from before its end arrived anywhere: later ones are not its own. */
type Derived = {
  readonly toMs: number;
  reachMs: number;
  isTouched: boolean;
  readonly isRecent: () => boolean;
};

type Options = {
  readonly nowMs: () => number;
  readonly madeAtMs: (op: string) => number | undefined;
  /** Returns a test that holds for as long as a costly figure that is computed now may stand. */
  readonly stamp: () => () => boolean;
};

/** Tells which experiments have to be derived again, because an event about their time has arrived since. */
export function createRevisions({ nowMs, madeAtMs, stamp }: Options) {
  const derived = new Map<string, Derived>();

  /** An event about a write is as old as that write, and a full copy may bring any. */
  function aboutMs(event: TraceEvent): number {
    if (noteIn(event)?.is === "full-copy") return 0;
    const op = isCompletion(event) ? event.id : "op" in event ? event.op : "";
    return Math.min(event.atMs, madeAtMs(op) ?? Infinity);
  }

  return {
    add(event: TraceEvent): void {
      if (derived.size === 0) return;
      const ms = aboutMs(event);
      for (const each of derived.values()) {
        if (ms <= each.toMs) each.reachMs = Math.max(each.reachMs, event.atMs);
        if (ms <= each.reachMs) each.isTouched = true;
      }
    },
    /** A candidate `isDue` until its `derive` is called, and again once it is touched. */
    track(candidates: readonly Candidate[]) {
      const keys = candidates.map((each) => JSON.stringify(each));
      const current = new Set(keys);
      for (const key of derived.keys()) if (!current.has(key)) derived.delete(key);
      return candidates.map((candidate, i) => {
        const key = keys[i] ?? "";
        const last = derived.get(key);
        function derive() {
          const found = candidate.derive();
          // The latest merge may also end because a site that it waits for leaves.
          const isTouched = found === null ? i === candidates.length - 1 : found.isSettling === true;
          derived.set(key, {
            toMs: candidate.toMs,
            reachMs: last?.reachMs ?? nowMs(),
            isTouched,
            isRecent: stamp(),
          });
          return found;
        }
        return {
          ...candidate,
          key,
          isDue: last === undefined || (last.isTouched && !last.isRecent()),
          derive,
        };
      });
    },
  };
}
