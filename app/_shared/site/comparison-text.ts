import { formatCount } from "@/lib/protocol/format";
import type { Comparison, DataChange, Totals } from "@/lib/protocol/lab/holding";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";
import type { NameOf } from "./names";
import { namesOf } from "./names";

/** The one sentence that every screen shows after a merge. */
export function describeTotals({ crdt, lww }: Totals, separator = " "): string {
  return `The CRDT kept ${formatCount(crdt, "vote")}.${separator}Last-write-wins kept ${lww}.`;
}

/** Why the totals are what they are, if anything needs explaining. */
export function describeData(pod: SeatPod): string | null {
  const { dataChange, comparison } = pod;
  const nameOf = namesOf(pod);
  if (dataChange) return describeChange(dataChange, nameOf);
  return comparison ? describeCause(comparison, nameOf) : null;
}

function describeChange(change: DataChange, nameOf: NameOf): string {
  if (change.is === "copied")
    return `The system changed, and every site started from ${nameOf(change.from)}’s copy of the data.`;
  return change.is === "emptied"
    ? "The cluster has started again on empty data."
    : "The merge rule changed, so the lab merged the same writes again. A real database could not.";
}

function describeCause({ cause, crdt, lww }: Comparison, nameOf: NameOf): string | null {
  if (cause === undefined) return crdt === lww ? "No votes conflicted, so both rules agree." : null;
  const opening = cause.isOnly ? "The cause was" : "The main cause was";
  if (cause.inLastPartition === 0) return `${opening} an earlier partition. The last one dropped no votes.`;
  if (cause.inLastPartition)
    return `${opening} repeated partitions. The last one dropped ${formatCount(cause.inLastPartition, "vote")}.`;
  const loser = nameOf(cause.loser);
  const winner = nameOf(cause.winner);
  const [name, example] = {
    partition: ["a partition", `${winner}’s side wrote last, so its total replaced ${loser}’s`],
    concurrency: ["concurrent votes", `${winner} wrote before ${loser}’s vote had reached it`],
    clock: ["clock skew", `${winner}’s earlier vote had a later timestamp than ${loser}’s`],
  }[cause.kind];
  return `${opening} ${name}: ${example}.`;
}
