/** Decides which mark goes to which student of a gradebook. Every doubtful case is listed for the teacher. */

import { err, ok, type Result } from "@/lib/kernel/result";
import { listOf } from "@/lib/protocol/format";
import { type Assignment, type Gradebook, numberIn, type Student } from "./gradebook";
import { normalised } from "./identity";
import { nameOf, type Row } from "./rows";

export type FillOptions = { readonly matchesNames: boolean; readonly replacesMarks: boolean };

export type Filled = {
  /** By `Student.line`. */
  readonly points: ReadonlyMap<number, number>;
  /** Hand-ins that match no student, or several. */
  readonly unmatched: readonly string[];
  /** Students whose cell is left as it was, and why. */
  readonly unchanged: readonly string[];
  /** Marks that were entered, but deserve a look. */
  readonly toCheck: readonly string[];
};

type Match = { readonly student: Student; readonly isByName: boolean };
type Attempt = { readonly row: Row; readonly points: number | null; readonly isByName: boolean };

const labelOf = ({ name, platformId }: Student) => `${name} (${platformId})`;
const describeRow = (row: Row) =>
  nameOf(row).includes(row.source) ? nameOf(row) : `${nameOf(row)} (${row.source})`;
/** Ignores the order of words, because Canvas puts the family name first. */
const nameKey = (name: string) => normalised(name.replaceAll(",", " ")).split(" ").sort().join(" ");

/** `shareOf` gives the share of the homework that a row solved, or null if that is unknown. */
export function fillMarks(
  book: Gradebook,
  { column, maximum }: Assignment,
  rows: readonly Row[],
  shareOf: (row: Row) => number | null,
  options: FillOptions,
): Filled {
  const match = createMatcher(book, options);
  const attempts = new Map<Student, Attempt[]>(book.students.map((student) => [student, []]));
  const unmatched: string[] = [];
  for (const row of rows) {
    const share = shareOf(row);
    // Moodle skips a mark above the maximum, which rounding could produce.
    const points = share === null ? null : Math.min(maximum, Math.round(100 * share * maximum) / 100);
    const found = match(row);
    if (found.ok) attempts.get(found.value.student)?.push({ row, points, isByName: found.value.isByName });
    else
      unmatched.push(
        `${describeRow(row)}, ${points === null ? "no mark" : `mark ${points}`}: ${found.error}`,
      );
  }
  const points = new Map<number, number>();
  const unchanged: string[] = [];
  const toCheck: string[] = [];
  for (const [student, own] of attempts) {
    const mark = chooseMark(student, own, book.table[student.line]?.[column]?.trim() ?? "", options);
    if (!mark.ok) unchanged.push(`${labelOf(student)}: ${mark.error}`);
    else {
      points.set(student.line, mark.value.points);
      if (mark.value.note !== "") toCheck.push(`${labelOf(student)}: ${mark.value.note}`);
    }
  }
  return { points, unmatched, unchanged, toCheck };
}

function createMatcher(
  { students, platform }: Gradebook,
  { matchesNames }: FillOptions,
): (row: Row) => Result<Match, string> {
  function indexBy(keysOf: (student: Student) => readonly string[]) {
    const index = new Map<string, Student[]>();
    for (const student of students)
      for (const key of keysOf(student).filter(Boolean)) index.set(key, [...(index.get(key) ?? []), student]);
    return (...keys: string[]) => [...new Set(keys.flatMap((key) => index.get(key) ?? []))];
  }
  const byPlatformId = indexBy(({ platformId }) => [platformId]);
  const byIdentifier = indexBy(({ identifiers }) => identifiers.map(normalised));
  const byName = indexBy(({ name }) => [nameKey(name)]);
  function only(found: readonly Student[], isByName: boolean): Result<Match, string> {
    const [student] = found;
    if (student === undefined) return err("Not found in the gradebook.");
    if (found.length > 1) return err(`Could be ${found.map(labelOf).join(" or ")}.`);
    return isByName && !matchesNames
      ? err(`Only the name matches ${labelOf(student)}.`)
      : ok({ student, isByName });
  }
  return ({ sender, name }) => {
    if (sender?.platform === platform) return only(byPlatformId(sender.id), false);
    // A platform's own numbers may equal somebody else's student number, so the two are never compared.
    const isFromSheet = sender !== undefined && sender.platform === undefined;
    const found = isFromSheet ? byIdentifier(normalised(sender.email), normalised(sender.id)) : [];
    const named = byName(nameKey(sender?.name || name));
    if (found.length === 0) return only(named, true);
    // A mistyped ID, or a partner's email address, would give the mark to somebody else.
    if (named.length > 0 && !named.some((student) => found.includes(student)))
      return err(
        `The ID or email matches ${listOf(found.map(labelOf))}, but the name matches ${listOf(named.map(labelOf))}.`,
      );
    return only(found, false);
  };
}

/** The names on a student's hand-ins that share no word with the name in the gradebook. */
function mismatchedNamesIn(attempts: readonly Attempt[], student: Student): readonly string[] {
  const words = nameKey(student.name).split(" ");
  const isMismatched = (name: string) =>
    !nameKey(name)
      .split(" ")
      .some((word) => words.includes(word));
  // A platform knows who handed a file in.
  const typed = attempts.flatMap(({ row: { sender } }) => (sender?.platform ? [] : sender?.name || []));
  return [...new Set(typed.filter(isMismatched))];
}

function chooseMark(
  student: Student,
  attempts: readonly Attempt[],
  existing: string,
  { replacesMarks }: FillOptions,
): Result<{ readonly points: number; readonly note: string }, string> {
  if (/^(EX|N\/A)$/i.test(existing)) return err(`Excused or not gradable (${existing}).`);
  if (attempts.length === 0) return err("No hand-in was matched.");
  const readable = attempts.filter(({ row }) => row.error === null);
  if (readable.length === 0) return err("The hand-in could not be read.");
  const marks = readable.flatMap(({ points }) => points ?? []);
  if (marks.length < readable.length) return err("Some answers could not be checked.");
  const isByName = readable.some((attempt) => attempt.isByName);
  const allMarks = listOf(marks.map(String));
  if (isByName && new Set(marks).size > 1)
    return err(`Hand-ins with this name earn ${allMarks}, and may be from different people.`);
  const points = Math.max(...marks);
  const differs = existing !== "" && numberIn(existing) !== points;
  if (differs && !replacesMarks) return err(`Already marked ${existing}. The hand-in earns ${points}.`);
  const notes = [
    isByName && "Matched by name only.",
    ...mismatchedNamesIn(readable, student).map((name) => `Handed in as “${name}”.`),
    marks.length > 1 && `The highest of ${allMarks} counts.`,
    readable.length < attempts.length && "Another hand-in could not be read.",
    differs && `${points} replaces ${existing}.`,
  ];
  return ok({ points, note: notes.filter(Boolean).join(" ") });
}
