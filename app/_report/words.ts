import { csvTable } from "@/lib/kernel/csv";
import { classResultOf } from "@/lib/lesson/class-result";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import { resultHeadline } from "../_screen/result-words";
import { counted, foundLaterMs } from "../_screen/words";
import type { NameOf } from "../_site/names";
import { listWords } from "../_site/names";

type Act = ClassReport["acts"][number];
/** An act that was played. */
export type Played = Act & { readonly result: NonNullable<Act["result"]> };

export const isPlayed = (act: Act): act is Played => act.result !== null;

/** What a class has made, where all of it was votes; else writes. */
export const unitOf = (acts: readonly Pick<Act, "does">[]): "vote" | "write" =>
  acts.every(({ does }) => does === "vote") ? "vote" : "write";

type Deeds = ClassReport["cities"][number]["deeds"];

/** What a student did, as the phone told it: the world's clients in the city count only where the class watched. */
export function ownDeeds(deeds: Deeds, acts: readonly Act[]): Deeds {
  const isWatched = (act: string) => acts.find(({ id }) => id === act)?.does === "none";
  return deeds.map((deed) => (isWatched(deed.act) ? deed : { ...deed, ...deed.own }));
}

/** "1 vote", "4 writes". */
/** "4.2 s", "21 s". */
function downWords(ms: number): string {
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`;
}

/** What an act came to, in one short sentence: what was lost first, else how long it took. */
export function happened(act: Played, nameOf: NameOf): string {
  const { shows } = act;
  const result = classResultOf(act.result, act.does);
  const { unknownWrites = 0, gone = [] } = result;
  const unit = `saved ${unitOf([act])}`;
  // Where a leader died, its side is not one of two halves that met again.
  const merges = shows === "merge" ? result.merges : null;
  if (result.lostWrites > 0) {
    const unknown = unknownWrites === 0 ? "" : `, ${unknownWrites} unknown`;
    const [one, ...others] = merges === null ? gone : [];
    const withWhom = one === undefined || others.length > 0 ? "" : ` when ${nameOf(one)} failed`;
    return (
      (merges && mergedWords(merges)) ??
      `${counted(result.lostWrites, unit)} ${result.lostWrites === 1 ? "was" : "were"} lost${withWhom}${unknown}.`
    );
  }
  if (unknownWrites > 0) return `${counted(unknownWrites, unit)} may be lost.`;
  if (merges !== null && merges.crdt === merges.cast && merges.bySide.length > 1)
    return `${merges.siblings.length > 3 ? `The counts of ${merges.siblings.length} sides` : listWords(merges.siblings.map(String))} merged into ${merges.crdt} votes.`;
  return savedWords(act);
}

/** What last write wins made of the votes of a cut; null where it kept them all. */
function mergedWords({ cast, lww, bySide }: NonNullable<Played["result"]["merges"]>): string | null {
  const kept = bySide.find((side) => side.kept > 0 && side.kept === side.cast);
  const gone = bySide.find((side) => side.kept === 0 && side.cast > 0);
  if (bySide.length === 2 && kept !== undefined && gone !== undefined)
    return `${kept.name}’s ${kept.cast} overwrote ${gone.name}’s ${gone.cast}.`;
  return lww < cast ? `Of ${cast} votes cast during the partition, ${lww} counted.` : null;
}

/** Votes are gone because all of them are one number, of which the last write wins. */
export function isOneTotal({ does, shows, result }: Played): boolean {
  const { merges, fastClock, lostWrites } = result;
  const isReplaced = shows === "merge" && merges !== null && mergedWords(merges) !== null;
  return does === "vote" && lostWrites > 0 && (isReplaced || (fastClock?.beat ?? null) !== null);
}

/** Nothing was lost: how long it took, or what else the act was about, as the wall had it. */
function savedWords(act: Played): string {
  const { result, asks } = act;
  const { downMs, phases, leaderChanges = 0 } = result;
  if (downMs < 100 || asks === "sidesThatSaved" || asks === "failovers" || asks === "failoverMs")
    return resultHeadline(act, result, { unit: "write", nameOf: String, isQuorum: true })[0];
  if (result.isStillDown) return `Still down after ${downWords(downMs)}.`;
  const laterMs = foundLaterMs(result);
  if (laterMs !== null)
    return `Back after ${downWords(downMs)}. Most clients waited ${downWords(downMs + laterMs)}.`;
  return phases === null && leaderChanges === 0
    ? `Down for ${downWords(downMs)}, until it was repaired.`
    : `Nothing was lost. Down for ${downWords(downMs)}.`;
}

/** The answer that most of the class gave; null where nobody was asked, or nobody answered. */
export function mostExpected(counts: readonly number[] | null, answers: readonly string[]): string | null {
  const most = Math.max(0, ...(counts ?? []));
  return most === 0 ? null : (answers[(counts ?? []).indexOf(most)] ?? null);
}

/** Nobody marks these: they are to be talked about, or written below. */
export const closing = [
  "Which of these systems would you trust with your money?",
  "Which one would you use to count votes?",
  "How long would you wait for a write to be safely replicated?",
] as const;

const columns = [
  ...["act", "system", "question", "expected by most", "what was true", "right answers", "answers"],
  ...[
    "down s",
    "writes saved",
    "writes lost",
    "stale reads",
    "conflicts",
    "write p50 ms",
    "why lost",
    "worst-off city s",
  ],
];

/** The report as a table for a spreadsheet: one row an act, then one a city. */
export function csvOf({ acts, cities }: ClassReport): string {
  const rows = acts.filter(isPlayed).map(({ title, system, question, expected, result }) => {
    const answers = question?.answers ?? [];
    const { truth } = result;
    return [
      ...[
        title,
        system,
        question?.ask,
        mostExpected(expected, answers),
        truth === null ? null : answers[truth],
      ],
      ...[truth === null ? null : expected?.[truth], expected?.reduce((sum, n) => sum + n, 0)],
      ...[result.downMs / 1000, result.saved, result.lostWrites, result.staleReads, result.conflicts],
      ...[result.writeP50Ms, result.cause, (result.worstMs ?? result.downMs) / 1000],
    ];
  });
  const names = new Map(acts.map(({ id, title }) => [id, title]));
  const people = cities.flatMap(({ city, isBot, deeds }) =>
    deeds.map(({ act, saved, lost }) => [city, isBot ? "bot" : "student", names.get(act), saved, lost]),
  );
  const lines = [columns, ...rows, [], ["city", "who", "act", "writes saved", "writes lost"], ...people];
  return csvTable(lines);
}
