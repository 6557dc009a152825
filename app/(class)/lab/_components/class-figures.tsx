import { WithTerms } from "@/app/_shared/glossary/term";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { isAttempt } from "@/app/_shared/results/attempts";
import { AttemptsTable } from "@/app/_shared/results/attempts-table";
import { accountOf, describeUpdate, isPlayed } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { bindUnits } from "@/app/_shared/ui/lesson-language";
import type { RunningSeat } from "@/lib/tab/view-model";

type Props = { readonly view: Pick<RunningSeat, "snapshot"> };

function accountIn({ snapshot }: Props["view"]) {
  const act = snapshot?.lesson?.acts.find(({ id }) => id === snapshot.lesson?.act?.id);
  return isPlayed(act) && act.does !== "merge" ? { ...accountOf(act, namesOfClass(snapshot)), act } : null;
}

/** The projector's headline. */
export function ClassHeadline({ view }: Props) {
  const account = accountIn(view);
  if (account === null) return null;
  const { headline, result } = account;
  const update = describeUpdate(result, namesOfClass(view.snapshot));
  return bindUnits(
    [...headline, update, result.missing.length > 0 && "This is provisional."].filter(Boolean).join(" "),
  );
}

/** The act's picture, or else its attempts or figures. `own` is the student's city, which the diagram marks. */
export function ClassFigures({ view, own }: Props & { readonly own?: string }) {
  const account = accountIn(view);
  if (account === null) return null;
  const { act, figures, hasFigures, notes, result, mechanism } = account;
  const choice = isAttempt(act) && act.choice;
  return (
    <section className="mt-5 grow space-y-3 border-t border-line pt-3 text-base leading-snug wide:mt-9 wide:space-y-5 wide:text-aside">
      <h2 className="font-medium text-muted">Your class’s results</h2>
      {mechanism !== null && (
        <div className="text-label wide:text-words">
          <MechanismDiagram data={mechanism} nameOf={namesOfClass(view.snapshot)} own={own} />
        </div>
      )}
      {mechanism === null && choice && (
        <AttemptsTable choice={choice} attempts={act.attempts} className="text-note" />
      )}
      {mechanism === null &&
        !choice &&
        figures.map(({ name, value, label, isLoss }) => (
          <p key={name}>
            <b className={cx("block text-title font-strong wide:text-[2.5rem]", isLoss && "text-diverged")}>
              {value}
            </b>{" "}
            <span className="text-muted">
              <WithTerms text={label} />
            </span>
          </p>
        ))}
      {(!hasFigures || result.verdict.inconclusive) && <p className="text-muted">{notes}</p>}
      {result.missing.length > 0 && <p className="text-muted">These figures are provisional.</p>}
    </section>
  );
}
