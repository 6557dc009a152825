import { Fragment, type ReactNode } from "react";
import { formatExpiry } from "@/app/_shared/lab/expiry";
import { FeedbackIcon } from "@/app/_shared/phone/feedback";
import { isPlayed } from "@/app/_shared/results/wording";
import { cx } from "@/app/_shared/ui/cx";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { Wordmark } from "@/app/_shared/ui/wordmark";
import { cityWritesOf, classResultOf } from "@/lib/analysis/results/class-result";
import { formatCount, lossWords } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { OwnPrediction } from "@/lib/protocol/lab/seat";
import { Attempts } from "./attempts";
import { LostWritesByCity } from "./lost-writes";
import { OwnPredictions } from "./own-predictions";
import { RiftEdge } from "./rift-edge";
import { runsInOrder } from "./runs";
import { AnsweredQuestions, Scores } from "./scores";
import { SuggestedChallenges } from "./suggested-challenges";
import { ActsTable, MergeFunctionList, type ReportAct } from "./tables";
import { Takeaways } from "./takeaways";
import { scoresOf } from "./understanding";

function headlineOf(
  report: ClassReport,
  acts: ClassReport["acts"],
  saved: number,
  lost: number,
): readonly [string, string] {
  // The totals count only the acts, so they cannot speak for the whole class once an experiment has lost something.
  const hasOtherLosses = report.whatIf?.some(({ experiment }) => experiment.result.writes.lost > 0);
  const who = hasOtherLosses ? "The acts" : "We";
  const isLowerBound = acts.some(({ result }) => result?.writes.mayHaveSaved.length);
  if (lost > 0)
    return [
      `${who} lost ${lossWords(lost, isLowerBound).atLeast}${formatCount(lost, unitOf(acts))}.`,
      "On purpose.",
    ];
  const kept = (rule: "lww" | "crdt") =>
    acts.reduce((sum, { result }) => sum + (result?.sentence?.[rule].kept ?? 0), 0);
  if (kept("lww") < kept("crdt"))
    return [`Last-write-wins kept ${kept("lww")}.`, `Yjs kept ${kept("crdt")}.`];
  if (hasOtherLosses) return ["The acts showed no loss.", "“What if?” did."];
  return saved === 0
    ? [`We saved no ${unitOf(acts)}s.`, "None to lose."]
    : [isLowerBound ? `We know of no lost ${unitOf(acts)}s.` : `We lost no ${unitOf(acts)}s.`, "We tried."];
}

/** Every act, preceded by its earlier attempts. */
function runsIn(report: ClassReport): ReportAct[] {
  return runsInOrder(report).filter(isPlayed);
}

/** The noun for the class's writes: "vote" only if every act was a vote. */
const unitOf = (acts: ClassReport["acts"]) => (acts.every(({ does }) => does === "vote") ? "vote" : "write");

/**
 * The class report, for screen and print: losses, the reader's own city, each act's result and its takeaway.
 */
