import type { ReactNode } from "react";
import { expectedAnswers } from "@/lib/lesson/answers";
import type { BundledLesson } from "@/lib/lesson/bundled/bundled-lesson";
import { type Act, lessonSchema } from "@/lib/lesson/schema";
import { systemOf } from "./act-system";
import { homeworkFor } from "./homework";
import { PrintButton } from "./print-button";

const heading = "mt-7 mb-2 break-after-avoid font-strong text-says tracking-[-0.02em]";

/** The teacher's notes for a whole lesson, laid out for paper. */
export function LessonPlan({ bundled: { id, lesson, facts = [] } }: { readonly bundled: BundledLesson }) {
  const { acts } = lessonSchema.parse(lesson);
  const homework = homeworkFor(acts);
  return (
    <main className="lesson-plan mx-auto max-w-3xl px-6 pt-6 pb-16 text-base print:max-w-none print:p-0">
      <p className="mb-6 flex items-center justify-between print:hidden">
        <a href={`/lessons?lesson=${id}`} className="py-2 underline underline-offset-4">
          All lessons
        </a>
        <PrintButton />
      </p>
      <h1 className="font-strong text-[2.375rem] leading-[1.05] tracking-display">{lesson.name}</h1>
      <p className="mt-2 text-muted">
        Lesson plan, {lesson.minutes} minutes. Topics: {lesson.topics.join(", ")}.
      </p>
      <h2 className={heading}>Afterwards, students can</h2>
      <ul className="list-disc pl-5">
        {lesson.objectives.map((objective) => (
          <li key={objective}>{objective}</li>
        ))}
      </ul>
      <h2 className={heading}>Setting up</h2>
      <p>
        Run the{" "}
        <a href="/check" className="underline underline-offset-4">
          room check
        </a>{" "}
        on the classroom’s network beforehand. In class, start the lesson, open the projector from the console
        and let students scan the QR code. Press Next to move through each act.
      </p>
      {acts.map((act, index) => (
        <ActPlan key={act.id} act={act} number={index + 1} />
      ))}
      <h2 className={heading}>Homework</h2>
      <ul className="list-disc pl-5">
        {homework.titles.map((title) => (
          <li key={title}>{title}</li>
        ))}
      </ul>
      <a href={homework.href} className="inline-block py-2 underline underline-offset-4 print:hidden">
        Open these as a homework set
      </a>
      {facts.length > 0 && (
        <>
          <h2 className={heading}>Sources</h2>
          <ul className="space-y-2 text-note">
            {facts.map(({ says, source }) => (
              <li key={says} className="break-inside-avoid">
                {says}
                <span className="block text-muted">{source}</span>
              </li>
            ))}
          </ul>
        </>
      )}
    </main>
  );
}

function ActPlan({ act, number }: { readonly act: Act; readonly number: number }) {
  const { title, minutes, say, predict, takeaway } = act;
  const expected = expectedAnswers(act);
  return (
    <section className="break-inside-avoid">
      <h2 className={`${heading} flex items-baseline justify-between gap-4`}>
        {number}. {title}
        <span className="shrink-0 text-base font-normal tracking-normal text-muted">{minutes} min</span>
      </h2>
      <dl>
        <Step name="System">{systemOf(act)}</Step>
        <Step name="Introduce">{say.predict}</Step>
        {predict !== null && (
          <Step name="Predict">
            <b className="font-semibold">{predict.ask}</b>
            <ol className="list-inside list-[upper-alpha]">
              {predict.answers.map((answer, index) => (
                <li key={answer}>
                  {answer}
                  {expected.includes(index) && <i className="text-muted"> (expected)</i>}
                </li>
              ))}
            </ol>
          </Step>
        )}
        <Step name="Break">{say.break}</Step>
        <Step name="Observe">{say.see}</Step>
        <Step name="Explain">{say.explain}</Step>
        {takeaway !== undefined && (
          <Step name="Takeaway">
            <b className="font-semibold">{takeaway.term}.</b> {takeaway.text}
          </Step>
        )}
      </dl>
    </section>
  );
}

function Step({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div className="grid border-t border-line py-1.5 sm:grid-cols-[7rem_minmax(0,1fr)]">
      <dt className="text-muted">{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
