import { ActPlan, heading, StopPlan } from "@/app/(teach)/_shared/lesson-plan/act-plan";
import type { LessonFact } from "@/lib/teaching/lesson/bundled/bundled-lesson";
import { conclusionTablesOf } from "@/lib/teaching/lesson/conclusion";
import { runningOrder } from "@/lib/teaching/lesson/running-order";
import { type Lesson, languageOf } from "@/lib/teaching/lesson/schema";
import { actNumber } from "@/lib/teaching/lesson/upcoming";
import { homeworkFor } from "./homework";
import { PrintButton } from "./print-button";
import { Schedule } from "./schedule";

/** The teacher's notes for a whole lesson, laid out for paper. */
export function LessonPlan({
  lesson,
  id,
  facts = [],
}: {
  readonly lesson: Lesson;
  /** Only a bundled lesson has these two. */
  readonly id?: string;
  readonly facts?: readonly LessonFact[] | undefined;
}) {
  const { acts, opening, conclusion, topics = [], objectives = [] } = lesson;
  const rows = conclusionTablesOf(lesson, () => false).flatMap((table) => table.rows);
  const homework = homeworkFor(acts);
  return (
    <main className="lesson-plan wrap-anywhere mx-auto max-w-3xl px-6 pt-6 pb-16 text-base print:max-w-none print:p-0">
      <p className="mb-6 flex items-center justify-between print:hidden">
        <a
          href={id === undefined ? "/lessons" : `/lessons?lesson=${id}`}
          className="py-2 underline underline-offset-4"
        >
          All lessons
        </a>
        <PrintButton />
      </p>
      <h1
        lang={languageOf(lesson)}
        dir="auto"
        className="font-strong text-[2.375rem] leading-[1.05] tracking-display"
      >
        {lesson.name}
      </h1>
      <p className="mt-2 text-muted">
        Lesson plan, {lesson.minutes} minutes.{topics.length > 0 && ` Topics: ${topics.join(", ")}.`}
      </p>
      {objectives.length > 0 && (
        <>
          <h2 className={heading}>Afterwards, students can</h2>
          <ul className="list-disc pl-5">
            {objectives.map((objective) => (
              <li key={objective}>{objective}</li>
            ))}
          </ul>
        </>
      )}
      <h2 className={heading}>Setting up</h2>
      <p>
        Run the{" "}
        <a href="/check" className="underline underline-offset-4">
          room check
        </a>{" "}
        on the classroom’s network beforehand. In class, start the lesson, open the projector from the console
        and let students scan the QR code. Press Next to move through each act.
      </p>
      <h2 className={heading}>Timing</h2>
      <Schedule lesson={lesson} />
      <Part title="Opening" text={opening}>
        Take two or three guesses, and leave the question open.
      </Part>
      {runningOrder(lesson).map((entry) =>
        entry.stop ? (
          <StopPlan key={entry.stop.id} stop={entry.stop} />
        ) : (
          <ActPlan key={entry.act.id} act={entry.act} number={actNumber(acts, entry.index)} />
        ),
      )}
      <Part title="Conclusion" text={conclusion}>
        {opening === undefined
          ? "End with this."
          : "Ask the opening question again, and then show the answer."}
      </Part>
      {conclusion !== undefined && rows.length > 0 && (
        <p className="mt-1 text-muted">Its table: {rows.map(({ label }) => label).join("; ")}.</p>
      )}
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

function Part({
  title,
  text,
  children,
}: {
  readonly title: string;
  readonly text: string | undefined;
  readonly children: string;
}) {
  if (text === undefined) return null;
  return (
    <section className="break-inside-avoid">
      <h2 className={heading}>{title}</h2>
      <p>{children}</p>
      <p className="mt-1 font-semibold">{text}</p>
    </section>
  );
}