export function ReportSheet({
  report,
  mine,
  predictions = [],
  onSelectCity,
  actions,
}: {
  readonly report: ClassReport;
  /** The reader's own city; null until chosen. */
  readonly mine: SiteId | null;
  /** The reader's own, which only their tab knows. */
  readonly predictions?: readonly OwnPrediction[];
  readonly onSelectCity: (site: SiteId) => void;
  /** Toolbar, hidden in print. Null in a take-home file, which outlives the lab and has its own homework. */
  readonly actions: ReactNode;
}) {
  const isKept = actions === null;
  const acts = report.acts.filter(isPlayed);
  const runs = runsIn(report);
  const counted = runs.map((act) => ({ ...act, result: classResultOf(act) }));
  const lost = counted.reduce((sum, { result }) => sum + result.writes.lost, 0);
  const nameOf = (id: string) => report.cities.find(({ site }) => site === id)?.city ?? id;
  const unit = unitOf(acts);
  const saved = counted.reduce((sum, { result }) => sum + result.writes.saved, 0);
  const headline = headlineOf(report, acts, saved, lost);
  return (
    <main className="paper mx-auto max-w-[85.4rem] overflow-hidden bg-surface box-decoration-clone px-6 pb-10 wrap-break-word sheet:px-[6.4rem] print:pt-12">
      <div className="-mx-6 flex flex-col bg-ice px-6 pt-6 pb-2 sheet:-mx-[6.4rem] sheet:px-[6.4rem] sheet:pt-8.5 print:-mt-12">
        {/* On a phone the headline comes first, followed by the date and the toolbar. */}
        <header className="contents items-center gap-x-5 text-words sheet:flex">
          <div className="hidden shrink-0 print:block">
            <Wordmark className="text-words" />
          </div>
          <p className="order-last mt-5 min-w-0 flex-1 text-muted sheet:order-none sheet:mt-0 print:text-right">
            <AuthoredText>{withFullStop(report.title || report.lesson)}</AuthoredText> {report.students}{" "}
            {report.students === 1 ? "student" : "students"}
            {report.bots > 0 && ` and ${formatCount(report.bots, "bot")}`}, {formatDate(report.beganAt)}.
          </p>
          <div className="order-last mt-3 sheet:order-none sheet:mt-0">{actions}</div>
        </header>
        {/* The headline's second line is short, which leaves space for the reader's city. */}
        <div className="paper:grid paper:*:col-start-1 paper:*:row-start-1">
          <h1 className="mt-5.5 text-[min(6.5rem,14vw)] leading-[0.94] font-strong tracking-[-0.055em] print:text-[6.5rem]">
            {headline[0]}
            <br />
            {headline[1]}
          </h1>
          <OwnCitySummary report={report} mine={mine} onSelectCity={onSelectCity} />
        </div>
      </div>
      <RiftEdge className="-mx-6 h-29 w-[calc(100%+3rem)] sheet:-mx-[6.4rem] sheet:w-[calc(100%+12.8rem)]" />
      {acts.length === 0 && (
        <p className="text-xl">No act has finished yet. Come back after the first one.</p>
      )}
      {predictions.length > 0 && (
        <ReportSection title="Your predictions">
          <OwnPredictions predictions={predictions} />
        </ReportSection>
      )}
      {(acts.length > 0 || report.whatIf) && (
        <ReportSection title="What most predicted, and what happened" aside="who was right">
          <ActsTable whatIf={report.whatIf} acts={runs} nameOf={nameOf} />
          {report.whatIf && <p className="mt-2 text-muted">The totals on this page count only the acts.</p>}
        </ReportSection>
      )}
      {report.acts.some(({ attempts }) => attempts?.length) && (
        <ReportSection title="What the class tried">
          <Attempts acts={report.acts} />
        </ReportSection>
      )}
      {acts.some(({ takeaway }) => takeaway !== undefined) && (
        <ReportSection title="Takeaways">
          <Takeaways acts={acts} nameOf={nameOf} own={mine ?? undefined} />
        </ReportSection>
      )}
      {lost > 0 && (
        <ReportSection title={`Whose ${unit}s were lost`}>
          <LostWritesByCity acts={counted} cities={report.cities} mine={mine} />
        </ReportSection>
      )}
      {report.written !== undefined && report.written.length > 0 && (
        <ReportSection title="Your merge functions">
          <MergeFunctionList written={report.written} />
        </ReportSection>
      )}
      <UnderstandingSections acts={runs} />
      {report.questions && (
        <ReportSection title="The teacher’s questions">
          <AnsweredQuestions questions={report.questions} />
        </ReportSection>
      )}
      {acts.length > 0 && !isKept && (
        <ReportSection title="Challenges to try next">
          <SuggestedChallenges acts={acts} />
        </ReportSection>
      )}
      {!isKept && (
        <p data-live className="mt-10 text-muted print:hidden">
          The server deletes this report, and the rest of the lab, on {formatExpiry(report.expiresAt)}.
        </p>
      )}
    </main>
  );
}

function UnderstandingSections({ acts }: { readonly acts: readonly ReportAct[] }) {
  const scored = acts.filter((act) => Object.values(scoresOf(act)).some((score) => score !== null));
  return (
    <>
      {scored.length > 0 && (
        <ReportSection title="What the class learnt" aside="share of right answers">
          <Scores acts={scored} />
        </ReportSection>
      )}
      {acts.some(({ check }) => check) && (
        <ReportSection title="Check questions">
          <AnsweredQuestions questions={acts.flatMap(({ id, check }) => (check ? { id, ...check } : []))} />
        </ReportSection>
      )}
    </>
  );
}

