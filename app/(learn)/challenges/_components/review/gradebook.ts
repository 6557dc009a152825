/** Reads and writes Moodle's grading worksheet and Canvas's gradebook export. */

import Papa from "papaparse";
import type { Platform } from "@/app/(learn)/_shared/progress/submission-link";
import { byteOrderMark, escapeFormula } from "@/lib/kernel/csv";
import { err, ok, type Result } from "@/lib/kernel/result";
import { familyNameTitle, givenNameTitle, plainId } from "./identity";
import { countFilled, delimiters, parseTable, type Table } from "./table";

export type Student = {
  /** The index of the student's row in the table. */
  readonly line: number;
  readonly name: string;
  /** The number in the platform's file names: Moodle's participant number, or Canvas's user ID. */
  readonly platformId: string;
  /** What a form might know the student by: email address, student number, login. */
  readonly identifiers: readonly string[];
  /** Only Moodle's worksheet has the group, the submission's status and the grade's lock. */
  readonly group?: string | undefined;
  readonly status?: string | undefined;
  readonly isLocked?: boolean;
};

export type Assignment = {
  readonly column: number;
  readonly title: string;
  readonly maximum: number;
  readonly decimalSeparator: string;
};

export type Gradebook = {
  readonly platform: Platform;
  readonly delimiter: string;
  /** Starts with the header. */
  readonly table: Table;
  readonly students: readonly Student[];
  readonly assignments: readonly Assignment[];
  /** The columns that an import needs beside the marks. None of them can change anything. */
  readonly keyColumns: readonly number[];
};

/** NaN unless the cell is a number. As in Canvas's importer, the last separator is the decimal one. */
export function numberIn(cell = ""): number {
  const text = cell.replace(/\s/g, "");
  return /^-?\d[\d.,]*$/.test(text)
    ? Number(text.replace(/[.,](?=\d*[.,])/g, "").replace(",", "."))
    : Number.NaN;
}

/** Text that identifies either platform's file even after its layout has changed. */
const signature = /points possible|sis (user|login) id|(part[ie]cipante?|teilnehmer\/in|deelnemer) ?\d/i;
const edited = "This file looks edited. Add a fresh download, without changing its rows, columns or titles.";

export function readGradebook(text: string): Result<Gradebook, string> {
  for (const delimiter of delimiters) {
    const rows = (parseTable(text, delimiter) ?? []).filter((row) => countFilled(row) > 0);
    // Both importers need the header first, so a title or Excel's `sep=` line is left out.
    const table = rows.slice(rows.findIndex((row) => countFilled(row) > 3));
    const book = readCanvas(table, delimiter) ?? readMoodle(table);
    if (book === null) continue;
    const width = table[0]?.length ?? 0;
    const uneven = table.find((row) => row.length !== width);
    if (uneven !== undefined)
      return err(
        `The row “${uneven[0]?.trim()}” has ${uneven.length} cells, but the header has ${width}. ${edited}`,
      );
    return book.assignments.length > 0
      ? ok(book)
      : err(
          `No column has numeric grades and ${book.platform === "Canvas" ? "a number under “Points Possible”" : "one maximum grade"}. Either the file was edited, or the assignment is not graded in points. Add a fresh download of one that is.`,
        );
  }
  if (signature.test(text)) return err(edited);
  return err(
    "This is neither Moodle’s grading worksheet nor Canvas’s gradebook export. In Moodle, open the assignment’s submissions and choose “Download grading worksheet”. In Canvas, choose Export under Grades. For any other platform, copy the marks from this review’s CSV.",
  );
}

/** Every column that has a positive number in the row `maxima`, `offset` cells to its right. */
function assignmentsIn(
  header: readonly string[],
  maxima: readonly string[],
  offset: number,
): readonly Assignment[] {
  return header.flatMap((title, column) => {
    const cell = maxima[column + offset]?.trim() ?? "";
    const maximum = numberIn(cell);
    return maximum > 0 ? [{ column, title, maximum, decimalSeparator: /,\d+$/.test(cell) ? "," : "." }] : [];
  });
}

/** Canvas does not translate the student columns or "Points Possible". */
function readCanvas(table: Table, delimiter: string): Gradebook | null {
  const header = (table[0] ?? []).map((title) => title.trim());
  const id = header.indexOf("ID");
  const section = header.indexOf("Section");
  if (section < id || !/^(Student|LastName,FirstName),ID$/.test(header.slice(0, id + 1).join())) return null;
  const maxima = table.find(([first]) => first?.includes("Points Possible")) ?? [];
  const students = table.map((row, line) => ({
    line,
    name: row.slice(0, id).join(", "),
    platformId: plainId(row[id] ?? ""),
    identifiers: row.slice(id + 1, section),
  }));
  return {
    platform: "Canvas",
    delimiter: delimiter === ";" ? ";" : ",",
    table,
    students: students.filter(({ platformId }) => /^\d+$/.test(platformId)),
    assignments: assignmentsIn(header, maxima, 0),
    keyColumns: [...header.keys()].slice(0, section + 1),
  };
}

