import { FeedbackIcon } from "@/app/_shared/phone/feedback";
import { comparisonOf } from "@/app/_shared/results/comparison";
import { describeUnreachable } from "@/app/_shared/results/result-text";
import { Tally } from "@/app/_shared/results/tally";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import type { NameOf } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { AuthoredText, quotable } from "@/app/_shared/ui/lesson-language";
import { formatCount } from "@/lib/protocol/format";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import { mergeTestCount } from "@/lib/protocol/lab/lesson";
import { topPredictionOf } from "./report-csv";

type ReportAct = PlayedAct<ClassReport["acts"][number]>;
type Props = { readonly acts: readonly ReportAct[]; readonly nameOf: NameOf };

/** For each act: the most common prediction, the outcome and how many students were right. */
export function ActsTable({ acts, nameOf }: Props) {
  return (
    <ol>
      {acts.map((act, i) => {
        const { id, title, expected } = act;
        const { headline, notes, result, view } = accountOf(act, nameOf);
        const all = expected?.reduce((sum, n) => sum + n, 0) ?? 0;
        const right = result.truth === null ? null : (expected?.[result.truth] ?? null);
        return (
          <li
            key={id}
            className="grid grid-cols-1 gap-x-4 border-t border-line py-2.5 text-xl leading-tight tracking-[-0.01em] first:border-t-0 sheet:grid-cols-[1.5rem_13rem_minmax(0,1fr)_minmax(0,1.3fr)_14rem] sheet:items-baseline"
          >
            <span className="hidden whitespace-nowrap text-muted sheet:block">{i + 1}</span>
            <span>
              <AuthoredText>{title}</AuthoredText>
            </span>
            <TopPrediction act={act} />
            <span>
              <b className="font-strong tracking-[-0.02em]">{headline.join(" ")}</b>
              {result.missing && (
                <span className="text-muted">
                  {" "}
                  Provisional: {describeUnreachable(result.missing.map(nameOf))}.
                </span>
              )}
              <span className="text-muted"> {notes}</span>
              {view !== "none" && act.does === "vote" && act.shows === "merge" && result.conflicts > 0 && (
                <span className="text-muted">
                  {" "}
                  Storing each vote in its own row would have kept them all.
                </span>
              )}
            </span>
            {right !== null && all > 0 && <CorrectCount right={right} all={all} />}
          </li>
        );
      })}
    </ol>
  );
}

