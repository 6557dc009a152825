/** Changes to a lesson's acts and stops. Whatever names an act follows it, and goes with it. */

import type { SummaryRow } from "@/lib/protocol/lab/summary";
import { actsBehind, summaryFor, withRows } from "@/lib/teaching/lesson/conclusion";
import { partOf, runningOrder } from "@/lib/teaching/lesson/running-order";
import type { Act, Lesson, Stop } from "@/lib/teaching/lesson/schema";
import { allowsMergeFunction } from "@/lib/teaching/lesson/submissions";
import { actSystemLabel } from "@/lib/teaching/lesson/system-label";
import { defaultRow } from "./default-row";

/** The schema's limit. */
const maxMinutes = 180;

export type Part = Act | Stop;
export const isAct = (part: Part): part is Act => "task" in part;
export const partsOf = (lesson: Lesson): readonly Part[] => runningOrder(lesson).map(partOf);

/** Replaces the acts and stops, and adjusts the lesson's duration by the change in theirs. */
export function withParts(lesson: Lesson, parts: readonly Part[]): Lesson {
  const { stops: _, summary: before, ...rest } = lesson;
  const sum = (each: readonly Part[]) => each.reduce((minutes, part) => minutes + part.minutes, 0);
  const minutes = Math.max(1, Math.min(maxMinutes, lesson.minutes + sum(parts) - sum(partsOf(lesson))));
  const acts = parts.filter(isAct).map(withoutBrokenLinks);
  const stops = parts.flatMap((part, i) =>
    isAct(part) ? [] : placed(part, parts.slice(0, i).findLast(isAct)),
  );
  const summary = summaryFor(before, acts);
  return { ...rest, minutes, ...(summary && { summary }), acts, ...(stops.length > 0 && { stops }) };
}

const placed = ({ after: _, ...stop }: Stop, act: Act | undefined): Stop =>
  act ? { ...stop, after: act.id } : stop;

/** Keeps `compareWith` if it names an earlier act, and `runs` if it names an earlier exercise whose function fits. */
function withoutBrokenLinks({ runs, compareWith, ...act }: Act, at: number, acts: readonly Act[]): Act {
  const earlier = (wanted: string | undefined) => acts.slice(0, at).find(({ id }) => id === wanted);
  const isCompatible = allowsMergeFunction(act) && act.cluster.merge === "app";
  return {
    ...act,
    ...(earlier(runs)?.task.do === "merge" && isCompatible && { runs }),
    ...(earlier(compareWith) && { compareWith }),
  };
}

/** Replaces one act. A row that was written for one system says nothing true about another, so a plain one replaces it. */
export function withAct(lesson: Lesson, before: Act, after: Act): Lesson {
  const renamed = (id: string | undefined) => (id === before.id ? after.id : id);
  const rows = lesson.summary?.rows ?? [];
  const isAboutIt = (row: SummaryRow) => actsBehind(row).includes(before.id);
  const isSwitched = actSystemLabel(before.cluster) !== actSystemLabel(after.cluster);
  const hasStaleRow = isSwitched && (after.row ? after.row === before.row : rows.some(isAboutIt));
  const act = hasStaleRow ? { ...after, row: defaultRow(after) } : after;
  const kept = rows
    .filter((row) => !(isSwitched && isAboutIt(row)))
    .map((row) => ({
      ...row,
      cells: row.cells.map((cell) =>
        typeof cell === "object" && "act" in cell && cell.act === before.id
          ? { ...cell, act: after.id }
          : cell,
      ),
      ...(row.act === before.id && { act: after.id }),
    }));
  const parts = partsOf(lesson).map((part) => {
    if (part === before) return act;
    return isAct(part) ? { ...part, runs: renamed(part.runs), compareWith: renamed(part.compareWith) } : part;
  });
  return withParts({ ...lesson, summary: withRows(lesson.summary, kept) }, parts);
}
