/** The tables under a lesson's conclusion, which follow the acts that the lesson has. */

import { citedActsOf, type Summary, type SummaryRow } from "../../protocol/lab/summary";
import type { Act, Lesson } from "./schema";

export const measuredHeading = "In this class";

/** The ids of the acts that a row is about. */
export const actsBehind = (row: SummaryRow) => [
  ...citedActsOf({ rows: [row] }),
  ...(row.act ? [row.act] : []),
];

/** A table goes with its last row, and so does its source. */
export function withRows(
  summary: Summary | undefined,
  rows: readonly SummaryRow[] = [],
): Summary | undefined {
  return summary && rows.length > 0 ? { ...summary, rows: [...rows] } : undefined;
}

/** Without the rows that are about any other act. */
export function summaryFor(
  summary: Summary | undefined,
  acts: readonly Pick<Act, "id">[],
): Summary | undefined {
  const isPresent = (id: string) => acts.some((act) => act.id === id);
  return withRows(
    summary,
    summary?.rows.filter((row) => actsBehind(row).every(isPresent)),
  );
}

/**
 * The lesson's own table, and the rows that its acts bring. Those get a table of their own if the first one's headings
 * or source would misdescribe them. `wasRun` leaves out optional acts that were passed over.
 */
export function conclusionTablesOf(
  { summary, acts }: Pick<Lesson, "summary" | "acts">,
  wasRun: (index: number) => boolean = () => true,
): Summary[] {
  const taught = acts.filter(({ optional }, index) => !optional || wasRun(index));
  const own = summaryFor(summary, taught);
  const ownCells = own?.rows.flatMap(({ cells }) => cells) ?? [];
  const brought = taught.flatMap(({ id, row }) => {
    const isShown = ownCells.some(
      (cell) => typeof cell === "object" && "act" in cell && cell.act === id && cell.figure === row?.figure,
    );
    return row && !isShown ? { label: row.label, cells: [{ act: id, figure: row.figure }] } : [];
  });
  const isAlike = own?.columns.join() === measuredHeading && own.source === undefined;
  const tables = isAlike
    ? [withRows(own, [...own.rows, ...brought])]
    : [own, withRows({ columns: [measuredHeading], rows: [] }, brought)];
  return tables.filter((table) => table !== undefined);
}
