import type { ReactNode } from "react";
import { clockTime } from "@/app/_shared/ui/format";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { Takeaway } from "@/lib/protocol/lab/lesson";
import { expectedAnswers } from "@/lib/teaching/lesson/answers";
import { describeStep } from "@/lib/teaching/lesson/labels";
import { type Act, type Choice, isByHand, type Prediction, type Stop } from "@/lib/teaching/lesson/schema";
import { secondsOf } from "@/lib/teaching/lesson/timing";
import { systemOf } from "./act-system";

export const heading = "mt-7 mb-2 break-after-avoid font-strong text-says tracking-[-0.02em]";

export function ActPlan({ act, number }: { readonly act: Act; readonly number: string }) {
  return (
    <Timed title={`${number}. ${act.title}${act.optional ? " (optional)" : ""}`} minutes={act.minutes}>
      <ActSteps act={act} />
    </Timed>
  );
}

export function StopPlan({ stop: { title, minutes, say, question } }: { readonly stop: Stop }) {
  return (
    <Timed title={title} minutes={minutes}>
      <dl>
        {question === undefined && (
          <Step name="Your slides">Switch to them, and press Next when you return.</Step>
        )}
        {say && <Step name="Say">{say}</Step>}
        {question && (
          <Step name="Ask">
            <Question
              {...question}
              marked={question.right === undefined ? [] : [question.right]}
              mark="right"
              why={question.why ?? []}
            />
          </Step>
        )}
      </dl>
    </Timed>
  );
}

function Timed({
  title,
  minutes,
  children,
}: {
  readonly title: string;
  readonly minutes: number;
  readonly children: ReactNode;
}) {
  return (
    <section className="break-inside-avoid">
      <h2 className={`${heading} flex items-baseline justify-between gap-4`}>
        {title}
        <span className="shrink-0 text-base font-normal tracking-normal text-muted">{minutes} min</span>
      </h2>
      {children}
    </section>
  );
}

/** One act's script and answers, in the order of its screens. */
export function ActSteps({ act }: { readonly act: Act }) {
  const { terms, say, choice, predict, takeaway, check } = act;
  const times = Object.entries(secondsOf([act])).filter(([, seconds]) => seconds > 0);
  return (
    <dl>
      <Step name="Time">
        {times.map(([use, seconds]) => `${clockTime(1000 * seconds)} ${use}`).join(", ")}
      </Step>
      <Step name="System">{systemOf(act)}</Step>
      {terms?.map((term) => (
        <Definition key={term.term} name="Define" {...term} />
      ))}
      <Step name="Introduce">{say.predict}</Step>
      {act.premises && <Step name="Premises">{act.premises.join(" ")}</Step>}
      {choice && <ChoiceStep {...choice} />}
      {predict && <PredictionStep act={act} predict={predict} />}
      {act.break.length > 0 && <ScriptSteps act={act} />}
      <Step name="Break">{say.break}</Step>
      <Step name="Observe">{say.see}</Step>
      <Step name="Explain">{say.explain}</Step>
      {takeaway && <Definition name="Takeaway" {...takeaway} />}
      {act.remedy && <Definition name={act.remedy.heading ? "Define" : "Remedy"} {...act.remedy} />}
      {check && (
        <Step name="Check">
          <Question {...check} marked={[check.right]} mark="right" />
        </Step>
      )}
    </dl>
  );
}

/** Worded as on the console. A step that is repeated at once is listed once. */
function ScriptSteps({ act }: { readonly act: Act }) {
  const steps = act.break.map((step) => `${describeStep(step, act.cluster)}.`);
  return (
    <Step name="Steps">
      {steps.filter((step, i) => step !== steps[i - 1]).join(" ")}
      {act.break.some(isByHand) && (
        <p className="text-muted">Students do what you ask on their own phones, or you can do it for them.</p>
      )}
    </Step>
  );
}

function ChoiceStep({ ask, requirements, options }: Choice) {
  const passing = options.flatMap(({ passes }, index) => (passes ? [index] : []));
  return (
    <>
      <Step name="Requirements">{requirements.map(({ text }) => `${text}.`).join(" ")}</Step>
      <Step name="Choose">
        <Question
          ask={ask}
          answers={options.map(({ label }) => label)}
          marked={passing}
          mark="passes"
          why={options.map(({ why = "" }) => why)}
        />
      </Step>
    </>
  );
}

function PredictionStep({ act, predict }: { readonly act: Act; readonly predict: Prediction }) {
  const expected = act.choice ? [] : expectedAnswers(act);
  const why = act.choice ? [] : (predict.whyNot ?? []).map((text, i) => (expected.includes(i) ? "" : text));
  return (
    <Step name="Predict">
      <Question {...predict} marked={expected} mark="expected" why={why} />
      {act.choice && <p className="text-muted">The answer depends on the class’s choice.</p>}
    </Step>
  );
}

function Question({
  marked,
  mark,
  why,
  ...question
}: Pick<Prediction, "ask" | "answers" | "order"> & {
  readonly marked: readonly number[];
  readonly mark: string;
  readonly why: readonly string[];
}) {
  return (
    <>
      <b className="font-semibold">{question.ask}</b>
      <ol>
        {displayedAnswers(question).map(({ index, letter, text }) => (
          <li key={letter} className="grid grid-cols-[1.5rem_minmax(0,1fr)]">
            <span>{letter}.</span>{" "}
            {marked.includes(index) ? (
              <b className="font-semibold">{`${text} (${mark})`}</b>
            ) : (
              <span>{text}</span>
            )}{" "}
            <span className="col-start-2 text-note text-muted">{why[index]}</span>
          </li>
        ))}
      </ol>
    </>
  );
}

function Definition({ name, term, text }: Takeaway & { readonly name: string }) {
  return (
    <Step name={name}>
      <b className="font-semibold">{term}.</b> {text}
    </Step>
  );
}

function Step({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div className="grid border-t border-line py-1.5 sm:grid-cols-[8rem_minmax(0,1fr)]">
      <dt className="text-muted">{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
