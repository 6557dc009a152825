import { type Answer, answerTo, type Mark, outcomeLabels } from "@/lib/challenge/homework/answer";
import type { CourseItem } from "@/lib/challenge/homework/course";
import { csvTable } from "@/lib/kernel/csv";
import { abridge, listOf } from "@/lib/protocol/format";
import type { Received, Sender } from "../progress/submission-link";

/** Equal answers have equal keys, and are replayed only once. */
type KeyedAnswer = readonly [key: string, answer: Answer];
export type Marks = ReadonlyMap<string, Mark>;

export type Row = {
  readonly number: number;
  readonly source: string;
  readonly sender: Sender | undefined;
  /** The name that the student typed. */
  readonly name: string;
  readonly createdAt: string | null;
  /** Why the submission cannot be read. */
  readonly error: string | null;
  readonly note: string;
  /** By item id. */
  readonly answers: ReadonlyMap<string, KeyedAnswer>;
};

const maxNamed = 3;
const folded = (text: string) => text.normalize("NFKC").toLowerCase().replace(/\s+/g, " ");

/** Who the school's system, or else the text beside the link, says it came from. Empty if neither does. */
const senderKeyOf = ({ sender, label = "" }: Received) =>
  folded(sender === undefined ? label : sender.email || `${sender.name} ${sender.id}`);

/**
 * One row per hand-in, in the order received. Only a repeat from the same sender, or from none, is folded into one.
 * Names are not unique, so rows are never merged by name.
 */
export function rowsOf(received: readonly Received[], items: readonly CourseItem[]): readonly Row[] {
  const groups = new Map<string, Received & { copies: number; work: string; who: string }>();
  for (const [index, each] of received.entries()) {
    const work = JSON.stringify(each.submission.ok ? each.submission.value : index);
    const key = `${senderKeyOf(each)} ${work}`;
    const typed = each.submission.ok ? each.submission.value.name : "";
    const group = groups.get(key) ?? {
      ...each,
      copies: 0,
      work,
      who: each.sender ? senderKeyOf(each) : folded(typed),
    };
    groups.set(key, { ...group, copies: group.copies + 1 });
  }
  const all = [...groups.values()];
  return all.map((own, index) => {
    const { source, submission, sender, copies, who } = own;
    const answers = new Map<string, KeyedAnswer>();
    const row = { number: index + 1, source, sender, answers };
    if (!submission.ok) return { ...row, name: "", createdAt: null, error: submission.error, note: "" };
    for (const item of items) {
      const answer = answerTo(item, submission.value);
      if (answer !== null) answers.set(item.id, [JSON.stringify(answer), answer]);
    }
    const { name, createdAt } = submission.value;
    const hasLater =
      who !== "" &&
      all.some(
        (other) => other.who === who && other.submission.ok && other.submission.value.createdAt > createdAt,
      );
    const sharers = all.filter((other) => other !== own && other.work === own.work);
    const { shown, more } = abridge(
      sharers.map((other) => other.sender?.name || other.label || other.source),
      maxNamed,
    );
    const notes = [
      copies > 1 && `Received ${copies} times.`,
      sharers.length > 0 &&
        `Sent the same link as ${listOf(more > 0 ? [...shown, `${more} others`] : shown)}.`,
      hasLater && `A later submission has the same ${sender === undefined ? "name" : "sender"}.`,
      sender?.name && name !== "" && folded(name) !== folded(sender.name) && `The link is signed “${name}”.`,
    ];
    return { ...row, name, createdAt, error: null, note: notes.filter(Boolean).join(" ") };
  });
}

export function nameOf({ name, source, sender, error }: Row): string {
  return sender?.name || sender?.email || name || (error === null ? `No name (${source})` : source);
}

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

export const labelOf = ({ outcome, remark }: Mark) =>
  `${outcomeLabels[outcome]}${remark ? ` (${remark})` : ""}`;

/** `total` is the size of the homework set. Without one there is no total, and so no mark. */
export function reviewCsv(
  rows: readonly Row[],
  items: readonly CourseItem[],
  marks: Marks,
  total: number | null,
): string {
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
    const identity = [row.sender?.name || row.name, row.source, row.createdAt, row.error ?? row.note];
    const sender = [row.name, row.sender?.email, row.sender?.id];
    // Empty cells, because a zero would read as a grade.
    if (row.error !== null) return [...header.map((_, column) => identity[column]), ...sender, null];
    const solved = countOutcome(row, "solved", marks);
    const hasMark = total !== null && countOutcome(row, "unchecked", marks) === 0;
    const rowMarks = items.map(({ id }) => markOf(row, id, marks));
    return [
      ...identity,
      solved,
      countOutcome(row, "revealed", marks),
      total,
      ...rowMarks.map((mark) => (mark === undefined ? "Not started" : outcomeLabels[mark.outcome])),
      ...rowMarks.map((mark) => mark?.detail),
      ...sender,
      hasMark ? Math.round((100 * solved) / total) : null,
    ];
  });
  return csvTable([[...header, "Name typed", "Email", "ID", "Mark (%)"], ...lines]);
}
