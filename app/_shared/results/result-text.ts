import { isServedAcross } from "@/lib/protocol/deciders";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { joinWithAnd } from "../site/names";

const numberWords = ["No", "One", "Two", "Three", "Four", "Five"] as const;
/** Spells out counts up to five, capitalised to start a sentence. */
export const spellCount = (count: number) => numberWords[count] ?? String(count);

/** "1 vote", "3 votes". */
export function formatCount(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** The noun for a student's write. */
export function unitOfTask(does: ActTask["do"] | undefined): "vote" | "booking" | "write" {
  return does === "vote" ? "vote" : does === "book" ? "booking" : "write";
}

/** The noun for counts that include background traffic, whose writes are not votes. */
export function unitWithTraffic(lab: LabSnapshot): string {
  return lab.pods.some(({ trafficPerSec }) => trafficPerSec > 0)
    ? "write"
    : unitOfTask(lab.lesson?.act?.task.do);
}

/** "Lima is unreachable", "5 cities are unreachable". */
export function describeUnreachable(names: readonly string[]): string {
  return `${names.length > 2 ? `${names.length} cities` : joinWithAnd(names)} ${names.length === 1 ? "is" : "are"} unreachable`;
}

/** The headline of a partition: which sides accept writes. */
export function partitionHeadline(sides: readonly SeatSide[]): string {
  const writing = sides.filter(({ canWrite }) => canWrite);
  const unavailable = sides.filter(({ canWrite }) => !canWrite);
  // Sides whose own sites cannot write, but whose clients can reach a primary on another side.
  const served = writing.filter(isServedAcross);
  const all = sides.length === 2 ? "Both" : "All";
  // Matches the outage screen, which is about to appear.
  if (writing.length === 0) return "Nobody can write.";
  if (served.length > 0) {
    const leading = writing.filter((side) => !isServedAcross(side));
    const names = (some: readonly SeatSide[]) => joinWithAnd(some.map(({ name }) => name));
    const isAlone = leading.every(({ cities }) => cities.length === 1);
    return isAlone
      ? `${names(leading)} takes writes. Nothing replicates.`
      : `${names(leading)} takes writes. None reach ${names(served)}.`;
  }
  if (unavailable.length > 0) {
    const [one, other] = [writing.map(({ name }) => name), unavailable.map(({ name }) => name)];
    return `${joinWithAnd(one)} can write. ${joinWithAnd(other)} cannot.`;
  }
  if (writing.every(({ leaders }) => leaders.length === 1))
    return `${spellCount(sides.length)} primaries. ${all} accept writes.`;
  return `${spellCount(sides.length)} sides. ${all} accept writes.`;
}