/** The most common prediction. Expands to show the question and why each wrong answer is wrong. */
function TopPrediction({ act: { question, expected, whyNot = [] } }: { readonly act: ReportAct }) {
  const answers = question?.answers ?? [];
  const topAnswer = topPredictionOf(expected, answers);
  const wrong = answers.flatMap((answer, i) => (whyNot[i] ? [{ answer, why: whyNot[i] }] : []));
  const quote = topAnswer !== null && <AuthoredText>“{quotable(topAnswer)}”</AuthoredText>;
  if (wrong.length === 0) return <span className="text-muted">{quote}</span>;
  return (
    <details className="text-muted">
      <summary className="cursor-pointer list-none underline decoration-1 underline-offset-4 print:no-underline">
        {quote || "Nobody answered"}
      </summary>
      <p className="mt-2 text-words text-text">
        <AuthoredText>{question?.ask}</AuthoredText>
      </p>
      <ul className="mb-2 text-words leading-snug">
        {wrong.map(({ answer, why }) => (
          <li key={answer} className="mt-2">
            <AuthoredText>“{quotable(answer)}”?</AuthoredText> <AuthoredText>{why}</AuthoredText>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** How many students were right. A phone shows only the text. */
function CorrectCount({ right, all }: { readonly right: number; readonly all: number }) {
  return (
    <span className="text-base text-muted sheet:flex sheet:items-center sheet:justify-end sheet:gap-2 sheet:text-xl sheet:text-text">
      <b className="font-strong">{right}</b>{" "}
      <span className="sheet:sr-only">
        of {all} {right === 1 ? "was" : "were"} right
      </span>
      <span className="hidden shrink-0 sheet:block" style={{ width: `${Math.min(all * 0.875, 11)}rem` }}>
        <Tally
          count={right}
          total={all}
          className="h-4.5 gap-[0.1875rem]"
          boxClassName="rounded-[0.1875rem] border-[1.5px]"
        />
      </span>
    </span>
  );
}

/** On a phone the system's name has its own line, which leaves room for five-digit figures. */
const phoneRow = "max-sm:grid max-sm:grid-cols-4 max-sm:items-end max-sm:pb-1.5";

/** The projector's comparison, with every act. */
export function SystemsTable({ acts, nameOf }: Props) {
  const { columns, rows } = comparisonOf(acts);
  return (
    <table className="w-full text-left tracking-[-0.01em]">
      <thead>
        <tr className={cx(phoneRow, "align-bottom text-caption text-muted sheet:text-words")}>
          <th scope="col" className="col-span-full font-normal">
            <span className="sr-only">System</span>
          </th>
          {columns.map((name) => (
            <th key={name} scope="col" className="py-1 pl-2 text-right font-normal sheet:w-36">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ act, name, cells }, nth) => {
          const { id, system } = act;
          const { remark } = accountOf(act, nameOf);
          return (
            <tr key={id} className={cx(phoneRow, "border-t border-line")}>
              <th
                scope="row"
                className="col-span-full py-1.5 text-base font-semibold tracking-[-0.02em] sheet:pl-9.5 sheet:text-xl"
              >
                <span className="-ml-9.5 hidden w-9.5 font-normal text-muted sheet:inline-block">
                  {nth + 1}
                </span>
                {system}
                {remark !== null && <span className="text-base font-normal text-muted"> ({remark})</span>}
                {name !== system && (
                  <span className="block text-base font-normal wrap-anywhere text-muted">
                    <AuthoredText>{name}</AuthoredText>
                  </span>
                )}
              </th>
              {cells.map(({ text, isCost, isLoss }, i) => (
                <td
                  key={columns[i]}
                  className={cx(
                    "text-right text-lg whitespace-nowrap tracking-[-0.03em] sm:pl-2 sheet:text-action",
                    isCost ? "font-strong" : "text-muted",
                  )}
                >
                  {isLoss && (
                    <FeedbackIcon icon="lost" className="mr-2 inline size-5 align-[-0.125em] max-sm:hidden" />
                  )}
                  {text}
                </td>
              ))}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** Per exercise. Functions further down the list are usually one student's each. */
const maxListedFunctions = 4;

/** The class's merge functions by exercise, shown anonymously. Marks the one that ran in every city. */
export function MergeFunctionList({ written }: { readonly written: NonNullable<ClassReport["written"]> }) {
  return written.map(({ act, ask, tried, solved, functions }) => (
    <section key={act} className="border-t border-line py-4 first:border-t-0">
      <h3 className="text-xl font-strong tracking-[-0.02em]">{ask}</h3>
      <p className="text-words text-muted">
        {formatCount(tried, "student")} tried, and {solved} passed all {mergeTestCount} tests.
      </p>
      <ul className="mt-3 grid grid-cols-1 gap-4 sheet:grid-cols-2">
        {functions.slice(0, maxListedFunctions).map(({ code, cities, wrong, isChosen }) => (
          <li key={code} className="break-inside-avoid">
            <pre
              translate="no"
              className="overflow-hidden rounded-xl bg-sunken p-4 font-mono text-note whitespace-pre-wrap"
            >
              {code}
            </pre>
            <p className="mt-1.5 text-words">
              <b className="font-strong">{formatCount(cities, "student")}.</b>{" "}
              {wrong === 0 ? "Passes every test." : `Fails ${wrong} of ${mergeTestCount} tests.`}
              {isChosen && " It ran in every city."}
            </p>
          </li>
        ))}
      </ul>
    </section>
  ));
}
