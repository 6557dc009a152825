import { isServedAcross } from "@/lib/protocol/deciders";
import type { ActPicture, ActResult, ActTask } from "@/lib/protocol/lab/lesson";
import type { LabPicture } from "@/lib/protocol/lab/picture";
import type { SeatSide } from "@/lib/protocol/lab/seat-picture";
import { listWords } from "../_site/names";

const small = ["No", "One", "Two", "Three", "Four", "Five"] as const;
/** Spells out counts up to five, capitalised to start a sentence. */
export const countWord = (count: number) => small[count] ?? String(count);

/** "1 vote", "3 votes". */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** The noun for a student's write in the current act. */
export function unitOf({ lesson }: Pick<LabPicture, "lesson">): ReturnType<typeof unitOfTask> {
  return unitOfTask(lesson?.act?.task.do);
}

export function unitOfTask(does: ActTask["do"] | undefined): "vote" | "booking" | "write" {
  return does === "vote" ? "vote" : does === "book" ? "booking" : "write";
}

/** The noun for counts that include background traffic, whose writes are not votes. */
export function unitWithTraffic(lab: LabPicture): string {
  return lab.pods.some(({ trafficPerSec }) => trafficPerSec > 0) ? "write" : unitOf(lab);
}

/** "Lima is unreachable", "5 cities are unreachable". */
export function unreachableWords(names: readonly string[]): string {
  return `${names.length > 2 ? `${names.length} cities` : listWords(names)} ${names.length === 1 ? "is" : "are"} unreachable`;
}

/** "4.2 seconds", or "1:05 minutes" from one minute up. */
export function secondsWords(ms: number): string {
  const tenths = Math.round(ms / 100);
  if (tenths >= 600)
    return `${Math.floor(tenths / 600)}:${String(Math.floor((tenths % 600) / 10)).padStart(2, "0")} minutes`;
  return tenths === 10 ? "1 second" : `${(tenths / 10).toFixed(1)} seconds`;
}

/** The headline of a partition: which sides accept writes. */
export function riftHeadline(sides: readonly SeatSide[]): string {
  const writing = sides.filter(({ canWrite }) => canWrite);
  const silent = sides.filter(({ canWrite }) => !canWrite);
  const served = writing.filter(isServedAcross);
  const all = sides.length === 2 ? "Both" : "All";
  // Matches the outage screen, which is about to appear.
  if (writing.length === 0) return "Nobody can write.";
  if (served.length > 0) {
    const leading = writing.filter((side) => !isServedAcross(side));
    const names = (some: readonly SeatSide[]) => listWords(some.map(({ name }) => name));
    const isAlone = leading.every(({ cities }) => cities.length === 1);
    return isAlone
      ? `${names(leading)} takes writes. Nothing replicates.`
      : `${names(leading)} takes writes. None reach ${names(served)}.`;
  }
  if (silent.length > 0) {
    const [one, other] = [writing.map(({ name }) => name), silent.map(({ name }) => name)];
    return `${listWords(one)} can write. ${listWords(other)} cannot.`;
  }
  if (writing.every(({ leaders }) => leaders.length === 1))
    return `${countWord(sides.length)} primaries. ${all} accept writes.`;
  return `${countWord(sides.length)} sides. ${all} accept writes.`;
}

/** An act's default headline: one sentence on downtime and one on data loss. */
export function failoverHeadline(result: ActResult, unit: string): readonly [string, string] {
  const { lostWrites, unknownWrites = 0 } = result;
  const down = downWords(result);
  if (lostWrites === 0 && unknownWrites === 0)
    return [
      down,
      result.missing === undefined ? `Every saved ${unit} survived.` : `No ${unit} is lost so far.`,
    ];
  if (lostWrites === 0) return [down, `${counted(unknownWrites, `saved ${unit}`)} may be lost.`];
  const more = unknownWrites === 0 ? "" : `, ${unknownWrites} unknown`;
  return [down, `${counted(lostWrites, `saved ${unit}`)} ${lostWrites === 1 ? "is" : "are"} gone${more}.`];
}

/** Clients may find a new primary long after its promotion. Shorter delays than this are not reported. */
const muchLaterMs = 3000;

/** How long clients went on waiting after the outage ended; null if that is not worth reporting. */
export function foundLaterMs({
  downMs,
  leaderChanges = 0,
  customersWaitMs = null,
}: ActResult): number | null {
  const laterMs = (customersWaitMs ?? 0) - downMs;
  return leaderChanges <= 1 && downMs >= 100 && laterMs > muchLaterMs ? laterMs : null;
}

/** Downtime plus client rerouting, as shown in the comparison tables. */
export const waitedMs = (result: ActResult): number => result.downMs + (foundLaterMs(result) ?? 0);

/** The heading of the column that shows `totalWaitMs`. */
export function waitName(acts: readonly Pick<ActPicture, "result">[]): string {
  const isLonger = acts.some(({ result }) => result !== null && foundLaterMs(result) !== null);
  return isLonger ? "seconds waited" : "seconds down";
}

/** Labels table rows by system, or by act title if two acts ran the same system. */
export function rowNameOf(
  acts: readonly Pick<ActPicture, "system">[],
): (act: Pick<ActPicture, "system" | "title">) => string {
  const isOneSystem = new Set(acts.map(({ system }) => system)).size < acts.length;
  return ({ system, title }) => (isOneSystem ? title : system);
}

const noticedMs = 1000;

function downWords(result: ActResult): string {
  const { downMs, worstMs = downMs, leaderChanges = 0 } = result;
  if (result.isStillDown && result.missing !== undefined) return `Still down after ${secondsWords(downMs)}.`;
  if (leaderChanges > 1) return `${countWord(leaderChanges)} failovers.`;
  // There was no cluster-wide outage, but one city's clients may still have waited.
  if (downMs < 100)
    return worstMs < noticedMs ? "Nobody had to wait." : `One city waited ${secondsWords(worstMs)}.`;
  const laterMs = foundLaterMs(result);
  return laterMs === null
    ? `Down for ${secondsWords(downMs)}.`
    : `Clients waited ${secondsWords(downMs + laterMs).replace("seconds", "s")}.`;
}

/** A write latency that students notice. */
const slowMs = 500;
export const isSlow = ({ writeP50Ms }: ActResult) => (writeP50Ms ?? 0) >= slowMs;

const isFree = (result: ActResult) => {
  const {
    downMs,
    worstMs = downMs,
    lostWrites,
    unknownWrites = 0,
    staleReads,
    conflicts,
    sides = [],
  } = result;
  const wrong = lostWrites + unknownWrites + staleReads + conflicts;
  const isServed = downMs < 100 && worstMs < noticedMs && sides.every(({ canSave }) => canSave);
  return isServed && wrong === 0 && !isSlow(result);
};

/** A headline for the comparison table that holds for all its rows. */
export function systemsHeadline(acts: readonly ActPicture[]): string {
  const results = acts.flatMap(({ result }) => result ?? []);
  const free = results.filter(isFree).length;
  if (results.length === 0) return "No results yet.";
  if (free === 0) return results.length === 1 ? "This is what it cost." : "Nothing is free.";
  if (free === results.length) return "Nothing went wrong.";
  return free === 1 ? "One of them cost nothing." : `${countWord(free)} of them cost nothing.`;
}
