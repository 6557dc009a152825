/** The facts of a run between two resets, on which live results and diagrams are built. */

import type { City } from "../../cluster/presets/cities";
import { isRead, lowLevelKinds } from "../../cluster/trace/outcomes";
import type { TraceEvent, TraceTotals } from "../../protocol/trace";
import type { ClusterHistory } from "./cluster/history";
import { createPartitionTracker } from "./cluster/partitions";
import { type CompletedOp, createClientOps } from "./operations";
import { createDowntimeMeter } from "./outages/downtime";
import { createStaleReads } from "./reads/stale-reads";
import { createTally } from "./tally";
import { type ActScope, createUncountedRequests } from "./uncounted-requests";
import { createConflictTracker } from "./writes/conflicts";
import { createJudge } from "./writes/judge";
import { isLoss } from "./writes/key-state";
import { createUnreportedWrites } from "./writes/unseen-writes";

type Options = {
  readonly cities: readonly City[];
  readonly history: ClusterHistory;
  /** Stale reads count from this time. */
  readonly sinceMs: () => number;
  readonly act: ActScope | undefined;
  /** Called with the losses that leave the judge's window. */
  readonly onSettled: Parameters<typeof createJudge>[0];
};

export function createRunFacts({ cities, history, sinceMs, act, onSettled }: Options) {
  const uncounted = createUncountedRequests(act);
  const judge = createJudge(onSettled);
  const conflicts = createConflictTracker(judge.write);
  const tally = createTally(history);
  const ops = createClientOps();
  const partitions = createPartitionTracker(cities, history.resolvedAbsences);
  const downtime = createDowntimeMeter(history, ops.open);
  const staleReads = createStaleReads(judge.write, (op) => isLoss(judge.writeOutcomeOf(op)), sinceMs);
  const unreported = createUnreportedWrites();
  const parts = [uncounted, unreported, judge, conflicts, tally, downtime, partitions];

  /** Returns the operation that the event completes, unless the act leaves it out. */
  function add(event: TraceEvent): CompletedOp | null {
    staleReads.add(event);
    if (lowLevelKinds.has(event.kind)) return null;
    for (const part of parts) part.add(event);
    if (event.kind === "fault") partitions.follow(history.knownCondition());
    const operation = ops.add(event);
    if (operation === null) return null;
    downtime.ended(operation);
    const { end } = operation;
    if (uncounted.has(end.id)) return null;
    if (isRead(end.f)) staleReads.read(operation);
    else if (end.kind === "ok") {
      staleReads.saved(operation);
      unreported.saved(operation, judge.write(end.id) !== undefined);
      partitions.saved(end.servedBy, end.atMs, end.id);
    }
    return operation;
  }

  function restore(counted: TraceTotals, atMs: number): void {
    const { figures } = counted;
    judge.restore(figures, figures.writesOk > tally.read().writesOk ? atMs : 0);
    tally.restore(figures);
    downtime.restore(counted);
  }

  return {
    add,
    restore,
    uncounted,
    judge,
    conflicts,
    tally,
    ops,
    partitions,
    downtime,
    staleReads,
    unreported,
  };
}
