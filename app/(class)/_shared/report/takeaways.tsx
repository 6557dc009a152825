import { WithTerms } from "@/app/_shared/glossary/term";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { TextMergeFigure } from "@/app/_shared/mechanisms/text-merge";
import { accountOf } from "@/app/_shared/results/wording";
import type { NameOf } from "@/app/_shared/site/names";
import { useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { Downloadable } from "./downloadable";
import type { ReportAct } from "./tables";

/** Each act's key concept with its picture, or else its figures. */
export function Takeaways({
  acts,
  nameOf,
  own,
}: {
  readonly acts: readonly ReportAct[];
  readonly nameOf: NameOf;
  /** The reader's city, which the diagrams mark. */
  readonly own: string | undefined;
}) {
  return (
    <ol className="grid grid-cols-1 gap-x-12 paper:grid-cols-2">
      {acts.map((act, i) => (
        <Takeaway key={act.id} act={act} nth={act.number ?? i + 1} nameOf={nameOf} own={own} />
      ))}
    </ol>
  );
}

function Takeaway({
  act,
  nth,
  nameOf,
  own,
}: {
  readonly own: string | undefined;
  readonly act: ReportAct;
  readonly nameOf: NameOf;
  readonly nth: number;
}) {
  const langProps = useLessonTextAttributes();
  if (act.takeaway === undefined) return null;
  const summary = accountOf(act, nameOf);
  return (
    <li className="grid break-inside-avoid grid-cols-1 content-start gap-x-4 gap-y-2 border-b border-line py-3 text-words sheet:grid-cols-[1.5rem_minmax(0,1fr)] sheet:items-baseline">
      <span className="hidden text-xl whitespace-nowrap text-muted sheet:block">
        {act.shownNumber ?? nth}
      </span>
      <div {...langProps}>
        <h3 className="text-xl font-strong tracking-[-0.02em]">
          <WithTerms text={act.takeaway.term} />
        </h3>
        <p>
          <WithTerms text={act.takeaway.text} />
        </p>
      </div>
      {act.does !== "merge" && summary.mechanism === null && (
        <p className="sheet:col-start-2">
          {summary.figures.map(({ name, value, label }) => (
            <span key={name}>
              <b className="font-strong">{value}</b> {label}.{" "}
            </span>
          ))}
          {act.result.verdict.inconclusive && <span className="text-muted">{summary.notes}</span>}
        </p>
      )}
      {summary.mechanism !== null && (
        <div className="max-w-200 text-label sheet:col-start-2">
          {act.result.sentence && (
            <div className="mb-4">
              <Downloadable name={`${act.id}-text`}>
                <TextMergeFigure merge={act.result.sentence} nameOf={nameOf} own={own} />
              </Downloadable>
            </div>
          )}
          <Downloadable name={act.id}>
            <MechanismDiagram data={summary.mechanism} nameOf={nameOf} own={own} />
          </Downloadable>
        </div>
      )}
    </li>
  );
}
