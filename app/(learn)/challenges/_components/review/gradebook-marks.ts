/** Decides which mark goes to which student of a gradebook. Every doubtful case is listed for the teacher. */

import type { Sender } from "@/app/(learn)/_shared/progress/submission-link";
import { err, ok, type Result } from "@/lib/kernel/result";
import { listOf } from "@/lib/protocol/format";
import { type Assignment, type Gradebook, numberIn, type Student } from "./gradebook";
import { normalised, plainId } from "./identity";
import { nameOf, type Row } from "./rows";

export type FillOptions = { readonly matchesNames: boolean; readonly replacesMarks: boolean };

export type Filled = {
  /** By `Student.line`. */
  readonly points: ReadonlyMap<number, number>;
  /** Students who earn a zero that the platform's import would skip. */
  readonly byHand: readonly string[];
  /** Hand-ins that match no student, or several. */
  readonly unmatched: readonly string[];
  /** Students whose cell is left as it was, and why. */
  readonly unchanged: readonly string[];
  /** Marks that were entered, but deserve a look. */
  readonly toCheck: readonly string[];
};

type Match = { readonly students: readonly Student[]; readonly by: "id" | "name" | "group" };
type Attempt = { readonly row: Row; readonly points: number | null; readonly by: Match["by"] };

const labelOf = ({ name, platformId }: Student) => `${name} (${platformId})`;
const describeRow = (row: Row) =>
  nameOf(row).includes(row.source) ? nameOf(row) : `${nameOf(row)} (${row.source})`;
