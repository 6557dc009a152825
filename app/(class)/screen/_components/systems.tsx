import { QrCode } from "@/app/_shared/join/qr-code";
import { optionsThat } from "@/app/_shared/results/attempts";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { type NameOf, namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { actNumber } from "@/lib/teaching/lesson/upcoming";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { saveReportAdvice, useLastingOrigin } from "./report-advice";
import { ShrinkToFit } from "./shrink-to-fit";

/** More rows would be too small to read from the back of the room. */
const maxRows = 9;

/** Up to this many rows have room for larger type. */
const fewRows = 5;

export const closingHeadline = (acts: readonly PlayedAct[]) =>
  acts.length === 0 ? "No results yet." : "What we measured.";

/** The lesson's closing table: each finished act's question and answer. */
export function Systems({ lab, acts }: { readonly lab: LabSnapshot; readonly acts: readonly PlayedAct[] }) {
  const origin = useLastingOrigin();
  const allActs = lab.lesson?.acts ?? [];
  const token = lab.lesson?.reportToken;
  const shown = acts.slice(-maxRows);
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col pb-6">
        <div className="flex items-start justify-between">
          <Headline>{closingHeadline(acts)}</Headline>
          {token !== undefined &&
            (origin === null ? (
              <p className="w-112 shrink-0 pt-16 pr-24 text-right font-strong text-wall-foot portrait:hidden">
                {saveReportAdvice}
              </p>
            ) : (
              <ReportCode url={`${origin}/report/${lab.code}#${token}`} />
            ))}
        </div>
        <ShrinkToFit>
          <table
            className={cx(
              "mx-24 mt-4 w-[calc(100%-12rem)] text-left leading-[1.1] wrap-anywhere portrait:mx-10 portrait:w-[calc(100%-5rem)]",
              shown.length > fewRows ? "text-[2rem] [&_tr>*]:py-1" : "text-[2.5rem] [&_tr>*]:py-4",
            )}
          >
            <thead className="sr-only">
              <tr>
                <th scope="col">Question</th>
                <th scope="col">Answer</th>
              </tr>
            </thead>
            <tbody>
              {shown.map((act) => (
                <Row
                  key={act.id}
                  act={act}
                  nth={actNumber(allActs, allActs.indexOf(act))}
                  nameOf={namesOfClass(lab)}
                />
              ))}
            </tbody>
          </table>
        </ShrinkToFit>
      </main>
      <ActFooter
        lab={lab}
        right={shown.length < acts.length ? `The report lists all ${acts.length} acts.` : undefined}
      />
    </ProjectorFrame>
  );
}

/** QR code for the class report, shown after the last act. */
function ReportCode({ url }: { readonly url: string }) {
  return (
    <p className="flex shrink-0 items-center gap-6 pt-12 pr-24 text-right text-wall-foot portrait:hidden">
      Scan for
      <br />
      your report
      <QrCode text={url} quiet={1} className="size-54" />
    </p>
  );
}

function rowOf(act: PlayedAct, nameOf: NameOf) {
  const { solution, title, choice, result } = act;
  const passed = optionsThat(true, act).join(" · ");
  const failed = optionsThat(false, act).join(" · ");
  if (choice && (passed || failed))
    return {
      ask: choice.ask,
      answer: passed,
      summary: failed ? `Failed: ${failed}.` : "Met every requirement.",
    };
  const { headline, figures, remark } = accountOf(act, nameOf);
  const summary = figures.find((figure) => figure.summary)?.summary ?? headline[0];
  return {
    ask: solution?.ask ?? title,
    system: result.notes.system?.words,
    answer: solution?.answer,
    summary,
    remark,
  };
}

function Row({
  act,
  nth,
  nameOf,
}: {
  readonly act: PlayedAct;
  readonly nth: string;
  readonly nameOf: NameOf;
}) {
  const { ask, system, answer, summary, remark } = rowOf(act, nameOf);
  return (
    <tr className="border-t-3 border-line align-top">
      <th scope="row" className="w-[58%] pr-10 font-medium">
        <span className="flex">
          <span className="w-15 shrink-0 text-muted">{nth}</span>{" "}
          <span>
            <AuthoredText>{ask}</AuthoredText>
            {system && ` (${system})`}
          </span>
        </span>
      </th>
      <td>
        {answer && (
          <b className="block font-strong">
            <AuthoredText>{answer}</AuthoredText>
          </b>
        )}{" "}
        {act.does === "merge" ? "The report lists your functions." : summary}
        {remark && <span className="text-muted"> ({remark})</span>}
      </td>
    </tr>
  );
}
