import { WithTerms } from "@/app/_shared/glossary/term";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import type { NameOf } from "@/app/_shared/site/names";
import { useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { findingsOf } from "@/lib/history/act/findings";

/** An act without its own takeaway is still listed if it illustrates RTO, RPO or CAP. */
export function hasTakeaway(act: PlayedAct): boolean {
  const { view, topic } = findingsOf(act);
  return act.takeaway !== undefined || (view !== "none" && topic !== "other");
}

/** Each act's key concept beside the class's measurements. */
export function Takeaways({
  acts,
  nameOf,
  own,
}: {
  readonly acts: readonly PlayedAct[];
  readonly nameOf: NameOf;
  /** The reader's city, which the diagrams mark. */
  readonly own: string | undefined;
}) {
  return (
    <>
      <ol>
        {acts.map(
          (act, i) =>
            hasTakeaway(act) && <Takeaway key={act.id} act={act} nth={i + 1} nameOf={nameOf} own={own} />,
        )}
      </ol>
      {acts.some((act) => findingsOf(act).topic === "recovery") && (
        <p className="border-t border-line pt-3 text-muted">
          Your recovery point objective (RPO) is how much recent data you may lose. Your recovery time
          objective (RTO) is how long you may be down.
        </p>
      )}
    </>
  );
}

function Takeaway({
  act,
  nth,
  nameOf,
  own,
}: {
  readonly own: string | undefined;
  readonly act: PlayedAct;
  readonly nameOf: NameOf;
  readonly nth: number;
}) {
  const langProps = useLessonTextAttributes();
  const summary = accountOf(act, nameOf);
  return (
    <li className="grid break-inside-avoid grid-cols-1 gap-x-4 gap-y-2 border-t border-line py-3 text-words first:border-t-0 sheet:grid-cols-[1.5rem_minmax(0,1fr)_minmax(0,1fr)] sheet:items-baseline">
      <span className="hidden text-xl whitespace-nowrap text-muted sheet:block">{nth}</span>
      <div {...langProps} className="sheet:pr-6">
        <h3 className="text-xl font-strong tracking-[-0.02em]">
          <WithTerms
            text={act.takeaway?.term ?? (summary.topic === "partition" ? "CAP theorem" : "RPO and RTO")}
          />
        </h3>
        {act.takeaway !== undefined && (
          <p>
            <WithTerms text={act.takeaway.text} />
          </p>
        )}
      </div>
      {act.does !== "merge" && (
        <div>
          <p>
            {summary.figures.map(({ value, caption, term }) => (
              <span key={caption}>
                <b className="font-strong">{value}</b>
                {term === undefined && ` (${caption})`}.{" "}
              </span>
            ))}
          </p>
          <p className="text-muted">
            {summary.conclusion !== null && <WithTerms text={summary.conclusion} />}
          </p>
        </div>
      )}
      {summary.mechanism !== null && (
        <div className="max-w-200 text-label sheet:col-span-2 sheet:col-start-2 sheet:text-words">
          <MechanismDiagram data={summary.mechanism} nameOf={nameOf} own={own} />
        </div>
      )}
    </li>
  );
}
