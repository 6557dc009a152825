"use client";
import { type MouseEvent, useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { watchStorage } from "@/app/_shared/drafts/watch-storage";
import { SummaryTable } from "@/app/_shared/results/summary-table";
import { buttonClass } from "@/app/_shared/ui/button";
import { lectureHref, pageHref } from "@/app/_shared/ui/page-links";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { finishedActs, saveFinishedAct } from "@/app/(learn)/_shared/drafts/finished-acts";
import { LazyKeepProgress } from "@/app/(learn)/_shared/progress/lazy-keep-progress";
import { citedActsOf } from "@/lib/protocol/lab/summary";
import { currentActId } from "@/lib/teaching/lesson/acts/replacements";
import { ActPlayer } from "./act-player";
import type { LectureContent } from "./content";
import { actionsClass, mainActionClass, Prose, StepHeading } from "./parts";
import { actToResume } from "./path";
import { usePlays } from "./use-plays";

function onHashChange(listener: () => void): () => void {
  addEventListener("hashchange", listener);
  return () => removeEventListener("hashchange", listener);
}

/** The second click of a double click would land on the next step, and answer its question. */
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail !== 2) return;
  event.preventDefault();
  event.stopPropagation();
}

/** The address names the place: an act, `#conclusion`, or else the opening. */
export function SelfPacedLecture(content: LectureContent) {
  const { lecture } = content;
  const place = useSyncExternalStore(
    onHashChange,
    () => currentActId(trimLink(location.hash.slice(1))),
    () => "",
  );
  const [finished, setFinished] = useState<readonly string[]>([]);
  useEffect(() => watchStorage(() => setFinished(finishedActs())), []);
  const act = lecture.acts.find(({ id }) => id === place);
  function finish(): void {
    saveFinishedAct(place);
    setFinished([...finished, place]);
  }
  return (
    <div className="mx-auto grid max-w-[90rem] grid-cols-1 gap-10 px-4 py-6 text-words lg:grid-cols-[17.5rem_minmax(0,1fr)] lg:px-10">
      <main
        onClickCapture={ignoreSecondClick}
        className="@container/reader grid grid-cols-1 content-start gap-4 max-lg:min-h-[80dvh]"
      >
        {act ? (
          <ActPlayer key={place} lecture={lecture} act={act} onFinish={finish} />
        ) : place === "conclusion" ? (
          <Conclusion {...content} />
        ) : (
          <Opening lecture={lecture} finished={finished} />
        )}
        {finished.length > 0 && <LazyKeepProgress />}
      </main>
      <Contents {...content} place={place} finished={finished} />
    </div>
  );
}

type Finished = { readonly finished: readonly string[] };

function Opening({ lecture, finished }: Pick<LectureContent, "lecture"> & Finished) {
  const next = actToResume(lecture, finished);
  return (
    <>
      <p className="text-muted">{lecture.name}</p>
      <StepHeading>{lecture.opening}</StepHeading>
      <p className="max-w-3xl">
        Find out in about 20 minutes. In each act you predict what will happen, break a simulated database,
        and see why. Select a word with a dotted line for its definition. Afterwards, you can:
      </p>
      <ul className="list-disc space-y-1 ps-5">
        {lecture.objectives?.map((text) => (
          <li key={text}>
            <Prose text={text} />
          </li>
        ))}
      </ul>
      <a href={`#${next?.id ?? "conclusion"}`} className={`${mainActionClass} w-fit`}>
        {next === lecture.acts[0] ? "Start" : `Continue: ${next?.title ?? "Conclusion"}`}
      </a>
    </>
  );
}

function Conclusion({ lecture, course, challenges }: LectureContent) {
  const { summary } = lecture;
  const plays = useMemo(() => citedActsOf(summary).map((id) => ({ id })), [summary]);
  const { played, fallback } = usePlays(lecture, plays);
  const next = course[course.findIndex(({ id }) => id === lecture.id) + 1];
  return (
    <>
      <p className="text-muted">{lecture.opening}</p>
      <StepHeading>{lecture.conclusion}</StepHeading>
      <div className="max-sm:text-note [&_table]:wrap-normal">
        {played ? summary && <SummaryTable {...summary} acts={played.acts} /> : fallback}
      </div>
      {summary?.source && <p className="text-muted">{summary.source}.</p>}
      <h2 className="mt-2 font-strong text-lead">Test yourself with these challenges</h2>
      <div className={actionsClass}>
        {challenges.map(({ title, href }) => (
          <a key={href} href={href} className={buttonClass("plain", "large")}>
            {title}
          </a>
        ))}
      </div>
      <a
        href={next ? lectureHref(next.id) : pageHref("challenges")}
        className={`${mainActionClass} mt-4 w-fit`}
      >
        {next ? `Next: ${next.name}` : "See all the challenges"}
      </a>
    </>
  );
}

function Contents({
  lecture,
  course,
  place,
  finished,
}: LectureContent & Finished & { readonly place: string }) {
  const places = [...lecture.acts, { id: "conclusion", title: "Conclusion", optional: false }];
  return (
    <nav aria-label="Course" className="grid content-start text-base lg:order-first">
      <a href={pageHref("learn")} className="pb-2 underline">
        Active-passive or active-active?
      </a>
      {course.map((each) => (
        <div key={each.id} className="grid">
          <a href={lectureHref(each.id)} className="py-2 font-strong hover:underline">
            {each.name}
          </a>
          {each.id === lecture.id &&
            places.map(({ id, title, optional }) => (
              <a
                key={id}
                href={`#${id}`}
                aria-current={id === place ? "step" : undefined}
                className="rounded-xl px-3 py-1.5 hover:underline aria-[current]:bg-text aria-[current]:font-strong aria-[current]:text-canvas"
              >
                {finished.includes(id) && (
                  <span role="img" aria-label="Finished:">
                    ✓{" "}
                  </span>
                )}
                {title} {optional && <small>(optional)</small>}
              </a>
            ))}
        </div>
      ))}
      <a href={`${pageHref("challenges")}#your-progress`} className="py-2 underline">
        Challenges and your progress
      </a>
    </nav>
  );
}
