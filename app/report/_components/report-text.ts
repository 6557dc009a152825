import { noResultHeadline, totalOf } from "@/app/_shared/results/disruption-text";
import { featuredLoadOf, loadHeadline } from "@/app/_shared/results/load-text";
import { resultHeadline } from "@/app/_shared/results/result-headline";
import {
  formatCount,
  hasOverwritten,
  lacksExperiment,
  minDowntimeMs,
  reroutingDelayMs,
} from "@/app/_shared/results/result-text";
import type { NameOf } from "@/app/_shared/site/names";
import { joinWithAnd } from "@/app/_shared/site/names";
import { loadTotalsOf } from "@/lib/history/act/load-totals";
import { csvTable } from "@/lib/kernel/csv";
import { classResultOf } from "@/lib/lesson/class-result";
import type { ClassReport } from "@/lib/protocol/lab/class-report";

type Act = ClassReport["acts"][number];
export type PlayedAct = Act & { readonly result: NonNullable<Act["result"]> };

export const isPlayed = (act: Act): act is PlayedAct => act.result !== null;

/** The noun for the class's writes: "vote" only if every act was a vote. */
export const unitOf = (acts: readonly Pick<Act, "does">[]): "vote" | "write" =>
  acts.every(({ does }) => does === "vote") ? "vote" : "write";

type WriteTallies = ClassReport["cities"][number]["deeds"];

/** A student's write counts as their phone showed them. Background traffic is included only in acts without a task. */
export function ownWriteTallies(deeds: WriteTallies, acts: readonly Act[]): WriteTallies {
  const isWatched = (act: string) => acts.find(({ id }) => id === act)?.does === "none";
  return deeds.map((tally) => (isWatched(tally.act) ? tally : { ...tally, ...tally.own }));
}

