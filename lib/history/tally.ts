import type { PodFigures } from "../protocol/lab/picture";
import type { TraceEvent } from "../protocol/trace";
import { createClientCompletions } from "./operations";
import { createFailoverWatch } from "./outages/failovers";
import { isRead, isServed } from "./outcomes";

/** Counts operation outcomes (once each) and failovers. */
export type Tally = {
  readonly add: (event: TraceEvent) => void;
  readonly read: () => Omit<PodFigures, "lostWrites" | "silentConflicts">;
  /** Restores a checkpoint. */
  readonly goOnFrom: (figures: PodFigures) => void;
};

export function createTally(): Tally {
  const completionIn = createClientCompletions();
  const failovers = createFailoverWatch();
  const count = { writesOk: 0, writesFailed: 0, writesUnknown: 0, readsOk: 0, readsFailed: 0, failovers: 0 };
  let served = 0;
  let asked = 0;

  return {
    add(event) {
      if (failovers.add(event) !== null) count.failovers += 1;
      const end = completionIn(event);
      if (end === null) return;
      asked += 1;
      if (isServed(end.kind, end.kind === "ok" ? null : end.error)) served += 1;
      if (isRead(end.f)) count[end.kind === "ok" ? "readsOk" : "readsFailed"] += 1;
      else if (end.kind === "ok") count.writesOk += 1;
      else count[end.kind === "fail" ? "writesFailed" : "writesUnknown"] += 1;
    },
    read: () => ({ ...count, availabilityPct: asked === 0 ? null : (100 * served) / asked }),
    goOnFrom({
      writesOk,
      writesFailed,
      writesUnknown,
      readsOk,
      readsFailed,
      failovers: changes,
      availabilityPct,
    }) {
      Object.assign(count, {
        writesOk,
        writesFailed,
        writesUnknown,
        readsOk,
        readsFailed,
        failovers: changes,
      });
      asked = writesOk + writesFailed + writesUnknown + readsOk + readsFailed;
      served = ((availabilityPct ?? 0) * asked) / 100;
    },
  };
}
