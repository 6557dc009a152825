/** Reads hand-ins from a form's export, a pasted spreadsheet, or a list with one student on each line. */

import Papa from "papaparse";
import { err } from "@/lib/kernel/result";
import {
  noProgress,
  originOf,
  type Received,
  type Sender,
  submissionsInText,
} from "../progress/submission-link";

type Table = readonly (readonly string[])[];

const noLink = "No link was handed in.";
const hasUrl = (text = "") => /https?:\/\/|progress\.\d/.test(text);
const isEmail = (text = "") => /^\S+@\S+$/.test(text);

export async function handInsInText(text: string, limit: number): Promise<readonly Received[]> {
  const { data } = Papa.parse<string[]>(text, {
    skipEmptyLines: "greedy",
    delimitersToGuess: [",", ";", "\t"],
  });
  const table = data.map((row) => row.map((cell) => cell.trim()));
  const [first = []] = table;
  const linksIn = (column: number) => table.filter((row) => /progress\.\d/.test(row[column] ?? "")).length;
  const [linkColumn = 0] = [...first.keys()].sort((a, b) => linksIn(b) - linksIn(a));
  const isRegular =
    table.length > 1 && first.length > 1 && table.every(({ length }) => length === first.length);
  return isRegular && linksIn(linkColumn) > 0
    ? handInsInTable(table, linkColumn, limit)
    : handInsInList(text, limit);
}

async function handInsInTable(table: Table, linkColumn: number, limit: number): Promise<readonly Received[]> {
  const corner = table[0]?.[linkColumn] ?? "";
  const firstRow = corner === "" || hasUrl(corner) ? 0 : 1;
  const rows = table.slice(firstRow, firstRow + limit);
  const senderOf = senderReader(firstRow === 0 ? [] : (table[0] ?? []), rows, linkColumn);
  const found: Received[] = [];
  for (const [index, row] of rows.entries()) {
    // A student may have pasted the link into another field.
    const links = await submissionsInText(row.join("\n"), limit);
    const submissions = oneHandIn(links, row[linkColumn] === "" ? noLink : noProgress);
    const origin = { source: `Row ${firstRow + index + 1}`, sender: senderOf(row) };
    found.push(...submissions.map((submission) => ({ ...origin, submission })));
  }
  return found;
}

/** What one student handed in: their distinct readable submissions, or else one error. */
export function oneHandIn(found: readonly Received[], whyNone: string): readonly Received["submission"][] {
  const readable = found.flatMap(({ submission }) =>
    submission.ok ? [[JSON.stringify(submission), submission] as const] : [],
  );
  return readable.length > 0 ? [...new Map(readable).values()] : [found[0]?.submission ?? err(whyNone)];
}

/** Finds the sender's columns by their headings or, in another language or without any, by what they hold. */
function senderReader(
  header: readonly string[],
  rows: Table,
  linkColumn: number,
): (row: readonly string[]) => Sender {
  const others = [...(rows[0] ?? []).keys()].filter((column) => column !== linkColumn);
  const headed = (pattern: RegExp) => others.find((column) => pattern.test(header[column] ?? ""));
  const holding = (test: (cell: string) => boolean) =>
    others.find((column) => 2 * rows.filter((row) => test(row[column] ?? "")).length > rows.length);
  const email = holding(isEmail) ?? headed(/e-?mail/i);
  // In Microsoft Forms, "ID" only numbers the responses.
  const isNumbered = headed(/^completion time$/i) !== undefined;
  const id =
    headed(/(student|matric\w*|sis)\b.*\b(id|number|no)\b|id number/i) ??
    headed(isNumbered ? /^user ?name$/i : /^(id|identifier|user ?name)$/i);
  const [given, family] = [headed(/^(first|given) ?name/i), headed(/^((last|family) ?name|surname)/i)];
  const whole = headed(/\bname\b/i) ?? holding((cell) => /^\p{L}[^\d@]*$/u.test(cell));
  const name = given !== undefined && family !== undefined ? [given, family] : [whole];
  return (row) => {
    const cells = (...columns: (number | undefined)[]) =>
      columns
        .map((column) => row[column ?? -1])
        .join(" ")
        .trim()
        .slice(0, 200);
    return { name: cells(...name), email: cells(email), id: cells(id) };
  };
}

/** In a list of links, a line with some other link is a hand-in too. In a mail thread it is only a link. */
async function handInsInList(text: string, limit: number): Promise<readonly Received[]> {
  const found = await submissionsInText(text, limit);
  const lines = text.split(/\r\n?|\n/);
  if (2 * found.length < lines.filter((line) => line.trim() !== "").length) return found;
  const sources = new Set(found.map(({ source }) => source));
  const wrong = lines.flatMap((line, index) => {
    const origin = originOf(index + 1, line);
    const isWrong = hasUrl(line) && !/^\s*>/.test(line) && !sources.has(origin.source);
    return isWrong ? [{ ...origin, submission: err(noProgress) }] : [];
  });
  return [...found, ...wrong];
}
