import { isServedAcross } from "@/lib/protocol/deciders";
import type { ActPicture, ActResult, ActTask } from "@/lib/protocol/lab/lesson";
import type { LabPicture } from "@/lib/protocol/lab/picture";
import type { SeatSide } from "@/lib/protocol/lab/seat-picture";
import { listWords } from "../_site/names";

const small = ["No", "One", "Two", "Three", "Four", "Five"] as const;
/** "Two leaders", "1 leader": few are a word, many a number. */
export const countWord = (count: number) => small[count] ?? String(count);

/** A number with its thing: "1 vote", "3 votes". */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** What a class saves in an act, as its wall counts it. */
export function unitOf({ lesson }: Pick<LabPicture, "lesson">): ReturnType<typeof unitOfTask> {
  return unitOfTask(lesson?.act?.task.do);
}

export function unitOfTask(does: ActTask["do"] | undefined): "vote" | "booking" | "write" {
  return does === "vote" ? "vote" : does === "book" ? "booking" : "write";
}

/** The unit of figures that include the background traffic: those writes are no votes. */
export function unitWithTraffic(lab: LabPicture): string {
  return lab.pods.some(({ trafficPerSec }) => trafficPerSec > 0) ? "write" : unitOf(lab);
}

/** "Lima is unreachable", "5 cities are unreachable". */
export function unreachableWords(names: readonly string[]): string {
  return `${names.length > 2 ? `${names.length} cities` : listWords(names)} ${names.length === 1 ? "is" : "are"} unreachable`;
}

/** Seconds as people read them from the last row: "4.2 seconds", and minutes above one. */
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
  // The words of the outage that takes the wall a moment later.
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

/** What an act came to, in two sentences. */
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

/** Somebody may lead again long before customers find the way there. */
const muchLaterMs = 3000;

/** How much longer than the outage customers waited, where that is what the wall tells of; else null. */
export function foundLaterMs({
  downMs,
  leaderChanges = 0,
  customersWaitMs = null,
}: ActResult): number | null {
  const laterMs = (customersWaitMs ?? 0) - downMs;
  return leaderChanges <= 1 && downMs >= 100 && laterMs > muchLaterMs ? laterMs : null;
}

/** How long an act's class had to wait, as the tables of systems have it, and what their column is called. */
export const waitedMs = (result: ActResult): number => result.downMs + (foundLaterMs(result) ?? 0);

export function waitName(acts: readonly Pick<ActPicture, "result">[]): string {
  const isLonger = acts.some(({ result }) => result !== null && foundLaterMs(result) !== null);
  return isLonger ? "seconds waited" : "seconds down";
}

/** What an act's row is called. What two rows have in common would tell nobody which is which. */
export function rowNameOf(
  acts: readonly Pick<ActPicture, "system">[],
): (act: Pick<ActPicture, "system" | "title">) => string {
  const isOneSystem = new Set(acts.map(({ system }) => system)).size < acts.length;
  return ({ system, title }) => (isOneSystem ? title : system);
}

/** A wait that people speak of. */
const noticedMs = 1000;

function downWords(result: ActResult): string {
  const { downMs, worstMs = downMs, leaderChanges = 0 } = result;
  if (result.isStillDown && result.missing !== undefined) return `Still down after ${secondsWords(downMs)}.`;
  if (leaderChanges > 1) return `${countWord(leaderChanges)} failovers.`;
  // Some cities were served all the time, and the people of another one were not.
  if (downMs < 100)
    return worstMs < noticedMs ? "Nobody had to wait." : `One city waited ${secondsWords(worstMs)}.`;
  const laterMs = foundLaterMs(result);
  return laterMs === null
    ? `Down for ${secondsWords(downMs)}.`
    : `Clients waited ${secondsWords(downMs + laterMs).replace("seconds", "s")}.`;
}

/** A save that a hand notices. */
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

/** A headline over the table of systems that is true of every row of it. */
export function systemsHeadline(acts: readonly ActPicture[]): string {
  const results = acts.flatMap(({ result }) => result ?? []);
  const free = results.filter(isFree).length;
  if (results.length === 0) return "No results yet.";
  if (free === 0) return results.length === 1 ? "This is what it cost." : "Nothing is free.";
  if (free === results.length) return "Nothing went wrong.";
  return free === 1 ? "One of them cost nothing." : `${countWord(free)} of them cost nothing.`;
}
