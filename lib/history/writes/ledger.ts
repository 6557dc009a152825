import type { Ledger, Metrics, ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import { isArrival, isRead } from "../outcomes";
import { isSilentConflict } from "./fates";
import { type Fate, type FinalKey, isLoss } from "./standing";
import type { Writes } from "./write";

/** The ledger and the acknowledged writes that are gone. */
type Balance = {
  readonly ledger: Ledger;
  readonly lost: readonly string[];
};

/**
 * Counts what became of every acknowledged write. An acknowledged write that no site was seen to
 * take in is unaccounted, unless it was acknowledged for changing nothing (deleting what is absent).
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
 * What became of the writes that were in conflict. Fates are judged by the shadow vectors, which every write
 * carries in every mode; what stood side by side the sites have said. Failed operations count for nothing.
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
