"use client";
import { Play } from "lucide-react";
import type { LessonCard } from "./lesson-cards";
import { StartLesson } from "./start-lesson";

/** What every card of the front page looks like: a row on a phone. */
const card =
  "flex h-full min-h-39 w-full flex-col rounded-[1.6rem] px-5.5 pt-3.5 pb-5 text-left hover:opacity-90 max-md:min-h-0 max-md:flex-row max-md:items-center max-md:gap-3 max-md:px-0 max-md:py-1.5";

/** The lessons that the front page offers, each started by one press, and the way for who is alone. */
export function FirstLessons({ cards }: { readonly cards: readonly LessonCard[] }) {
  return (
    <ul className="grid grid-cols-4 gap-3.5 max-lg:grid-cols-2 max-md:grid-cols-1 max-md:gap-0">
      {cards.map(({ id, title, line, minutes }) => (
        <li key={id} className="max-md:border-t-[1.5px] max-md:border-sand-cliff/40">
          <StartLesson lesson={id} className={`${card} bg-surface max-md:rounded-none max-md:bg-transparent`}>
            <strong className="font-strong text-[2.875rem] leading-none tracking-[-0.05em] max-md:w-12 max-md:shrink-0 max-md:text-section">
              {minutes}
              <small className="ml-1.5 text-words font-medium tracking-normal max-md:ml-0 max-md:block max-md:text-note">
                min
              </small>
            </strong>
            <span className="mt-auto max-md:mt-0">
              <b className="block font-strong text-[1.5rem] leading-tight tracking-[-0.035em] max-md:text-aside">
                {title}
              </b>
              <span className="text-base text-muted max-md:text-text/80">{line}</span>
            </span>
          </StartLesson>
        </li>
      ))}
      <li className="max-md:mt-2.5">
        <a
          href="/solo"
          className={`${card} bg-text text-canvas max-md:justify-center max-md:border-[2.5px] max-md:border-text max-md:bg-surface max-md:py-4.5 max-md:text-text`}
        >
          <Play aria-hidden className="mt-1 size-8 fill-current max-md:mt-0 max-md:size-5" />
          <span className="mt-auto max-md:mt-0">
            <b className="block font-strong text-[1.5rem] leading-tight tracking-[-0.035em]">Try it alone</b>
            <span className="text-base opacity-75 max-md:hidden">
              Break a cluster in the sandbox. No class needed.
            </span>
          </span>
        </a>
      </li>
    </ul>
  );
}
