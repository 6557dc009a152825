import { describeUnreachable } from "@/app/_shared/results/result-text";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import type { NameOf } from "@/app/_shared/site/names";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { formatCount } from "@/lib/protocol/format";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import { mergeTestCount } from "@/lib/protocol/lab/lesson";
import { CorrectCount, TopPrediction } from "./prediction-cells";
import { withExperiments } from "./runs";
import { WhatIfCells } from "./what-if-row";

export type ReportAct = PlayedAct<ClassReport["acts"][number]>;
type Props = { readonly acts: readonly ReportAct[]; readonly nameOf: NameOf };

const rowClass =
  "grid grid-cols-1 gap-x-4 border-t border-line py-2.5 text-xl leading-tight tracking-[-0.01em] first:border-t-0 sheet:grid-cols-[1.5rem_13rem_minmax(0,1fr)_minmax(0,1.3fr)_14rem] sheet:items-baseline";

/** For each act: its question, the most common prediction, the outcome and how many students were right. */
export function ActsTable({ acts, nameOf, whatIf = [] }: Props & Pick<ClassReport, "whatIf">) {
  const rows = acts.map((act, i) => {
    const { id, title, system, question, expected, number = i + 1 } = act;
    const { headline, notes, result } = accountOf(act, nameOf);
    const all = expected?.reduce((sum, n) => sum + n, 0) ?? 0;
    const right = result.verdict.truth === null ? null : (expected?.[result.verdict.truth] ?? null);
    return (
      <li key={id} className={rowClass}>
        <span className="hidden whitespace-nowrap text-muted sheet:block">{act.shownNumber ?? number}</span>
        <span>
          <AuthoredText>{title}</AuthoredText> <span className="block text-base text-muted">{system}</span>
        </span>
        <div>
          <p className="mb-1 text-words">
            <AuthoredText>{question?.ask ?? act.choice?.ask}</AuthoredText>
          </p>
          <TopPrediction question={question} expected={expected} whyNot={act.whyNot} />
        </div>
        <span>
          {act.solution && (
            <span className="mb-1 block text-words">
              Answer: <AuthoredText>{act.solution.answer}</AuthoredText>{" "}
            </span>
          )}
          <b className="font-strong tracking-[-0.02em]">{act.does !== "merge" && headline.join(" ")}</b>
          {result.missing.length > 0 && (
            <span className="text-muted">
              {" "}
              Provisional: {describeUnreachable(result.missing.map(nameOf))}.
            </span>
          )}
          <span className="text-muted"> {notes}</span>
        </span>
        {right !== null && all > 0 && <CorrectCount right={right} all={all} />}
      </li>
    );
  });
  return (
    <ol>
      {withExperiments(acts, rows, whatIf, (experiment) => (
        <li key={`what-if/${experiment.id}`} className={rowClass}>
          <WhatIfCells experiment={experiment} />
        </li>
      ))}
    </ol>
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
        {functions.slice(0, maxListedFunctions).map(({ code, cities, wrong, isChosen, awaitsApproval }) => (
          <li key={code} className="break-inside-avoid">
            {awaitsApproval ? (
              <p className="rounded-xl bg-sunken p-4 text-note text-muted">
                Hidden until the teacher shows it, under Student text on the console.
              </p>
            ) : (
              <pre
                translate="no"
                className="overflow-hidden rounded-xl bg-sunken p-4 font-mono text-note whitespace-pre-wrap"
              >
                {code}
              </pre>
            )}
            <p className="mt-1.5 text-words">
              <b className="font-strong">{formatCount(cities, "student")}.</b>{" "}
              {wrong === 0 ? "Passes every test." : `Fails ${wrong} of ${mergeTestCount} tests.`}
              {isChosen && " It ran at every site."}
            </p>
          </li>
        ))}
      </ul>
    </section>
  ));
}