const statusTitle = /^(status|statut|estado|estatus|stato)$/i;
const groupTitle = /^(groupe?|grupp?[aeo]?|groep)$/i;
const no = /^(no|non|nein|não|nee)$/i;
/** A time or a year, or Moodle's dash for none. */
const dateOrNone = /^'?-$|\p{Nd}:\p{Nd}|\p{Nd}{4}/u;

/**
 * Moodle translates every title, so columns are found by their order: "Participant 701", the name and identity fields
 * unless marking is anonymous, the status, any group and marker, the grade, its maximum, and at least two more.
 */
function readMoodle(table: Table): Gradebook | null {
  const [header = [], ...rows] = table;
  const participants = rows.map(([first = ""]) => /^(\p{L}\D*)(\d+)$/u.exec(first.trim()));
  const [sample] = rows;
  if (sample === undefined || header.length < 6) return null;
  if (!participants.every((match) => match !== null && match[1] === participants[0]?.[1])) return null;
  const grade = assignmentsIn(header.slice(0, -3), sample, 1).findLast(({ column, maximum }) =>
    rows.every(
      (row) =>
        numberIn(row[column + 1]) === maximum && (!row[column]?.trim() || numberIn(row[column]) <= maximum),
    ),
  );
  const titledStatus = header.slice(0, grade?.column).findLastIndex((title) => statusTitle.test(title));
  if (grade === undefined && titledStatus < 0) return null;
  const gradeColumn = grade?.column ?? 0;
  const group = header.findIndex((title, column) => column > titledStatus && groupTitle.test(title));
  const status = titledStatus >= 0 ? titledStatus : (group >= 0 ? group : gradeColumn) - 1;
  const titled = (part: RegExp) => header.slice(1, status).findIndex((title) => part.test(title.trim()));
  const nameParts = [titled(givenNameTitle), titled(familyNameTitle)];
  const isName = (field: number) => (nameParts.includes(-1) ? field === 0 : nameParts.includes(field));
  const names = [...header.keys()].filter((column) => column > 0 && column < status && isName(column - 1));
  // The importer needs "Last modified (grade)", by which it skips a grade that has changed since the download.
  const dates = [...header.keys()].filter(
    (column) => column > gradeColumn + 1 && rows.every((row) => dateOrNone.test(row[column]?.trim() ?? "")),
  );
  if (dates.length === 0) return null;
  const students = rows.map((row, index) => {
    const [participant = "", ...fields] = row.slice(0, status);
    return {
      line: index + 1,
      name: fields.filter((_, field) => isName(field)).join(" ") || participant,
      platformId: participants[index]?.[2] ?? "",
      identifiers: [participant, ...fields.filter((_, field) => !isName(field))],
      group: row[group],
      status: row[status],
      // "Grade can be changed" follows the maximum and any marking workflow state.
      isLocked: row.slice(gradeColumn + 2, gradeColumn + 4).some((cell) => no.test(cell)),
    };
  });
  // Older versions of Moodle import only comma-separated files.
  return {
    platform: "Moodle",
    delimiter: ",",
    table,
    students,
    assignments: grade === undefined ? [] : [grade],
    keyColumns: [0, ...names, ...dates],
  };
}

/** The titles of Canvas's assignments that have no maximum to scale marks to. Each ends in the assignment's ID. */
export function unusableColumns({ platform, table, assignments }: Gradebook): readonly string[] {
  if (platform !== "Canvas") return [];
  return (table[0] ?? []).filter(
    (title, column) => /\(\d+\)\s*$/.test(title) && !assignments.some((each) => each.column === column),
  );
}

/** Moodle's "-" for a missing date is not a formula. */
function safeCell(cell: string, delimiter: string): string {
  if (cell === "-") return cell;
  const escaped = escapeFormula(cell);
  // An English spreadsheet program splits a semicolon-separated file at its commas.
  return delimiter === ";" ? escaped.replace(/,["\s]*(?=[=+\-@＝＋－＠])/g, "$&'") : escaped;
}

/**
 * The file to import, with one assignment and the students in `points`, which is keyed by `Student.line`. An importer
 * writes back every cell that differs from its own, so any other cell could undo a change made since the download.
 */
export function gradebookCsv(
  { table, delimiter, keyColumns }: Gradebook,
  assignment: Assignment,
  points: ReadonlyMap<number, number>,
): string {
  const filled = table.flatMap((row, line) => {
    const mark = points.get(line)?.toString().replace(".", assignment.decimalSeparator);
    if (line > 0 && mark === undefined) return [];
    const cells = row.flatMap((cell, column) => {
      if (column === assignment.column) return mark ?? safeCell(cell, delimiter);
      return keyColumns.includes(column) ? safeCell(cell, delimiter) : [];
    });
    return [cells];
  });
  // Canvas compares "LastName" exactly, so a byte order mark would hide it.
  const start = table[0]?.[0] === "LastName" ? "" : byteOrderMark;
  return `${start}${Papa.unparse(filled, { delimiter })}\r\n`;
}
