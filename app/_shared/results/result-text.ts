import { isServedAcross } from "@/lib/protocol/deciders";
import { seconds } from "@/lib/protocol/format";
import type { ActResult, ActSnapshot, ActTask } from "@/lib/protocol/lab/lesson";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { joinWithAnd } from "../site/names";

/** A shorter gap between two writes does not count as downtime. */
export const minDowntimeMs = 100;

const numberWords = ["No", "One", "Two", "Three", "Four", "Five"] as const;
/** Spells out counts up to five, capitalised to start a sentence. */
export const spellCount = (count: number) => numberWords[count] ?? String(count);

/** "1 vote", "3 votes". */
export function formatCount(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** The noun for a student's write in the current act. */
export function unitOf({ lesson }: Pick<LabSnapshot, "lesson">): ReturnType<typeof unitOfTask> {
  return unitOfTask(lesson?.act?.task.do);
}

export function unitOfTask(does: ActTask["do"] | undefined): "vote" | "booking" | "write" {
  return does === "vote" ? "vote" : does === "book" ? "booking" : "write";
}

/** The noun for counts that include background traffic, whose writes are not votes. */
export function unitWithTraffic(lab: LabSnapshot): string {
  // A reviewed result does not record whether there was any.
  return lab.lesson?.act?.isReview || lab.pods.some(({ trafficPerSec }) => trafficPerSec > 0)
    ? "write"
    : unitOf(lab);
}

/** "Lima is unreachable", "5 cities are unreachable". */
export function describeUnreachable(names: readonly string[]): string {
  return `${names.length > 2 ? `${names.length} cities` : joinWithAnd(names)} ${names.length === 1 ? "is" : "are"} unreachable`;
}

/** "41 ms", "4.2 s". */
export function formatShortDuration(ms: number): string {
  return ms < 950 ? `${Math.max(1, Math.round(ms))} ms` : seconds(ms);
}

/** "4.2 seconds", or "1:05 minutes" from one minute up. */
export function formatSpokenDuration(ms: number): string {
  const tenths = Math.round(ms / 100);
  if (tenths >= 600)
    return `${Math.floor(tenths / 600)}:${String(Math.floor((tenths % 600) / 10)).padStart(2, "0")} minutes`;
  return tenths === 10 ? "1 second" : `${(tenths / 10).toFixed(1)} seconds`;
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

/** An act's default headline: one sentence on downtime and one on data loss. */
export function failoverHeadline(result: ActResult, unit: string): readonly [string, string] {
  const { lostWrites, unknownWrites = 0 } = result;
  const down = describeDowntime(result);
  if (lostWrites === 0 && unknownWrites === 0)
    return [
      down,
      result.missing === undefined
        ? `Every ${result.undelivered ? "delivered" : "saved"} ${unit} survived.`
        : `No ${unit} is lost so far.`,
    ];
  if (lostWrites === 0) return [down, `${formatCount(unknownWrites, `saved ${unit}`)} may be lost.`];
  const more = unknownWrites === 0 ? "" : `, ${unknownWrites} unknown`;
  return [
    down,
    `${formatCount(lostWrites, `saved ${unit}`)} ${lostWrites === 1 ? "is" : "are"} gone${more}.`,
  ];
}

/** Whether the act's own merge rule discarded writes. `merges` cannot tell: it compares the rules, whichever ran. */
export const hasOverwritten = ({ lostWrites, conflicts }: ActResult) => lostWrites > 0 && conflicts > 0;

/** Whether the act's experiment never happened. A short or disturbed run still shows its figures, if it has any. */
export function lacksExperiment({ inconclusive, saved, downMs }: ActResult): boolean {
  if (inconclusive === "cut-short" || inconclusive === "disturbed") return saved === 0 && downMs === 0;
  return inconclusive !== undefined;
}

/** The failovers that the act's own faults caused. Only these belong in its headline. */
export function plannedFailoversOf({ leaderChanges = 0, unplannedFailovers = [] }: ActResult): number {
  return Math.max(0, leaderChanges - unplannedFailovers.length);
}

/** Clients may find a new primary long after its promotion. Shorter delays than this are not reported. */
const minReportedReroutingMs = 3000;

/** How long clients went on waiting after the outage ended; null if that is not worth reporting. */
export function reroutingDelayMs(result: ActResult): number | null {
  const { downMs, customersWaitMs } = result;
  const reroutingMs = (customersWaitMs ?? 0) - downMs;
  return plannedFailoversOf(result) <= 1 && downMs >= minDowntimeMs && reroutingMs > minReportedReroutingMs
    ? reroutingMs
    : null;
}

/** Downtime plus client rerouting, as shown in the comparison tables. */
export const totalWaitMs = (result: ActResult): number => result.downMs + (reroutingDelayMs(result) ?? 0);

/** The heading of the column that shows `totalWaitMs`. */
export function waitColumnLabel(acts: readonly Pick<ActSnapshot, "result">[]): string {
  const isLonger = acts.some(({ result }) => result !== null && reroutingDelayMs(result) !== null);
  return isLonger ? "seconds waited" : "seconds down";
}

/** Labels table rows by system, or by act title if two acts ran the same system. */
export function rowNameOf(
  acts: readonly Pick<ActSnapshot, "system">[],
): (act: Pick<ActSnapshot, "system" | "title">) => string {
  const hasRepeatedSystem = new Set(acts.map(({ system }) => system)).size < acts.length;
  return ({ system, title }) => (hasRepeatedSystem ? title : system);
}

const noticeableWaitMs = 1000;

function describeDowntime(result: ActResult): string {
  const { downMs, worstMs = downMs } = result;
  const failovers = plannedFailoversOf(result);
  if (result.isStillDown && result.missing !== undefined)
    return `Still down after ${formatSpokenDuration(downMs)}.`;
  if (failovers > 1) return `${spellCount(failovers)} failovers.`;
  // There was no cluster-wide outage, but one city's clients may still have waited.
  if (downMs < minDowntimeMs)
    return worstMs < noticeableWaitMs
      ? "Nobody had to wait."
      : `One city waited ${formatSpokenDuration(worstMs)}.`;
  const reroutingMs = reroutingDelayMs(result);
  return reroutingMs === null
    ? `Down for ${formatSpokenDuration(downMs)}.`
    : `Clients waited ${formatSpokenDuration(downMs + reroutingMs).replace("seconds", "s")}.`;
}

/** A write latency that students notice. */
const slowWriteMs = 500;
export const hasSlowWrites = ({ writeP50Ms }: ActResult) => (writeP50Ms ?? 0) >= slowWriteMs;

const hadNoCost = (result: ActResult) => {
  const {
    downMs,
    worstMs = downMs,
    lostWrites,
    unknownWrites = 0,
    staleReads,
    conflicts,
    sides = [],
  } = result;
  const anomalies = lostWrites + unknownWrites + staleReads + conflicts;
  const isServed =
    downMs < minDowntimeMs && worstMs < noticeableWaitMs && sides.every(({ canSave }) => canSave);
  return isServed && anomalies === 0 && !hasSlowWrites(result);
};

/** A headline for the comparison table that holds for all its rows. */
export function systemsHeadline(acts: readonly ActSnapshot[]): string {
  const results = acts.flatMap(({ result }) => result ?? []).filter((result) => !lacksExperiment(result));
  const free = results.filter(hadNoCost).length;
  if (results.length === 0) return "No results yet.";
  // Spare capacity has a price too, so an act that rejected nothing was not free.
  if (results.some(({ load }) => load !== undefined)) return "Sites have limits.";
  if (free === 0) return results.length === 1 ? "This is what it cost." : "Nothing is free.";
  if (free === results.length) return "Nothing went wrong.";
  return free === 1 ? "One of them cost nothing." : `${spellCount(free)} of them cost nothing.`;
}
