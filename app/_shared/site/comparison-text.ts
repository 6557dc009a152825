import { formatCount } from "@/lib/protocol/format";
import type { Comparison, DataChange, DropCause, Totals } from "@/lib/protocol/lab/holding";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";
import type { NameOf } from "./names";
import { namesOf } from "./names";

/** The totals, if the rules disagree for another reason than a partition, which has a result of its own. */
export function disagreementOf({ comparison }: Pick<SeatPod, "comparison">): Comparison | undefined {
  return comparison?.crdt === comparison?.lww || comparison?.cause?.kind === "partition"
    ? undefined
    : comparison;
}

export function describeTotals({ crdt, lww }: Totals, separator = " "): string {
  return `The CRDT kept ${formatCount(crdt, "vote")}.${separator}Last-write-wins kept ${lww}.`;
}

/** Why the totals are what they are, if anything needs explaining. */
export function describeData(pod: SeatPod): string | null {
  const { dataChange } = pod;
  const cause = disagreementOf(pod)?.cause;
  const nameOf = namesOf(pod);
  if (dataChange) return describeChange(dataChange, nameOf);
  return cause ? describeCause(cause, nameOf) : null;
}

function describeChange(change: DataChange, nameOf: NameOf): string {
  if (change.is === "copied")
    return `The system changed, and every site started from ${nameOf(change.from)}’s copy of the data.`;
  return change.is === "emptied"
    ? "The cluster has started again on empty data."
    : "The merge rule changed, so the lab merged the same writes again. A real database could not.";
}

function describeCause({ kind, isOnly, loser, winner }: DropCause, nameOf: NameOf): string {
  const cause =
    kind === "clock"
      ? `clock skew: ${nameOf(winner)}’s earlier vote had a later timestamp than ${nameOf(loser)}’s`
      : `concurrent votes: ${nameOf(winner)} wrote before ${nameOf(loser)}’s vote had reached it`;
  return `${isOnly ? "The cause" : "The main cause"} was ${cause}.`;
}
