import type { ClusterMode } from "@/lib/protocol/cluster";
import { everySiteWrites, isServedAcross } from "@/lib/protocol/deciders";
import { capitalise, cityOf, listOf, listSides } from "@/lib/protocol/format";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import { tasks } from "@/lib/teaching/lesson/tasks";

const numberWords = ["No", "One", "Two", "Three", "Four", "Five"] as const;
/** Spells out counts up to five, capitalised to start a sentence. */
export const spellCount = (count: number) => numberWords[count] ?? String(count);

/** The noun for a student's write. */
export function unitOfTask(does: ActTask["do"] | undefined): string {
  return tasks[does ?? "none"].unit;
}

/** "Lima is unreachable", "5 cities are unreachable". */
export function describeUnreachable(names: readonly string[]): string {
  return `${names.length > 2 ? `${names.length} sites` : listOf(names)} ${names.length === 1 ? "is" : "are"} unreachable`;
}

/** The headline of a partition: which sides accept writes. */
export function partitionHeadline(sides: readonly SeatSide[], mode: ClusterMode): string {
  const writing = sides.filter(({ canWrite }) => canWrite);
  const unavailable = sides.filter(({ canWrite }) => !canWrite);
  // Sides whose own sites cannot write, but whose clients can reach a primary on another side.
  const served = writing.filter(isServedAcross);
  const all = sides.length === 2 ? "Both" : "All";
  // Matches the outage screen, which is about to appear.
  if (writing.length === 0) return "Nobody can write.";
  const hasOnePrimaryEach = !everySiteWrites(mode) && writing.every(({ leaders }) => leaders.length === 1);
  if (writing.some(({ isUnconfirmed }) => isUnconfirmed))
    return unavailable.length > 0
      ? `${capitalise(listSides(unavailable))} cannot write.`
      : hasOnePrimaryEach
        ? `${spellCount(sides.length)} primaries, one on each side.`
        : "The network is partitioned.";
  if (served.length > 0) {
    const leading = writing.filter((side) => !isServedAcross(side));
    const isAlone = leading.every(({ name, leaders }) => leaders.some((site) => cityOf(site) === name));
    return isAlone
      ? `${capitalise(listSides(leading))} takes writes. Nothing replicates.`
      : `${capitalise(listSides(leading))} takes writes. None reach ${listSides(served)}.`;
  }
  if (unavailable.length > 0)
    return `${capitalise(listSides(writing))} can write. ${capitalise(listSides(unavailable))} cannot.`;
  if (hasOnePrimaryEach) return `${spellCount(sides.length)} primaries. ${all} accept writes.`;
  return `${spellCount(sides.length)} sides. ${all} accept writes.`;
}
