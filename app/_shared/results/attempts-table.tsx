import { minDowntimeMs } from "@/lib/analysis/results/findings";
import { measureTable } from "@/lib/analysis/results/measures";
import { formatDuration } from "@/lib/protocol/format";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { MeasureName } from "@/lib/protocol/lab/measures";
import type { ActChoice, Attempt, Judged } from "@/lib/protocol/lab/poll";
import { cx } from "../ui/cx";
import { AuthoredText } from "../ui/lesson-language";
import { formatShare } from "./load-text";

export const tableClass =
  "w-full text-left leading-[1.15] wrap-anywhere [&_tr>*]:py-[0.45em] [&_tr>*+*]:pl-[0.7em]";

/** A choice's options against its requirements, with one row for each run. It scales with the font size. */
export function AttemptsTable({
  choice: { options, requirements, reasons },
  attempts = [],
  className,
}: {
  readonly choice: ActChoice;
  readonly attempts?: readonly Attempt[] | undefined;
  readonly className?: string;
}) {
  return (
    <table aria-label="Attempts" className={cx(tableClass, className)}>
      <thead>
        <tr className="align-bottom text-muted">
          <th scope="col" className="w-[46%]">
            <span className="sr-only">Option</span>
          </th>
          {requirements.map(({ text, metric }) => (
            <th key={text + metric} scope="col" className="pr-[1em] font-medium">
              <AuthoredText>{text}</AuthoredText>
            </th>
          ))}
        </tr>
      </thead>
      {displayedAnswers({ answers: options }).map(({ index, letter, text }) => {
        const runs = [...attempts.entries()].filter(([, { option }]) => option === index);
        const label = (
          <th scope="rowgroup" rowSpan={Math.max(1, runs.length)} className="font-strong">
            <span className="flex items-center gap-[0.55em]">
              <b
                translate="no"
                className={cx(
                  "grid size-[1.6em] shrink-0 place-items-center rounded-[0.3em]",
                  runs.length > 0 ? "bg-sunken" : "border-[0.12em] border-text",
                )}
              >
                {letter}
              </b>{" "}
              <AuthoredText>{text}</AuthoredText>
            </span>
          </th>
        );
        return (
          <tbody key={letter} className="border-t-[0.06em] border-line">
            {runs.length === 0 && (
              <tr>
                {label}
                <td colSpan={requirements.length} className="text-muted">
                  <Reason {...reasons?.[index]} />
                </td>
              </tr>
            )}
            {runs.map(([number, run], row) => (
              <tr key={number}>
                {row === 0 && label}
                {requirements.map(({ text, metric }, i) => (
                  <Verdict key={text + metric} metric={metric} judged={run.requirements[i]} />
                ))}
              </tr>
            ))}
          </tbody>
        );
      })}
    </table>
  );
}

function Verdict({
  metric,
  judged,
}: {
  readonly metric: MeasureName;
  readonly judged: Judged[number] | undefined;
}) {
  if (judged?.passed == null) return <td className="text-muted">no result</td>;
  return <VerdictCell passed={judged.passed} text={formatMeasure(metric, judged)} />;
}

export function VerdictCell({ passed, text }: { readonly passed: boolean; readonly text: string }) {
  return (
    <td className={cx("font-strong", !passed && "text-diverged dark:text-text")}>
      <span role="img" aria-label={passed ? "Passed:" : "Failed:"}>
        {passed ? "✓" : "✗"}
      </span>{" "}
      {text}
    </td>
  );
}

/** The author's account of an option that the class did not run. */
function Reason({ why, passes }: NonNullable<ActChoice["reasons"]>[number]) {
  if (why === undefined) return "not tried";
  return (
    <span className="block text-[0.8em] text-text">
      <AuthoredText>{why}</AuthoredText>
      {passes !== undefined && <b className="font-strong"> Would {passes ? "pass" : "fail"}.</b>}
    </span>
  );
}

function formatMeasure(metric: MeasureName, { value, count, requests }: Judged[number]): string {
  if (value === null) return "not in time";
  // The meter misses the moment between a lease's end and the promotion, but the class may have seen it.
  if (metric === "downMs" && value < minDowntimeMs) return "under 1 s";
  const { unit, outcome } = measureTable[metric];
  if (unit === "ms") return formatDuration(value);
  const amount = unit === "number" ? value : formatShare(value);
  if (requests !== undefined) return value === 0 ? `no ${requests}` : `${amount} of ${requests}`;
  return [value === 0 ? "none" : count || amount, outcome].join(" ").trim();
}
