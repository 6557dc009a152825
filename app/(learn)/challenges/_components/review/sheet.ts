/** Reads hand-ins from a form's export or a pasted spreadsheet. Any other text is read as messages. */

import { noProgress, type Received, submissionsInText } from "@/app/(learn)/_shared/progress/submission-link";
import { err } from "@/lib/kernel/result";
import { type HandIn, hasProgress, isEmail, otherPersonTitle, suggestIdentity } from "./identity";
import { handInsInMessages } from "./messages";
import { countFilled, delimiters, parseTable, type Table } from "./table";

type Layout = {
  readonly table: Table;
  readonly linkColumn: number;
  /** The row most likely to be the header, or -1 for none. */
  readonly headerRow: number;
  readonly width: number;
};

const noLink = "No link was handed in.";
const noLinkOrHeader = "No link was handed in, or this row holds the column titles.";
const maxExcerptChars = 40;
const commonTitle =
  /^((your|full|first|last|user|student|progress|homework|vor|nach)[ _]?)*(name|e-?mail( address)?|id|link|url|student|nom|nombre)\W*$/i;
const excerpt = (text = "") => (text.length > maxExcerptChars ? `${text.slice(0, maxExcerptChars)}…` : text);
const hasUrl = (text = "") => /https?:\/\/|progress\.\d/.test(text);
const isOnlyLink = (text = "") => /^\S*progress\.\d\S*$/.test(text);