/** Ignores the order of words, because Canvas puts the family name first. */
const nameKey = (name: string) => normalised(name.replaceAll(",", " ")).split(" ").sort().join(" ");
/** Canvas's file names run the words together, in an order that its export need not share. */
const canvasKey = (name: string) => (normalised(name).match(/\p{L}/gu) ?? []).sort().join("");
/** What is left of a name in Moodle's file names, where a group's "&" becomes "amp;". */
const moodleKey = (name: string) => normalised(name.replaceAll("_", " ").replace(/amp;|[&<>"`|':\\/]/g, ""));
const moodleWords = (name: string) => moodleKey(name).split(/[\s,-]+/);
/** In any language, a late submission's status has a number: "3 days late". */
const lateOrDraft = /\p{Nd}|draft|entwurf|brouillon|borrador|bozza|rascunho|concept/iu;
/** Letters that Unicode does not decompose into a base and an accent. */
const plainLetters: Record<string, string> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ı: "i" };
const similarIdKey = (id: string) => plainId(id).replace(/^[0']+|[\s.,]/g, "");

/** Ignores accents, punctuation and the order of letters, so it never earns a mark. "ü" may be "u" or "ue". */
function similarNameKeys(name: string): readonly string[] {
  const plain = [...normalised(name).normalize("NFD")].map((each) => plainLetters[each] ?? each).join("");
  return [plain, plain.replaceAll("\u0308", "e")].map((each) => canvasKey(each.replace(/\p{M}|ʼ/gu, "")));
}

/** `shareOf` gives the share of the homework that a row solved, or null if that is unknown. */
export function fillMarks(
  book: Gradebook,
  { column, maximum }: Assignment,
  rows: readonly Row[],
  shareOf: (row: Row) => number | null,
  options: FillOptions,
): Filled {
  const match = createMatcher(book, rows, options);
  const attempts = new Map<Student, Attempt[]>(book.students.map((student) => [student, []]));
  const unmatched: string[] = [];
  for (const row of rows) {
    const share = shareOf(row);
    // Moodle skips a mark above the maximum, which rounding could produce.
    const points = share === null ? null : Math.min(maximum, Math.round(100 * share * maximum) / 100);
    const found = match(row);
    if (found.ok)
      for (const student of found.value.students)
        attempts.get(student)?.push({ row, points, by: found.value.by });
    else
      unmatched.push(
        `${describeRow(row)}, ${points === null ? "no mark" : `mark ${points}`}: ${found.error}`,
      );
  }
  const points = new Map<number, number>();
  const byHand: string[] = [];
  const unchanged: string[] = [];
  const toCheck: string[] = [];
  for (const [student, own] of attempts) {
    const mark = chooseMark(student, own, book.table[student.line]?.[column]?.trim() ?? "", options);
    if (!mark.ok) unchanged.push(`${labelOf(student)}: ${mark.error}`);
    // Current versions of Moodle take a zero for an empty cell.
    else if (book.platform === "Moodle" && mark.value.points === 0)
      byHand.push([labelOf(student), mark.value.note].filter(Boolean).join(": "));
    else {
      points.set(student.line, mark.value.points);
      if (mark.value.note !== "") toCheck.push(`${labelOf(student)}: ${mark.value.note}`);
    }
  }
  return { points, byHand, unmatched, unchanged, toCheck };
}

function createMatcher(
  { students, platform }: Gradebook,
  rows: readonly Row[],
  { matchesNames }: FillOptions,
): (row: Row) => Result<Match, string> {
  function indexBy(keysOf: (student: Student) => readonly string[]) {
    const index = new Map<string, Student[]>();
    for (const student of students)
      for (const key of keysOf(student).filter(Boolean)) index.set(key, [...(index.get(key) ?? []), student]);
    return (...keys: string[]) => [...new Set(keys.flatMap((key) => index.get(key) ?? []))];
  }
  const byPlatformId = indexBy(({ platformId }) => [platformId]);
  const byIdentifier = indexBy(({ identifiers }) => identifiers.map(plainId).map(normalised));
  const bySimilarId = indexBy(({ identifiers }) => identifiers.map(similarIdKey));
  const bySimilarName = indexBy(({ name }) => similarNameKeys(name));
  const byName = indexBy(({ name }) => [nameKey(name)]);
  const byCanvasName = indexBy(({ name }) => [canvasKey(name)]);
  const byGroup = indexBy(({ group = "" }) => [moodleKey(group)]);
  function only(found: readonly Student[], by: Match["by"] = "id"): Result<Match, string> {
    const [student] = found;
    if (student === undefined) return err("Not found in the gradebook.");
    if (found.length > 1) return err(`Could be ${found.map(labelOf).join(" or ")}.`);
    return by === "name" && !matchesNames
      ? err(`Only the name matches ${labelOf(student)}.`)
      : ok({ students: found, by });
  }
  /** A mistyped ID, or a partner's email address, would give the mark to somebody else. */
  function unlessContradicted(found: readonly Student[], named: readonly Student[]): Result<Match, string> {
    if (named.length === 0 || named.some((student) => found.includes(student))) return only(found);
    return err(
      `The ID or email matches ${listOf(found.map(labelOf))}, but the name matches ${listOf(named.map(labelOf))}.`,
    );
  }
  /** Groups and participants are numbered separately, so a number counts only together with its name. */
  function matchMoodleFile({ name, id }: Sender): Result<Match, string> {
    const members = byGroup(moodleKey(name));
    if (members.length > 0) {
      const hasNamesake =
        members.some(({ group }) => group !== members[0]?.group) ||
        rows.some(({ sender }) => sender?.platform === platform && sender.name === name && sender.id !== id);
      return hasNamesake ? err("Several groups have this name.") : ok({ students: members, by: "group" });
    }
    // Older versions write "Group-Full Name", and anonymous marking writes "Participant".
    const isInName = (text = "") => moodleWords(text).every((word) => moodleWords(name).includes(word));
    const found = byPlatformId(id);
    const other = found.find(
      (each) => !isInName(each.name) && !isInName(each.identifiers[0]?.replace(/\d+/, "")),
    );
    return other ? err(`The number matches ${labelOf(other)}, but the name does not.`) : only(found);
  }
  /** A group's file has the group's name and one member's number. */
  function matchCanvasFile({ name, id, possibleIds }: Sender): Result<Match, string> {
    const found = byPlatformId(...(possibleIds ?? [id]));
    const named = byCanvasName(canvasKey(name));
    const confirmed = found.filter((student) => named.includes(student));
    // Without the student's name, the first of two numbers may be part of a group's name.
    if (confirmed.length > 0 || byPlatformId(possibleIds?.[1] ?? id).length === 0) return only(confirmed);
    return unlessContradicted(found, named);
  }
  return ({ sender, name: typed, label }) => {
    const name = typed || label;
    if (sender?.platform === platform)
      return platform === "Moodle" ? matchMoodleFile(sender) : matchCanvasFile(sender);
    // A platform's own numbers may equal somebody else's student number, so the two are never compared.
    const isFromSheet = sender !== undefined && sender.platform === undefined;
    const found = isFromSheet ? byIdentifier(normalised(sender.email), normalised(plainId(sender.id))) : [];
    const named = byName(nameKey(sender?.name || name));
    const similar = bySimilarName(...similarNameKeys(sender?.name || name));
    if (found.length > 0) return unlessContradicted(found, named.length > 0 ? named : similar);
    const suggested = similar.length === 0 && isFromSheet ? bySimilarId(similarIdKey(sender.id)) : similar;
    if (named.length > 0 || suggested.length === 0) return only(named, "name");
    return err(`No exact match. Could be ${suggested.map(labelOf).join(" or ")}.`);
  };
}

/** What the teacher should know if a hand-in does not bear the student's own name. */
function senderNote({ row: { sender }, by }: Attempt, student: Student): string | false {
  if (by === "group") return `Handed in by the group “${student.group}”.`;
  if (!sender?.name || sender.platform === "Moodle") return false;
  const note = `Handed in as “${sender.name}”.`;
  if (sender.platform === "Canvas")
    return (
      canvasKey(sender.name) !== canvasKey(student.name) &&
      `${note} If that is a group, check its other members’ marks.`
    );
  const words = nameKey(sender.name).split(" ");
  return !words.some((word) => nameKey(student.name).split(" ").includes(word)) && note;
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
  const isByName = readable.some((attempt) => attempt.by === "name");
  const allMarks = listOf(marks.map(String));
  if (isByName && new Set(marks).size > 1)
    return err(`Hand-ins with this name earn ${allMarks}, and may be from different people.`);
  const points = Math.max(...marks);
  const state = [
    readable.some(({ row }) => row.sender?.isLate) && "Handed in late.",
    lateOrDraft.test(student.status ?? "") && `Moodle’s status is “${student.status}”.`,
  ].filter(Boolean);
  const earned = [`The hand-in earns ${points}.`, ...state].join(" ");
  if (student.isLocked) return err(`The grade is locked or overridden in Moodle. ${earned}`);
  if (existing !== "" && (!replacesMarks || numberIn(existing) === points))
    return err(`Already marked ${existing}. ${earned}`);
  const notes = [
    isByName && "Matched by name only.",
    ...new Set(readable.map((attempt) => senderNote(attempt, student))),
    ...state,
    marks.length > 1 && `The highest of ${allMarks} counts.`,
    readable.length < attempts.length && "Another hand-in could not be read.",
    existing !== "" && `${points} replaces ${existing}.`,
  ];
  return ok({ points, note: notes.filter(Boolean).join(" ") });
}
