import { type Answer, answerTo, type Mark, outcomeLabels } from "@/lib/challenge/homework/answer";
import type { CourseItem } from "@/lib/challenge/homework/course";
import { csvTable } from "@/lib/kernel/csv";
import type { Received } from "../progress/submission-link";

/** Equal answers have equal keys, and are replayed only once. */
type KeyedAnswer = readonly [key: string, answer: Answer];
export type Marks = ReadonlyMap<string, Mark>;

export type Row = {
  readonly number: number;
  readonly source: string;
  readonly name: string;
  readonly createdAt: string | null;
  /** Why the submission cannot be read. */
  readonly error: string | null;
  readonly note: string;
  /** By item id. */
  readonly answers: ReadonlyMap<string, KeyedAnswer>;
};

/** One row per distinct submission, in the order received. Names are not unique, so rows are never merged by name. */
export function rowsOf(received: readonly Received[], items: readonly CourseItem[]): readonly Row[] {
  const groups = new Map<string, Received & { copies: number }>();
  for (const [index, each] of received.entries()) {
    const key = JSON.stringify(each.submission.ok ? each.submission.value : index);
    const group = groups.get(key) ?? { ...each, copies: 0 };
    groups.set(key, { ...group, copies: group.copies + 1 });
  }
  const readable = [...groups.values()].flatMap(({ submission }) =>
    submission.ok ? [submission.value] : [],
  );
  return [...groups.values()].map(({ source, submission, copies }, index) => {
    const number = index + 1;
    const answers = new Map<string, KeyedAnswer>();
    if (!submission.ok)
      return { number, source, name: "", createdAt: null, error: submission.error, note: "", answers };
    for (const item of items) {
      const answer = answerTo(item, submission.value);
      if (answer !== null) answers.set(item.id, [JSON.stringify(answer), answer]);
    }
    const { name, createdAt } = submission.value;
    const hasLater =
      name !== "" && readable.some((other) => other.name === name && other.createdAt > createdAt);
    const notes = [
      copies > 1 && `Received ${copies} times.`,
      hasLater && "A later submission has the same name.",
    ];
    return { number, source, name, createdAt, error: null, note: notes.filter(Boolean).join(" "), answers };
  });
}

export const nameOf = ({ name, source }: Row) => name || `No name (${source})`;

/** Undefined if the item was not started, or is still being replayed. */
export function markOf({ answers }: Row, id: string, marks: Marks): Mark | undefined {
  const [key] = answers.get(id) ?? [];
  return key === undefined ? undefined : marks.get(key);
}

export const isMarked = ({ answers }: Row, marks: Marks) =>
  [...answers.values()].every(([key]) => marks.has(key));

export function countOutcome({ answers }: Row, outcome: Mark["outcome"], marks: Marks): number {
  return [...answers.values()].filter(([key]) => marks.get(key)?.outcome === outcome).length;
}

export function reviewCsv(rows: readonly Row[], items: readonly CourseItem[], marks: Marks): string {
  const titles = items.map(({ title }) => title);
  const header = [
    "Name",
    "Source",
    "Shared at",
    "Note",
    "Solved",
    "Revealed",
    "Out of",
    ...titles,
    ...titles.map((title) => `${title}: details`),
  ];
  const lines = rows.map((row) => {
    const identity = [row.name, row.source, row.createdAt, row.error ?? row.note];
    // Empty cells, because a zero would read as a grade.
    if (row.error !== null) return header.map((_, column) => identity[column]);
    const rowMarks = items.map(({ id }) => markOf(row, id, marks));
    return [
      ...identity,
      countOutcome(row, "solved", marks),
      countOutcome(row, "revealed", marks),
      items.length,
      ...rowMarks.map((mark) => (mark === undefined ? "Not started" : outcomeLabels[mark.outcome])),
      ...rowMarks.map((mark) => mark?.detail),
    ];
  });
  return csvTable([header, ...lines]);
}
