import type { Ledger, Metrics, ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import { isArrival, isRead } from "../outcomes";
import { isSilentConflict } from "./fates";
import { type Fate, type FinalKey, isLoss } from "./standing";
import type { Writes } from "./write";

/** The ledger and the ids of the lost acknowledged writes. */
type Balance = {
  readonly ledger: Ledger;
  readonly lost: readonly string[];
};

/**
 * Counts acknowledged writes by outcome. One that no site traced is `unaccounted`, unless it was a no-op such as
 * deleting an absent key.
 */
export function balance(
  ops: readonly ReportOp[],
  writes: Writes,
  fates: ReadonlyMap<string, Fate>,
  finalOf: (key: string) => FinalKey,
): Balance {
  const acked = ops.filter((op) => op.status === "ok" && !isRead(op.f));
  const count: Record<Fate | "unaccounted", number> = {
    surviving: 0,
    overwrittenKnowingly: 0,
    merged: 0,
    silentlyLost: 0,
    erased: 0,
    unaccounted: 0,
  };
  const lost: string[] = [];
  for (const op of acked) {
    const fate = fates.get(op.id) ?? fateOfNothing(op, writes, finalOf(op.key));
    count[fate] += 1;
    if (fate !== "unaccounted" && isLoss(fate)) lost.push(op.id);
  }
  return { ledger: { ackedWrites: acked.length, ...count }, lost };
}

function fateOfNothing(op: ReportOp, writes: Writes, final: FinalKey): Fate | "unaccounted" {
  if (op.version === op.id) return "unaccounted";
  const isUnchanged = final.version === op.version || !writes.has(final.version ?? "");
  return isUnchanged ? "surviving" : "overwrittenKnowingly";
}

/**
 * Conflict metrics. Outcomes come from the shadow vectors that writes carry in every mode, and siblings from the
 * sites' reports. Failed operations are ignored.
 */
export function conflictsOf(
  events: readonly TraceEvent[],
  writes: Writes,
  fates: ReadonlyMap<string, Fate>,
  statusOf: (op: string) => ReportOp["status"] | undefined,
): Pick<Metrics, "silentConflicts" | "autoMerges" | "siblings" | "settlements"> {
  const counted = [...writes.values()].filter(({ op }) => statusOf(op) !== "fail");
  const beside = new Set<string>();
  let settlements = 0;
  for (const event of events) {
    if (!isArrival(event)) continue;
    for (const op of event.beside ?? []) beside.add(op);
    if (event.settled !== undefined) settlements += 1;
  }
  return {
    silentConflicts: counted.filter((write) =>
      isSilentConflict(fates.get(write.op), write, statusOf(write.op)),
    ).length,
    autoMerges: counted.filter(({ op }) => fates.get(op) === "merged").length,
    siblings: beside.size,
    settlements,
  };
}
