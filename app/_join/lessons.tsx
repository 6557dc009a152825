import { buttonClass } from "../_kit/button";
import { KeptLessons } from "../_lesson/kept-lessons";
import { OpenLesson } from "../_lesson/open-lesson";
import { CreateForm } from "./create-form";
import type { LessonCard } from "./lesson-cards";
import { LessonRow } from "./lesson-row";

/** Every lesson, and a lab without one for who wants to break a system freely. */
export function Lessons({
  cards,
  outages,
}: {
  readonly cards: readonly LessonCard[];
  /** How many there are to live through. */
  readonly outages: number;
}) {
  return (
    <div className="mx-auto w-full max-w-4xl px-6 pb-16">
      <main>
        <h1 className="pt-8 pb-5 font-strong text-headline">Start a lesson</h1>
        <KeptLessons />
        <ul>
          {cards.map(({ id, ...card }) => (
            <LessonRow key={id} lesson={id} {...card}>
              <a href={`/lesson?from=${id}`} aria-label={`Make “${card.title}” yours`}>
                Make it yours
              </a>
            </LessonRow>
          ))}
        </ul>
        <p className="border-t border-line pt-3 text-note text-muted">
          <a href="/docs#lessons" className="underline underline-offset-4">
            What they say of real systems, and where that is written
          </a>
        </p>
        <OpenLesson />
        <section aria-labelledby="news" className="mt-14 border-t border-line pt-8">
          <h2 id="news" className="font-strong text-title">
            They made the news
          </h2>
          <p className="mt-1 mb-5 text-muted">
            {outages} outages, from Amazon to GitHub. Live through one in a minute.
          </p>
          <a href="/news" className={buttonClass("plain", "large")}>
            Choose one
          </a>
        </section>
        <section aria-labelledby="merge" className="mt-14 border-t border-line pt-8">
          <h2 id="merge" className="font-strong text-title">
            Write your own merge
          </h2>
          <p className="mt-1 mb-5 text-muted">
            Ten small functions, each tried on 200 accidents. No class needed.
          </p>
          <a href="/merge" className={buttonClass("plain", "large")}>
            Begin with the first
          </a>
        </section>
        <section aria-labelledby="free" className="mt-14 border-t border-line pt-8">
          <h2 id="free" className="font-strong text-title">
            No lesson: pick a system
          </h2>
          <p className="mt-1 mb-5 text-muted">The class runs it, and you break what you like.</p>
          <CreateForm />
        </section>
      </main>
    </div>
  );
}
