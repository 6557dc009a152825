import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { TextMergeFigure } from "@/app/_shared/mechanisms/text-merge";
import { AttemptsTable } from "@/app/_shared/results/attempts-table";
import { comparisonOf } from "@/app/_shared/results/comparison";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { ReaderAct } from "@/lib/teaching/lesson/reading";
import { simulatedNameOf } from "./captions";
import { Definition, Prose, StepHeading } from "./parts";

type Props = {
  readonly act: ReaderAct;
  readonly shown: PlayedAct;
  readonly acts: readonly ActSnapshot[];
  readonly answer: number;
  /** No option of the choice has passed yet, so the takeaway would give the answer away. */
  readonly isUnsolved: boolean;
};

/** An act's result and takeaway. */
export function ActExplanation({ act, shown, acts, answer, isUnsolved }: Props) {
  const { headline, mechanism, result, notes } = accountOf(shown, simulatedNameOf);
  const { choice, attempts, solution, whyNot } = shown;
  return (
    <>
      <StepHeading>{headline.join(" ")}</StepHeading>
      {solution && !choice && (
        <div className="max-w-3xl rounded-2xl bg-sunken px-4 py-3">
          <p className="text-base text-muted">{solution.ask}</p>
          {answer !== result.verdict.truth && (
            <p>
              <b className="font-strong">✗ Your prediction was wrong:</b>{" "}
              <s>{act.predict?.answers[answer]}.</s> {whyNot?.[answer]}
            </p>
          )}
          <p>
            <b className="font-strong">
              ✓ {answer === result.verdict.truth ? "You were right" : "The answer"}:
            </b>{" "}
            {solution.answer}.
          </p>
        </div>
      )}
      {comparisonOf(acts, shown, simulatedNameOf)
        .slice(0, -1)
        .map(({ act: { title }, figures }) => (
          <p key={title} className="text-muted">
            In “{title}”: {figures.map(({ sentence }) => sentence).join(" ")}
          </p>
        ))}
      <Prose text={result.verdict.inconclusive ? `${notes} No answer is marked.` : notes} />
      {choice && (
        <>
          {!result.verdict.inconclusive && <Prose text={choice.reasons?.[answer]?.why} />}
          <AttemptsTable
            choice={isUnsolved ? { ...choice, reasons: undefined } : choice}
            attempts={attempts}
            className="wrap-normal! max-sm:text-note"
          />
        </>
      )}
      {!isUnsolved && (
        <>
          {act.takeaway && <Definition {...act.takeaway} />}
          <div className="grid grid-cols-1 gap-6 rounded-2xl border border-line bg-surface p-4 empty:hidden max-sm:text-note">
            {result.sentence && <TextMergeFigure merge={result.sentence} nameOf={simulatedNameOf} />}
            {mechanism && <MechanismDiagram data={mechanism} nameOf={simulatedNameOf} />}
          </div>
          {!result.verdict.inconclusive && <Prose text={act.explanation} />}
          {act.remedy && <Definition {...act.remedy} />}
        </>
      )}
    </>
  );
}
