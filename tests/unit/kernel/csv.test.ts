import { expect, test } from "vitest";
import { csvTable } from "@/lib/kernel/csv";

/** Splits a line as a spreadsheet would. Many locales split at semicolons. */
const cellsAt = (separator: string, line: string) => line.slice(1).trimEnd().split(separator);

test("formulas are escaped for every separator, and numbers are unchanged", () => {
  const typed = [
    "=1+1",
    "+49 30",
    "-2+3",
    "@SUM(1)",
    "\t=1",
    "\r=1",
    "＝1",
    "a;=1+1",
    'a;"=1',
    "a\t=1",
    "a\n=1",
  ];
  for (const text of typed) {
    const table = csvTable([[text]]);
    for (const separator of [",", ";", "\t", "\n"]) {
      for (const cell of cellsAt(separator, table)) expect(cell).not.toMatch(/^["\s]*[=+\-@＝]/);
    }
  }
  expect(csvTable([[-4, "-4", "+1.5", 0.1, null, "São Paulo"]])).toBe("\ufeff-4,-4,+1.5,0.1,,São Paulo\r\n");
});
