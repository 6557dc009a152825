/** The table under a lesson's conclusion, which follows the acts that the lesson has. */

import type { Summary } from "../../protocol/lab/summary";
import type { Lesson } from "./schema";

/** The lesson's own rows, and then those that its acts bring. `wasRun` leaves out optional acts that were passed over. */
export function conclusionTableOf(
  { summary, acts }: Pick<Lesson, "summary" | "acts">,
  wasRun: (index: number) => boolean,
): Summary | undefined {
  const brought = acts.flatMap(({ id, row, optional }, index) =>
    row && (!optional || wasRun(index)) ? { label: row.label, cells: [{ act: id, figure: row.figure }] } : [],
  );
  const rows = [...(summary?.rows ?? []), ...brought];
  return rows.length > 0 ? { columns: ["In this class"], ...summary, rows } : undefined;
}