function formatDate(iso: string): string {
  return new Date(iso).toLocaleDateString("en-GB", { day: "numeric", month: "long", year: "numeric" });
}

function ReportSection({
  title,
  aside,
  children,
}: {
  readonly title: string;
  readonly aside?: string;
  readonly children: ReactNode;
}) {
  return (
    <section className="mt-9.5 break-inside-avoid">
      <h2 className="flex items-baseline justify-between border-b-3 border-text pb-2.5 text-[min(2rem,6.6vw)] leading-[1.1] font-strong tracking-[-0.04em] print:text-[2rem]">
        {title}
        {aside !== undefined && (
          <small className="hidden text-words font-normal tracking-normal text-muted sheet:block">
            {aside}
          </small>
        )}
      </h2>
      <div className="pt-2">{children}</div>
    </section>
  );
}

/** The results of the reader's city. The report identifies cities and not students, so anyone may select any city. */
function OwnCitySummary({
  report,
  mine,
  onSelectCity,
}: {
  readonly report: ClassReport;
  readonly mine: SiteId | null;
  readonly onSelectCity: (site: SiteId) => void;
}) {
  const city = report.cities.find(({ site }) => site === mine);
  const tallies =
    city === undefined
      ? []
      : cityWritesOf(city, runsIn(report)).filter(({ countsBackground }) => !countsBackground);
  const saved = tallies.reduce((sum, tally) => sum + tally.saved, 0);
  const lost = tallies.reduce((sum, tally) => sum + tally.lost, 0);
  const undelivered = tallies.reduce((sum, tally) => sum + tally.undelivered, 0);
  const unit = unitOf(report.acts);
  const others = (city?.students ?? 1) - 1;
  const writes = others > 0 ? `your site’s ${unit}s` : `your ${unit}s`;
  const losses = tallies.filter((tally) => tally.lost > 0);
  const where = losses.map((tally, i) => (
    <Fragment key={tally.act.id}>
      {losses.length > 1 && `${i === 0 ? ":" : ","} ${tally.lost}`} in{" "}
      <AuthoredText>“{tally.act.title}”</AuthoredText>
    </Fragment>
  ));
  return (
    <div
      // Until a site is chosen this is only a control, which a printed or saved report leaves out.
      data-live={city === undefined || undefined}
      className="mt-6 flex items-center gap-4 text-[min(1.4375rem,5vw)] leading-snug tracking-[-0.015em] paper:mt-32 paper:w-[35.5rem] paper:self-end paper:justify-self-end print:text-field print:data-live:hidden"
    >
      {saved > 0 && <FeedbackIcon icon={lost > 0 ? "lost" : "saved"} className="size-12 shrink-0" />}
      <p className="min-w-0">
        <label className={city && "font-strong"}>
          {city === undefined
            ? `To see what happened to your ${unit}s,`
            : others > 0
              ? "You shared"
              : "You were"}{" "}
          <select
            value={mine ?? ""}
            onChange={(event) => onSelectCity(event.target.value as SiteId)}
            className="cursor-pointer appearance-none bg-transparent [field-sizing:content] font-strong underline decoration-1 underline-offset-4 print:no-underline"
          >
            <option value="" disabled>
              choose your site
            </option>
            {report.cities
              .toSorted((a, b) => a.city.localeCompare(b.city))
              .map(({ site, city: name }) => (
                <option key={site} value={site}>
                  {name}
                </option>
              ))}
          </select>
          {others > 0 && ` with ${formatCount(others, "other")}`}.
        </label>
        <span className={cx(city === undefined && "hidden")}>
          {saved === 0 ? (
            ` None of ${writes} was saved.`
          ) : (
            <>
              {saved === 1 ? ` One of ${writes} was saved.` : ` ${saved} of ${writes} were saved.`}
              <br />
              {lost === 0 ? (
                "None were lost."
              ) : (
                <>
                  {lost} {lost === 1 ? "was" : "were"} later lost{where}.
                </>
              )}
            </>
          )}
          {undelivered > 0 && ` ${undelivered} had not been delivered in time.`}
        </span>
      </p>
    </div>
  );
}

/** Adds a full stop unless the text already ends in sentence punctuation. */
const withFullStop = (name: string) => (/[.?!؟।。？！…]$/.test(name) ? name : `${name}.`);
