import type { Sender } from "@/app/(learn)/_shared/progress/submission-link";
import { csvTable } from "@/lib/kernel/csv";
import { abridge, listOf } from "@/lib/protocol/format";
import { type Answer, answerTo, type Mark, outcomeLabels } from "@/lib/teaching/challenge/homework/answer";
import type { CourseItem } from "@/lib/teaching/challenge/homework/course";
import { type HandIn, type Identities, normalised, senderOf, setOf } from "./identity";

/** Equal answers have equal keys, and are replayed only once. */
type KeyedAnswer = readonly [key: string, answer: Answer];
export type Marks = ReadonlyMap<string, Mark>;

export type Row = {
  readonly number: number;
  readonly source: string;
  readonly sender: Sender | undefined;
  readonly original: HandIn["original"];
  /** The name that the student typed. */
  readonly name: string;
  /** The name in the message around the link, or empty. */
  readonly label: string;
  readonly createdAt: string | null;
  /** Why the submission cannot be read. */
  readonly error: string | null;
  readonly note: string;
  /** By item id. */
  readonly answers: ReadonlyMap<string, KeyedAnswer>;
};

const maxNamed = 3;

/** Keeps every hand-in, in the order received. Duplicates get a note, and are never merged. */
export function rowsOf(
  received: readonly HandIn[],
  items: readonly CourseItem[],
  identities: Identities = new Map(),
): readonly Row[] {
  const all = received.map((handIn) => {
    const sender = senderOf(handIn, identities);
    const value = handIn.submission.ok ? handIn.submission.value : null;
    const who = normalised(sender?.email || sender?.id || sender?.name || value?.name || handIn.label || "");
    return { ...handIn, sender, who, work: JSON.stringify(value) };
  });
  return all.map((own, index) => {
    const { source, submission, sender, original, who, label = "" } = own;
    const answers = new Map<string, KeyedAnswer>();
    const row = { number: index + 1, source, sender, original, label, answers };
    if (!submission.ok) return { ...row, name: "", createdAt: null, error: submission.error, note: "" };
    for (const item of items) {
      const answer = answerTo(item, submission.value);
      if (answer !== null) answers.set(item.id, [JSON.stringify(answer), answer]);
    }
    const { name, createdAt } = submission.value;
    const alike = all.filter((other) => who !== "" && other.who === who);
    const hasLater = alike.some(
      (other) => other.submission.ok && other.submission.value.createdAt > createdAt,
    );
    const shared = sender?.email || sender?.id ? "sender" : "name";
    const sharers = all.filter((other) => other !== own && other.work === own.work);
    const { shown, more } = abridge(
      sharers.map((other) => other.sender?.name || other.label || other.source),
      maxNamed,
    );
    const set = setOf(own);
    const isSameSet = set.length === items.length && set.every((item) => items.includes(item));
    const notes = [
      set.length > 0 && !isSameSet && `Made for a different set: ${listOf(set.map(({ title }) => title))}.`,
      alike.length > 1 && `One of ${alike.length} hand-ins with this ${shared}.`,
      sharers.length > 0 &&
        `Sent the same work as ${listOf(more > 0 ? [...shown, `${more} others`] : shown)}.`,
      hasLater && `A later submission has the same ${shared}.`,
      sender?.name &&
        name !== "" &&
        normalised(name) !== normalised(sender.name) &&
        `The link is signed “${name}”.`,
      name !== "" && label !== "" && !shareAWord(name, label) && `The message names “${label}”.`,
    ];
    return { ...row, name, createdAt, error: null, note: notes.filter(Boolean).join(" ") };
  });
}

function shareAWord(a: string, b: string): boolean {
  const wordsOf = (name: string) =>
    normalised(name)
      .split(/\P{L}+/u)
      .filter(Boolean);
  return wordsOf(a).some((word) => wordsOf(b).includes(word));
}

export function nameOf({ name, label, source, sender, error }: Row): string {
  return (
    sender?.name ||
    sender?.email ||
    name ||
    label ||
    sender?.id ||
    (error === null ? `No name (${source})` : source)
  );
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

/** From 0 to 1. Null if the submission could not be read or checked. */
export function shareSolved(row: Row, marks: Marks, total: number): number | null {
  const isKnown = row.error === null && countOutcome(row, "unchecked", marks) === 0;
  return isKnown ? countOutcome(row, "solved", marks) / total : null;
}

/** A row's original cells, under titles that differ from each other and from the review's own. */
function originalCells({ original }: Row): ReadonlyMap<string, string | undefined> {
  const cells = new Map<string, string | undefined>();
  for (const [column, title] of original?.sheet.titles.entries() ?? []) {
    let unique = `Sheet: ${title}`;
    while (cells.has(unique)) unique += ` (${column + 1})`;
    cells.set(unique, original?.cells[column]);
  }
  return cells;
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
    const identity = [
      row.sender?.name || row.name || row.label,
      row.source,
      row.createdAt,
      row.error ?? row.note,
    ];
    const sender = [row.name, row.sender?.email, row.sender?.id];
    // Empty cells, because a zero would read as a grade.
    if (row.error !== null) return [...header.map((_, column) => identity[column]), ...sender, null];
    const share = total === null ? null : shareSolved(row, marks, total);
    const rowMarks = items.map(({ id }) => markOf(row, id, marks));
    return [
      ...identity,
      countOutcome(row, "solved", marks),
      countOutcome(row, "revealed", marks),
      total,
      ...rowMarks.map((mark) => (mark === undefined ? "Not started" : outcomeLabels[mark.outcome])),
      ...rowMarks.map((mark) => mark?.detail),
      ...sender,
      share === null ? null : Math.round(100 * share),
    ];
  });
  const originals = rows.map(originalCells);
  const carried = [...new Set(originals.flatMap((cells) => [...cells.keys()]))];
  return csvTable([
    [...header, "Name typed", "Email", "ID", "Mark (%)", ...carried],
    ...lines.map((line, index) => [...line, ...carried.map((title) => originals[index]?.get(title))]),
  ]);
}