export function handInsInText(text: string, limit: number, name: string): Promise<readonly HandIn[]> {
  // The commas of a homework set do not separate cells, even if nobody has quoted the link.
  const cells = text.replace(/[?&]set=[\w,-]+(?=[&#]|%23)/g, (set) => set.replaceAll(",", "%2C"));
  const layouts = delimiters.flatMap((delimiter) => {
    // Pasted cells may contain quotation marks that are not CSV quoting.
    const table =
      parseTable(cells, delimiter) ?? cells.split(/\r\n?|\n/).map((line) => line.split(delimiter));
    if (isMessages(table, delimiter)) return [];
    return layoutOf(table.map((row) => row.map((cell) => cell.trim()))) ?? [];
  });
  const [layout] = layouts.sort((a, b) => b.width - a.width);
  return layout === undefined ? handInsInMessages(text, limit) : handInsInTable(layout, limit, name);
}

/** Without familiar titles, a sheet has one link in a row, and no space after its commas unless it holds IDs too. */
function isMessages(table: Table, delimiter: string): boolean {
  const above = table.slice(
    0,
    table.findIndex((row) => row.some(hasProgress)),
  );
  if (above.some((row) => row.length > 1 && row.some((cell) => commonTitle.test(cell.trim())))) return false;
  const linked = table.filter((row) => row.some(hasProgress));
  const isProse = (row: readonly string[]) =>
    delimiter !== "\t" &&
    row.slice(1).every((cell) => /^(\s|$)/.test(cell)) &&
    !row.some((cell) => /^\s*\d+$/.test(cell) || isEmail(cell.trim()));
  const isListOfLinks = (row: readonly string[]) => row.filter(hasProgress).length > 1;
  const hasTitles = above.some((row) => countFilled(row) > 1);
  return linked.every(isProse) || (!hasTitles && linked.some(isListOfLinks));
}

/** Null if the rows are not those of a sheet. */
function layoutOf(table: Table): Layout | null {
  const linked = table.filter((row) => row.some(hasProgress));
  const [first] = linked;
  if (first === undefined || first.length < 2) return null;
  const linksIn = (column: number) => linked.filter((row) => hasProgress(row[column])).length;
  const [linkColumn = 0] = [...first.keys()].sort((a, b) => linksIn(b) - linksIn(a));
  const candidates = table
    .slice(0, table.indexOf(first))
    .map((row) => (row[linkColumn] && !hasUrl(row[linkColumn]) && !row.some(isEmail) ? row : []));
  // Only below familiar titles may rows differ in length, or a heading be skipped.
  const familiar = candidates.findIndex(
    (row) =>
      2 * countFilled(row) > countFilled(first) &&
      row.some((cell) => /name\b|mail\b|\b(link|url)\b/i.test(cell)),
  );
  const top = familiar >= 0 ? familiar : table.findIndex((row) => countFilled(row) > 0);
  const rows = table.slice(top).filter((row) => countFilled(row) > 0);
  const isRegular =
    familiar >= 0
      ? 3 * rows.filter(({ length }) => length > 1).length > 2 * rows.length
      : rows.every(({ length }) => length === first.length);
  if (rows.length < 2 || !isRegular) return null;
  const width = rows.reduce((widest, { length }) => Math.max(widest, length), 0);
  return { table, linkColumn, headerRow: candidates[top]?.length ? top : -1, width };
}

/**
 * A student who typed prose instead of a link looks much like a header. A header must therefore have a common title,
 * or words above a column of dates, numbers or email addresses.
 */
function isHeader(row: readonly string[], table: Table, linkColumn: number): boolean {
  const linked = table.filter((cells) => cells.some(hasProgress));
  const isData = (cell = "") => /\d/.test(cell) || isEmail(cell);
  const above = row.filter(
    (_, column) => column !== linkColumn && linked.every((cells) => isData(cells[column])),
  );
  return (
    row.some((cell) => commonTitle.test(cell)) ||
    (above.length > 0 && above.every((cell) => cell !== "" && !isData(cell)))
  );
}

async function handInsInTable(
  { table, linkColumn, headerRow, width }: Layout,
  limit: number,
  name: string,
): Promise<readonly HandIn[]> {
  const header = Array.from({ length: width }, (_, column) => table[headerRow]?.[column] ?? "");
  const hasHeader = isHeader(header, table, linkColumn);
  const titles = header.map((cell, column) => {
    if (cell === "") return `Column ${column + 1}`;
    return hasHeader ? cell : `Column ${column + 1} (${excerpt(cell)})`;
  });
  const filled = [...table.entries()].filter(([, cells]) => countFilled(cells) > 0);
  const isHeading = ([index, cells]: (typeof filled)[number]) =>
    hasHeader && (index === headerRow || (index < headerRow && countFilled(cells) === 1));
  const headings = filled
    .filter(isHeading)
    .map(([index, cells]) => `row ${index + 1} (“${excerpt(cells.find(Boolean))}”)`);
  const rows = filled.filter((row) => !isHeading(row)).slice(0, limit);
  const body = rows.map(([, cells]) => cells);
  const sheet = { name, titles, headings, suggested: suggestIdentity(header, body, linkColumn) };
  const found: HandIn[] = [];
  for (const [index, cells] of rows) {
    // A student may have pasted the link into another field, or quoted somebody else's in a comment.
    const own = cells.filter(
      (cell, column) =>
        column === linkColumn || (isOnlyLink(cell) && !otherPersonTitle.test(header[column] ?? "")),
    );
    const links = await submissionsInText((own.some(hasProgress) ? own : cells).join("\n"), limit);
    const whyNone = hasUrl(cells[linkColumn]) ? noProgress : noLink;
    for (const work of oneHandIn(links, index === headerRow ? noLinkOrHeader : whyNone))
      found.push({ source: `Row ${index + 1}`, original: { sheet, cells }, ...work });
  }
  return found;
}

/** What one row or file holds: its distinct readable submissions, or else one error. */
export function oneHandIn(
  found: readonly Received[],
  whyNone: string,
): readonly Pick<Received, "submission" | "set">[] {
  const readable = found.flatMap(({ submission, set }) =>
    submission.ok ? [[JSON.stringify(submission), { submission, ...(set && { set }) }] as const] : [],
  );
  return readable.length > 0
    ? [...new Map(readable).values()]
    : [{ submission: found[0]?.submission ?? err(whyNone) }];
}
