/** Null and undefined become empty fields. */
type Cell = string | number | null | undefined;

/** Without it Excel reads a file in the local 8-bit encoding, not in UTF-8. */
export const byteOrderMark = "\ufeff";

/** Formats rows as CSV (RFC 4180), escaping formulas to prevent CSV injection. */
export function csvTable(rows: readonly (readonly Cell[])[]): string {
  return `${byteOrderMark}${rows.map((row) => `${row.map(field).join(",")}\r\n`).join("")}`;
}

/** Leading characters that a spreadsheet may interpret as a formula. */
const formula = /^[=+\-@\t\r＝＋－＠]/;
/**
 * In many locales spreadsheets split cells at semicolons, whatever the quotes say, so a formula may begin there, too.
 */
const formulaWithin = /([;\t\r\n]["\s]*)(?=[=+\-@＝＋－＠])/g;
const number = /^[+-]?\d+(\.\d+)?$/;

export function escapeFormula(text: string): string {
  return `${formula.test(text) ? "'" : ""}${text.replace(formulaWithin, "$1'")}`;
}

function field(value: Cell): string {
  if (value === null || value === undefined) return "";
  if (typeof value === "number" || number.test(value)) return String(value);
  const text = escapeFormula(value);
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