/** "4.2 s", "21 s". */
function formatDowntime(ms: number): string {
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`;
}

/** Summarises an act by its load if that was its subject, otherwise by its data loss or else its downtime. */
export function describeActOutcome(act: PlayedAct, nameOf: NameOf): string {
  if (lacksExperiment(act.result)) return noResultHeadline;
  const load = featuredLoadOf(act);
  if (load !== null) return loadHeadline(load, act.asks, nameOf).join(" ");
  const { shows } = act;
  const result = classResultOf(act.result, act.does);
  const { unknownWrites = 0, gone = [] } = result;
  const unit = `saved ${unitOf([act])}`;
  // A failover can produce merge data too, but it should not be described as two sides merging.
  const merges = shows === "merge" ? result.merges : null;
  if (result.lostWrites > 0) {
    const unknown = unknownWrites === 0 ? "" : `, ${unknownWrites} unknown`;
    const [one, ...others] = merges === null ? gone : [];
    const causeText = one === undefined || others.length > 0 ? "" : ` when ${nameOf(one)} failed`;
    const answer = act.asks === "failoverMs" ? `${headlineOf(act)} ` : "";
    return (
      (merges !== null && hasOverwritten(result) ? describeLwwLoss(merges) : null) ??
      `${answer}${formatCount(result.lostWrites, unit)} ${result.lostWrites === 1 ? "was" : "were"} lost${causeText}${unknown}.`
    );
  }
  if (unknownWrites > 0) return `${formatCount(unknownWrites, unit)} may be lost.`;
  if (merges !== null && merges.crdt === merges.cast && merges.bySide.length > 1)
    return `${merges.siblings.length > 3 ? `The counts of ${merges.siblings.length} sides` : joinWithAnd(merges.siblings.map(String))} merged into ${merges.crdt} votes.`;
  return describeLosslessAct(act);
}

/** Describes the votes that last-write-wins dropped after a partition; null if it kept them all. */
function describeLwwLoss({ cast, lww, bySide }: NonNullable<PlayedAct["result"]["merges"]>): string | null {
  const kept = bySide.find((side) => side.kept > 0 && side.kept === side.cast);
  const gone = bySide.find((side) => side.kept === 0 && side.cast > 0);
  if (bySide.length === 2 && kept !== undefined && gone !== undefined)
    return `${kept.name}’s ${kept.cast} overwrote ${gone.name}’s ${gone.cast}.`;
  return lww < cast ? `Of ${cast} votes cast during the partition, ${lww} counted.` : null;
}

/** Whether votes were lost because they were stored as a single total under last-write-wins. */
export function lostVotesToSharedTotal({ does, shows, result }: PlayedAct): boolean {
  const { merges, fastClock, lostWrites } = result;
  if (lacksExperiment(result)) return false;
  const isReplaced =
    shows === "merge" && hasOverwritten(result) && merges !== null && describeLwwLoss(merges) !== null;
  return does === "vote" && lostWrites > 0 && (isReplaced || (fastClock?.beat ?? null) !== null);
}

function headlineOf(act: PlayedAct): string {
  return resultHeadline(act, act.result, { unit: "write", nameOf: String, isQuorum: true })[0];
}

/** Summarises an act without losses: its downtime, or the projector's headline if it was about something else. */
function describeLosslessAct(act: PlayedAct): string {
  const { result, asks } = act;
  const { downMs, phases, leaderChanges = 0 } = result;
  if (
    downMs < minDowntimeMs ||
    asks === "sidesThatSaved" ||
    asks === "failovers" ||
    asks === "failoverMs" ||
    asks === "failbackMs"
  )
    return headlineOf(act);
  if (result.isStillDown) return `Still down after ${formatDowntime(downMs)}.`;
  const laterMs = reroutingDelayMs(result);
  if (laterMs !== null)
    return `Back after ${formatDowntime(downMs)}. Most clients waited ${formatDowntime(downMs + laterMs)}.`;
  return phases === null && leaderChanges === 0
    ? `Down for ${formatDowntime(downMs)}, until it was repaired.`
    : `Nothing was lost. Down for ${formatDowntime(downMs)}.`;
}

/** The most common prediction; null if there were none. */
export function topPredictionOf(counts: readonly number[] | null, answers: readonly string[]): string | null {
  const maxCount = Math.max(0, ...(counts ?? []));
  return maxCount === 0 ? null : (answers[(counts ?? []).indexOf(maxCount)] ?? null);
}

/** Ungraded questions for discussion or written answers. */
export const closingQuestions = [
  "Which of these systems would you trust with your money?",
  "Which one would you use to count votes?",
  "How long would you wait for a write to be safely replicated?",
] as const;

const columns = [
  "act",
  "system",
  "question",
  "expected by most",
  "what was true",
  "right answers",
  "answers",
  "down s",
  "writes saved",
  "writes lost",
  "stale reads",
  "conflicts",
  "write p50 ms",
  "why lost",
  "worst-off city s",
];
const cityColumns = ["city", "who", "act", "writes saved", "writes lost", "students", "writes undelivered"];

const loadColumns = [
  "busiest site %",
  "requests",
  "requests rejected",
  "longest lag ms",
  "load measured for s",
];

function loadCellsOf({ load }: PlayedAct["result"]): readonly (number | null)[] {
  if (load === undefined) return loadColumns.map(() => null);
  const { peakLoad, requests, rejected, lagMs } = loadTotalsOf(load.sites);
  return [Math.round(100 * peakLoad), requests, rejected, lagMs, load.forMs / 1000];
}

const disruptionColumns = ["inconclusive", "unplanned failovers", "writes undelivered"];

function disruptionCellsOf({ inconclusive, unplannedFailovers = [], undelivered }: PlayedAct["result"]) {
  return [inconclusive, unplannedFailovers.length, totalOf(undelivered)];
}

/** The report as CSV: one row per act, then one per city and act. */
export function csvOf({ acts, cities }: ClassReport): string {
  const hasLoad = acts.some(({ result }) => result?.load !== undefined);
  const rows = acts.filter(isPlayed).map(({ title, system, question, expected, result }) => {
    const answers = question?.answers ?? [];
    const { truth } = result;
    return [
      title,
      system,
      question?.ask,
      topPredictionOf(expected, answers),
      truth === null ? null : answers[truth],
      truth === null ? null : expected?.[truth],
      expected?.reduce((sum, n) => sum + n, 0),
      result.downMs / 1000,
      result.saved,
      result.lostWrites,
      result.staleReads,
      result.conflicts,
      result.writeP50Ms,
      result.cause,
      (result.worstMs ?? result.downMs) / 1000,
      ...(hasLoad ? loadCellsOf(result) : []),
      ...disruptionCellsOf(result),
    ];
  });
  const actsById = new Map(acts.map((act) => [act.id, act]));
  const cityRows = cities.flatMap(({ site, city, isBot, students = isBot ? 0 : 1, deeds }) =>
    deeds.map(({ act, saved, lost }) => [
      city,
      isBot ? "bot" : "student",
      actsById.get(act)?.title,
      saved,
      lost,
      students,
      totalOf(actsById.get(act)?.result?.undelivered?.filter((writes) => writes.site === site)),
    ]),
  );
  const header = [...columns, ...(hasLoad ? loadColumns : []), ...disruptionColumns];
  const lines = [header, ...rows, [], cityColumns, ...cityRows];
  return csvTable(lines);
}
