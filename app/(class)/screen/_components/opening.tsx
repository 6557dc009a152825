import type { ReactNode } from "react";
import { StillDiagram } from "@/app/_shared/mechanisms/still-diagram";
import { SummaryTable } from "@/app/_shared/results/summary-table";
import { cx } from "@/app/_shared/ui/cx";
import { useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import type { LessonSnapshot, SlideTerm } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Summary } from "@/lib/protocol/lab/summary";
import { ActFooter, ProjectorFrame } from "./projector-frame";
import { saveReportAdvice, useLastingOrigin } from "./report-advice";
import { ShrinkToFit } from "./shrink-to-fit";

/** The question that the lecture sets out to answer. */
export function Opening({ lab, question }: { readonly lab: LabSnapshot; readonly question: string }) {
  const langProps = useLessonTextAttributes();
  return (
    <Introduction lab={lab}>
      <p className={label}>Today’s question</p>
      <h1 {...langProps} className="my-auto font-strong text-wall-headline text-balance">
        {question}
      </h1>
    </Introduction>
  );
}

/** What stays up while the teacher turns to their own slides. */
export function StopForSlides({ lab, title }: { readonly lab: LabSnapshot; readonly title: string }) {
  const langProps = useLessonTextAttributes();
  return (
    <Introduction lab={lab}>
      <h1 {...langProps} className="my-auto font-strong text-wall-headline text-balance">
        {title}
      </h1>
      <p className={label}>Keep the page open on your phone.</p>
    </Introduction>
  );
}

/** More lines than this, counting headings, stand side by side under a smaller headline. */
const maxStackedLines = 6;

/** The answer to the opening question. */
export function Conclusion({ lab, lesson }: { readonly lab: LabSnapshot; readonly lesson: LessonSnapshot }) {
  const langProps = useLessonTextAttributes();
  const { opening, conclusion, tables = [], acts } = lesson;
  const isLong = tables.reduce((lines, { rows }) => lines + rows.length + 1, 0) > maxStackedLines;
  const [only] = tables.length === 1 ? tables : [];
  const mustSave = useLastingOrigin() === null;
  return (
    <Introduction
      lab={lab}
      note={mustSave ? saveReportAdvice : (only?.source ?? "Open your report on your phone.")}
    >
      <p {...langProps} className={label}>
        {opening ?? "Conclusion"}
      </p>
      <h1
        {...langProps}
        className={cx(
          "font-strong leading-[1.05] tracking-[-0.04em] text-balance",
          tables.length === 0 ? "my-auto text-[7rem]" : isLong ? "text-[4.5rem]" : "text-[5.75rem]",
        )}
      >
        {conclusion}
      </h1>
      {tables.length > 0 && (
        <div
          className={cx(
            "my-auto grid items-start gap-x-16 gap-y-6 tracking-[-0.02em] portrait:text-[2.25rem]",
            isLong ? "text-[2.5rem] landscape:grid-cols-[auto_auto] [&_td]:wrap-normal" : "text-[3rem]",
          )}
        >
          {(only && isLong ? halvesOf(only) : tables).map((table, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: tables are identified by position.
            <div key={i}>
              <SummaryTable {...table} acts={acts} />
              {!only && table.source && (
                <p {...langProps} className="mt-3 text-[0.8em] text-muted">
                  {table.source}
                </p>
              )}
            </div>
          ))}
        </div>
      )}
      {mustSave && only?.source && (
        <p {...langProps} className="text-[2rem] text-muted">
          {only.source}
        </p>
      )}
    </Introduction>
  );
}

function halvesOf(table: Summary): readonly Summary[] {
  const half = Math.ceil(table.rows.length / 2);
  return [table.rows.slice(0, half), table.rows.slice(half)].map((rows) => ({ ...table, rows }));
}

/** Defines the terms that an act is about to use, or its remedy. */
export function Terms({ lab, terms }: { readonly lab: LabSnapshot; readonly terms: readonly SlideTerm[] }) {
  const langProps = useLessonTextAttributes();
  const heading = terms.find((term) => term.heading)?.heading;
  const diagram = terms.find((term) => term.diagram)?.diagram;
  return (
    <Introduction lab={lab}>
      <h1 {...(heading && langProps)} className={label}>
        {heading ?? (lab.lesson?.slide === "remedy" ? "The remedy" : "Before we start")}
      </h1>
      <div className="my-auto flex gap-14 portrait:flex-col landscape:items-center">
        <dl
          {...langProps}
          className={cx("min-w-0 flex-1 space-y-14", diagram ? "text-[3rem]" : "text-[4rem]")}
        >
          {terms.map(({ term, text }) => (
            <div key={term}>
              <dt className="font-strong text-[1.875em] leading-[1.08] tracking-[-0.045em]">{term}</dt>
              <dd className="mt-3 leading-[1.15] tracking-[-0.02em] text-pretty">{text}</dd>
            </div>
          ))}
        </dl>
        {diagram && <StillDiagram name={diagram} className="w-225 max-w-full shrink-0" />}
      </div>
    </Introduction>
  );
}

const label = "text-[3.25rem] leading-none text-muted";

function Introduction({
  lab,
  note,
  children,
}: {
  readonly lab: LabSnapshot;
  readonly note?: string;
  readonly children: ReactNode;
}) {
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-19 pb-12 portrait:px-10">
        <ShrinkToFit className="flex flex-col gap-6">{children}</ShrinkToFit>
      </main>
      <ActFooter lab={lab} right={note} />
    </ProjectorFrame>
  );
}
