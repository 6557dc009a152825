import { Fragment, type ReactNode, useState } from "react";
import { WithTerms } from "@/app/_shared/glossary/term";
import { StillDiagram } from "@/app/_shared/mechanisms/still-diagram";
import { Button, buttonClass } from "@/app/_shared/ui/button";
import { samePageHref } from "@/app/_shared/ui/page-links";
import { mayMoveFocus } from "@/app/(learn)/_shared/ui/focus";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { SlideTerm } from "@/lib/protocol/lab/lesson";
import type { ReaderAct, ReaderLecture } from "@/lib/teaching/lesson/reading";
import type { Prediction, Stop } from "@/lib/teaching/lesson/schema";
import { nextAct, type Step, stepsOf } from "./path";

export const mainActionClass = `${buttonClass("main", "large")} font-strong aria-disabled:opacity-50`;
export const actionsClass = "flex flex-wrap items-center gap-3";

/** Each step replaces the last, so the reader and the keyboard start again from its heading. */
function startHere(heading: HTMLElement | null): void {
  if (heading === null || !mayMoveFocus()) return;
  heading.focus({ preventScroll: true });
  scrollTo(0, 0);
}

export function StepTrail({ act, step }: { readonly act: ReaderAct; readonly step: Step }) {
  return (
    <p className="-mb-2 text-base text-muted">
      {stepsOf(act).map((each, i) => (
        <Fragment key={each}>
          {i > 0 && " · "}
          <span
            aria-current={each === step ? "step" : undefined}
            className="aria-[current]:font-strong aria-[current]:text-text"
          >
            {each}
          </span>
        </Fragment>
      ))}
    </p>
  );
}

export function StepHeading({ children }: { readonly children: ReactNode }) {
  return (
    <h1
      ref={startHere}
      tabIndex={-1}
      className="font-strong text-2xl leading-[1.1] tracking-[-0.04em] outline-none! lg:text-[2.375rem]"
    >
      {children}
    </h1>
  );
}

export function Prose({ text }: { readonly text: string | undefined }) {
  return (
    text && (
      <p className="max-w-3xl">
        <WithTerms text={text} />
      </p>
    )
  );
}

export function Definition({ term, text, heading, diagram }: SlideTerm) {
  return (
    <div className="max-w-3xl border-s-4 border-outline ps-3">
      {heading && <p className="text-muted">{heading}</p>}
      <p>
        <dfn className="font-strong not-italic">{term}.</dfn> <WithTerms text={text} />
      </p>
      {diagram && <StillDiagram name={diagram} className="mt-3 w-full max-w-sm" />}
    </div>
  );
}

type QuestionProps = {
  readonly question: Pick<Prediction, "ask" | "answers" | "order">;
  readonly chosen?: number | null;
  readonly onAnswer: (index: number) => void;
};

export function ReaderQuestion({ question, chosen, onAnswer }: QuestionProps) {
  return (
    <fieldset className="grid max-w-3xl gap-2">
      <legend className="mb-3 font-strong text-lead leading-tight">{question.ask}</legend>
      {displayedAnswers(question).map(({ index, letter, text }) => (
        <Button
          key={letter}
          size="large"
          tone={index === chosen ? "main" : "plain"}
          aria-pressed={chosen === undefined ? undefined : index === chosen}
          className="justify-start! text-start"
          onClick={() => onAnswer(index)}
        >
          <b translate="no" className="w-5 shrink-0 font-strong">
            {letter}
          </b>{" "}
          {text}
        </Button>
      ))}
    </fieldset>
  );
}

type CheckProps = { readonly check: NonNullable<Stop["question"]>; readonly onRight?: () => void };

export function Check({ check, onRight }: CheckProps) {
  const [answer, setAnswer] = useState<number | null>(null);
  function choose(index: number): void {
    setAnswer(index);
    if (index === check.right) onRight?.();
  }
  return (
    <>
      <ReaderQuestion question={check} chosen={answer} onAnswer={choose} />
      <p role="status" className="min-h-[2lh] max-w-3xl">
        {answer !== null && (
          <>
            <b className="font-strong">{answer === check.right ? "Right." : "Try again."}</b>{" "}
            {check.why?.[answer]}
          </>
        )}
      </p>
    </>
  );
}

type NextProps = {
  readonly lecture: ReaderLecture;
  readonly after: { readonly id: string };
  readonly isMain: boolean;
};

export function NextLink({ lecture, after, isMain }: NextProps) {
  const next = nextAct(lecture, after);
  return (
    <a
      href={samePageHref(`#${next?.id ?? "conclusion"}`)}
      className={isMain ? mainActionClass : buttonClass("plain", "large")}
    >
      Next: {next?.title ?? "Conclusion"}
    </a>
  );
}
