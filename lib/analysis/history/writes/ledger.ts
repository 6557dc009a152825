import { isArrival, isRead } from "../../../cluster/trace/outcomes";
import type { Ledger, Metrics, ReportOp } from "../../../protocol/report";
import type { TraceEvent } from "../../../protocol/trace";
import type { JudgedWrites } from "./data-check";
import type { LedgerOutcome } from "./key-state";
import type { Writes } from "./write";
import { isSilentConflict } from "./write-outcomes";

/**
 * Counts acknowledged writes by outcome. One without an outcome is `unaccounted`, unless it was a no-op such as
 * deleting an absent key.
 */
export function balanceLedger(ops: readonly ReportOp[], judged: JudgedWrites): Ledger {
  const acked = ops.filter((op) => op.status === "ok" && !isRead(op.f));
  const count: Record<LedgerOutcome | "unaccounted", number> = {
    surviving: 0,
    overwrittenKnowingly: 0,
    merged: 0,
    silentlyLost: 0,
    erased: 0,
    unaccounted: 0,
  };
  for (const op of acked) count[judged.outcomes.get(op.id) ?? outcomeOfUnjudged(op, judged)] += 1;
  return { ackedWrites: acked.length, ...count };
}

function outcomeOfUnjudged(op: ReportOp, { writes, versions }: JudgedWrites): LedgerOutcome | "unaccounted" {
  if (op.version === op.id) return "unaccounted";
  const version = versions.get(op.key);
  return version === op.version || !writes.has(version ?? "") ? "surviving" : "overwrittenKnowingly";
}

/**
 * Conflict metrics. Outcomes come from the shadow vectors that writes carry in every mode, and siblings from the
 * sites' reports. Failed operations are ignored.
 */
export function conflictsOf(
  events: readonly TraceEvent[],
  writes: Writes,
  outcomes: ReadonlyMap<string, LedgerOutcome>,
  statusOf: (op: string) => ReportOp["status"] | undefined,
): Pick<Metrics, "silentConflicts" | "autoMerges" | "siblings" | "settlements"> {
  const counted = [...writes.values()].filter(({ op }) => statusOf(op) !== "fail");
  const siblingOps = new Set<string>();
  let settlements = 0;
  for (const event of events) {
    if (!isArrival(event)) continue;
    for (const op of event.beside ?? []) siblingOps.add(op);
    if (event.settled !== undefined) settlements += 1;
  }
  return {
    silentConflicts: counted.filter((write) =>
      isSilentConflict(outcomes.get(write.op), write, statusOf(write.op)),
    ).length,
    autoMerges: counted.filter(({ op }) => outcomes.get(op) === "merged").length,
    siblings: siblingOps.size,
    settlements,
  };
}
