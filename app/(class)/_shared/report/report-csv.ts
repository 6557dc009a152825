import { isPlayed, type PlayedAct } from "@/app/_shared/results/wording";
import { cityWritesOf, totalOf } from "@/lib/analysis/results/class-result";
import { findingsOf } from "@/lib/analysis/results/findings";
import { loadTotalsOf } from "@/lib/analysis/results/load-totals";
import { measuresOf } from "@/lib/analysis/results/measures";
import { csvTable } from "@/lib/kernel/csv";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import type { MarkedQuestion } from "@/lib/protocol/lab/prediction";
import { notMeasured } from "@/lib/protocol/lab/result/parts";
import { downMsOf } from "@/lib/protocol/lab/result/result";
import { verdictWord } from "./attempts";
import { runsInOrder, withExperiments } from "./runs";
import { actsToRepeat, ideaOf, scoresOf } from "./understanding";

/** The most common prediction, or all those that tie. */
export function topPredictionsOf(
  counts: readonly number[] | null,
  answers: readonly string[],
): readonly string[] {
  const maxCount = Math.max(1, ...(counts ?? []));
  return answers.filter((_, i) => counts?.[i] === maxCount);
}

const inSeconds = (ms: number) => Math.round(ms) / 1000;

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
  return [Math.round(100 * peakLoad), requests, rejected, lagMs, inSeconds(load.forMs)];
}

const laterColumns = ["failover s", "inconclusive", "unplanned failovers", "writes undelivered"];

const pollColumns = [
  "first vote right %",
  "second vote right %",
  "check right %",
  "check question",
  "check answers",
  "idea to repeat",
  "attempts",
];

function pollCellsOf(act: ClassReport["acts"][number], acts: ClassReport["acts"]) {
  const { first, second, check } = scoresOf(act);
  const attempts = act.attempts?.map(({ option, passed, requirements }) => {
    const failed = act.choice?.requirements.filter((_, i) => requirements[i]?.passed === false) ?? [];
    return `${act.choice?.options[option]}: ${verdictWord(passed)}${failed.map(({ text }) => ` (${text})`).join("")}`;
  });
  const isWeak = actsToRepeat(acts).weak.some((each) => each.act === act);
  return [
    first?.percent,
    second?.percent,
    check?.percent,
    act.check?.ask,
    check?.all,
    isWeak ? ideaOf(act) : null,
    attempts?.join(" / "),
  ];
}

const countColumns = ["first answer counts", "second answer counts", "check counts", "option counts"];

/** A cell per poll, such as "Yes: 3 / No: 0", so that the columns do not depend on the lesson. */
const countsCellOf = (labels?: readonly string[], counts?: readonly number[] | null) =>
  counts && labels?.map((label, i) => `${label}: ${counts[i] ?? 0}`).join(" / ");

function countCellsOf(act: ClassReport["acts"][number]) {
  const { question, firstVote, expected, check, choice, attempts, result } = act;
  return [
    countsCellOf(question?.answers, firstVote ?? expected),
    countsCellOf(question?.answers, firstVote && expected),
    countsCellOf(check?.answers, check?.counts),
    // A run whose system the teacher switched is not an attempt.
    countsCellOf(choice?.options, result?.notes.system ? null : attempts?.at(-1)?.votes),
  ];
}

type Cell = string | number | null | undefined;

/** By column. The others stay empty. */
function experimentCellsOf({ id, system, result, prediction }: Experiment): Readonly<Record<string, Cell>> {
  const { outage, failover, writes } = result;
  const tookMs = failover?.tookMs;
  return {
    act: `What if? Experiment ${id}`,
    system,
    "down s": outage?.downMs === notMeasured ? null : inSeconds(outage?.downMs ?? 0),
    "writes lost": writes.lost,
    "failover s": typeof tookMs === "number" ? inSeconds(tookMs) : null,
    "writes undelivered": totalOf(writes.undelivered),
    ...(prediction && questionCellsOf(prediction)),
  };
}

function questionCellsOf({
  ask,
  answers,
  counts,
  truth,
}: Pick<MarkedQuestion, "ask" | "answers" | "counts" | "truth">): Readonly<Record<string, Cell>> {
  return {
    question: ask,
    "expected by most": topPredictionsOf(counts, answers).join(" / ") || null,
    "what was true": truth === null ? null : answers[truth],
    "right answers": truth === null ? null : counts[truth],
    answers: counts.reduce((sum, n) => sum + n, 0),
    "first answer counts": countsCellOf(answers, counts),
  };
}

/** A row per act, earlier attempt, experiment and stop's question. */
export function csvOf(report: ClassReport): string {
  const acts = runsInOrder(report);
  const hasLoad = acts.some(({ result }) => result?.load !== undefined);
  const rows = acts.filter(isPlayed).map((act) => {
    const { title, system, question, expected } = act;
    const { result } = findingsOf(act);
    const { failoverMs, writeP50Ms } = measuresOf(result);
    const answers = question?.answers ?? [];
    const { truth } = result.verdict;
    return [
      title,
      system,
      question?.ask ?? act.choice?.ask,
      topPredictionsOf(expected, answers).join(" / ") || null,
      truth === null ? null : answers[truth],
      truth === null ? null : expected?.[truth],
      expected?.reduce((sum, n) => sum + n, 0),
      inSeconds(downMsOf(result)),
      result.writes.saved,
      result.writes.lost,
      act.result.requests.staleReads,
      act.result.writes.conflicts,
      writeP50Ms,
      result.writes.lost > 0 ? result.writes.cause : null,
      inSeconds(result.waits.worstMs),
      ...(hasLoad ? loadCellsOf(result) : []),
      failoverMs === null ? null : inSeconds(failoverMs),
      result.verdict.inconclusive,
      result.primaryChanges?.unplanned.length ?? 0,
      totalOf(result.writes.undelivered),
      ...pollCellsOf(act, acts),
      ...countCellsOf(act),
    ];
  });
  const header = [
    ...columns,
    ...(hasLoad ? loadColumns : []),
    ...laterColumns,
    ...pollColumns,
    ...countColumns,
  ];
  const table = withExperiments(acts.filter(isPlayed), rows, report.whatIf ?? [], (experiment) => {
    const cells = experimentCellsOf(experiment);
    return header.map((column) => cells[column]);
  });
  const questionRows = (report.questions ?? []).map(({ title, right = null, ...question }) => {
    const cells: Readonly<Record<string, Cell>> = {
      act: title,
      ...questionCellsOf({ ...question, truth: right }),
    };
    return header.map((column) => cells[column]);
  });
  return csvTable([header, ...table, ...questionRows]);
}

/** A row per city and act. Background traffic has rows of its own. */
export function citiesCsvOf(report: ClassReport): string {
  const acts = runsInOrder(report);
  const rows = report.cities.flatMap((each) => {
    const { city, isBot, students = isBot ? 0 : 1 } = each;
    return cityWritesOf(each, acts).flatMap(({ act, background, countsBackground, ...counted }) => {
      const rowOf = (who: string, { saved, lost, undelivered }: typeof counted) => [
        city,
        who,
        act.title,
        saved,
        lost,
        students,
        undelivered,
      ];
      if (countsBackground) return [rowOf("background", counted)];
      return [
        rowOf(isBot ? "bot" : "student", counted),
        ...(background.saved > 0 ? [rowOf("background", background)] : []),
      ];
    });
  });
  return csvTable([cityColumns, ...rows]);
}
