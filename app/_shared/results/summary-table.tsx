import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { Summary, SummaryCell } from "@/lib/protocol/lab/summary";
import { cx } from "../ui/cx";
import { AuthoredText } from "../ui/lesson-language";
import { tableClass, VerdictCell } from "./attempts-table";
import { accountOf, isPlayed } from "./wording";

type Measured = { readonly acts: readonly ActSnapshot[] };

/** The table under a lesson's conclusion. It scales with the font size. */
export function SummaryTable({ columns, rows, acts }: Summary & Measured) {
  return (
    <table aria-label="Summary" className={tableClass}>
      <thead>
        <tr className="align-bottom text-muted">
          <td />
          {columns.map((column) => (
            <th key={column} scope="col" className="font-medium">
              <AuthoredText>{column}</AuthoredText>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, cells }, row) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two acts can bring the same label.
          <tr key={row} className="border-y-[0.06em] border-line">
            <th scope="row" className="font-strong">
              <AuthoredText>{label}</AuthoredText>
            </th>
            {cells.map((cell, i) => (
              <Cell key={columns[i]} cell={cell} acts={acts} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Cell({ cell, acts }: Measured & { readonly cell: SummaryCell }) {
  if (typeof cell === "string")
    return (
      <td>
        <AuthoredText>{cell}</AuthoredText>
      </td>
    );
  if ("passed" in cell) return <VerdictCell {...cell} />;
  const act = acts.find(({ id }) => id === cell.act);
  // A run that went wrong, or used another system, is no evidence for this row.
  const isEvidence = isPlayed(act) && !act.result.verdict.inconclusive && !act.result.notes.system;
  const account = isEvidence ? accountOf({ ...act, figures: [cell.figure] }, String) : null;
  const figure = account?.figures[0];
  if (figure?.name !== cell.figure) return <td className="text-muted">not measured</td>;
  return (
    <td className={cx("font-strong", figure.isLoss && "text-diverged dark:text-text")}>
      {figure.brief ?? figure.value}
      {figure.name === "votes-cast" && account?.remark && (
        <span className="font-medium text-muted">{` + ${account.remark}`}</span>
      )}
    </td>
  );
}
