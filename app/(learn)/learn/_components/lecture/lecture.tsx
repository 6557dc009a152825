"use client";
import {
  type ComponentProps,
  Fragment,
  type MouseEvent,
  useEffect,
  useMemo,
  useState,
  useSyncExternalStore,
} from "react";
import { watchStorage } from "@/app/_shared/drafts/watch-storage";
import { SummaryTable } from "@/app/_shared/results/summary-table";
import { buttonClass } from "@/app/_shared/ui/button";
import { isSingleFile, lectureHref, pageAddress, pageHref, samePageHref } from "@/app/_shared/ui/page-links";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { finishedActs, saveFinishedAct } from "@/app/(learn)/_shared/drafts/finished-acts";
import { LazyKeepProgress } from "@/app/(learn)/_shared/progress/lazy-keep-progress";
import { citedActsOf } from "@/lib/protocol/lab/summary";
import { currentActId } from "@/lib/teaching/lesson/acts/replacements";
import { conclusionTablesOf, measuredHeading } from "@/lib/teaching/lesson/conclusion";
import type { ReaderLecture } from "@/lib/teaching/lesson/reading";
import { partOf, runningOrder } from "@/lib/teaching/lesson/running-order";
import { ActPlayer } from "./act-player";
import type { LectureContent } from "./content";
import { actionsClass, Check, mainActionClass, NextLink, Prose, StepHeading } from "./parts";
import { actToResume, defaultPathOf } from "./path";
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

/** A teacher's own lesson may still have an act that the library has replaced. */
const placeIn = (lecture: ReaderLecture, id: string) =>
  runningOrder(lecture).some((entry) => partOf(entry).id === id) ? id : currentActId(id);

/** The address names the place: an act, `#conclusion`, or else the opening. */
export function SelfPacedLecture(content: LectureContent) {
  const { lecture } = content;
  const place = useSyncExternalStore(
    onHashChange,
    () => placeIn(lecture, trimLink(pageAddress().hash.slice(1))),
    () => "",
  );
  const [finished, setFinished] = useState<readonly string[]>([]);
  useEffect(() => watchStorage(() => setFinished(finishedActs())), []);
  const { act, stop } = runningOrder(lecture).find((entry) => partOf(entry).id === place) ?? {};
  function finish(): void {
    saveFinishedAct(place);
    setFinished([...finished, currentActId(place)]);
  }
  return (
    <div className="mx-auto grid max-w-[90rem] grid-cols-1 gap-10 px-4 py-6 text-words lg:grid-cols-[17.5rem_minmax(0,1fr)] lg:px-10">
      <main
        onClickCapture={ignoreSecondClick}
        className="@container/reader grid grid-cols-1 content-start gap-4 max-lg:min-h-[80dvh]"
      >
        {stop?.question ? (
          <Fragment key={place}>
            <StepHeading>{stop.title}</StepHeading>
            <Check check={stop.question} onRight={finish} />
            <div className={actionsClass}>
              <NextLink lecture={lecture} after={stop} isMain />
            </div>
          </Fragment>
        ) : act?.task.do === "merge" ? (
          <ExerciseAct lecture={lecture} act={act} onFinish={finish} />
        ) : act ? (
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

const minutesPerAct = 3;

function Opening({ lecture, finished }: Pick<LectureContent, "lecture"> & Finished) {
  const next = actToResume(lecture, finished);
  const path = defaultPathOf(lecture);
  return (
    <>
      {lecture.opening && <p className="text-muted">{lecture.name}</p>}
      <StepHeading>{lecture.opening ?? lecture.name}</StepHeading>
      <p className="max-w-3xl">
        Allow about {minutesPerAct * path.length} minutes. In each act you predict what will happen, break a
        simulated database, and see why. Select a word with a dotted line for its definition.{" "}
        {lecture.objectives && "Afterwards, you can:"}
      </p>
      <ul className="list-disc space-y-1 ps-5">
        {lecture.objectives?.map((text) => (
          <li key={text}>
            <Prose text={text} />
          </li>
        ))}
      </ul>
      <a href={samePageHref(`#${next?.id ?? "conclusion"}`)} className={`${mainActionClass} w-fit`}>
        {next === path[0] ? "Start" : `Continue: ${next?.title ?? "Conclusion"}`}
      </a>
    </>
  );
}

/** The exercise has a page of its own. */
function ExerciseAct({ lecture, act, onFinish }: ComponentProps<typeof ActPlayer>) {
  return (
    <>
      <StepHeading>{act.title}</StepHeading>
      <p className="max-w-3xl">
        Write a function that merges two versions of a value, and test it on random partitions. Then come back
        here.
      </p>
      <div className={actionsClass}>
        <a
          href={`${pageHref("merge")}?exercise=${act.task.exercise}`}
          className={mainActionClass}
          onClick={onFinish}
        >
          Open the exercise
        </a>
        <NextLink lecture={lecture} after={act} isMain={false} />
      </div>
    </>
  );
}

function Conclusion({ lecture, course, challenges }: LectureContent) {
  const tables = useMemo(() => conclusionTablesOf(lecture, () => false), [lecture]);
  const plays = useMemo(() => tables.flatMap(citedActsOf).map((id) => ({ id })), [tables]);
  const { played, fallback } = usePlays(lecture, plays);
  const next = course[course.findIndex(({ name }) => name === lecture.name) + 1];
  return (
    <>
      <p className="text-muted">{lecture.opening ?? lecture.name}</p>
      <StepHeading>{lecture.conclusion ?? "That was the last act."}</StepHeading>
      {played
        ? tables.map((table) => (
            <div key={table.rows[0]?.label} className="max-sm:text-note [&_table]:wrap-normal">
              <SummaryTable
                {...table}
                columns={table.columns.map((name) => (name === measuredHeading ? "Simulated" : name))}
                acts={played.acts}
              />
              {table.source && <p className="mt-4 text-muted">{table.source}.</p>}
            </div>
          ))
        : fallback}
      {challenges.length > 0 && (
        <h2 className="mt-2 font-strong text-lead">Test yourself with these challenges</h2>
      )}
      <div className={actionsClass}>
        {challenges.map(({ title, href }) => (
          <a key={href} href={href} className={buttonClass("plain", "large")}>
            {title}
          </a>
        ))}
      </div>
      {!isSingleFile && (
        <a
          href={next ? lectureHref(next.id) : pageHref("challenges")}
          className={`${mainActionClass} mt-4 w-fit`}
        >
          {next ? `Next: ${next.name}` : "See all the challenges"}
        </a>
      )}
    </>
  );
}

function Contents({
  lecture,
  course,
  place,
  finished,
}: LectureContent & Finished & { readonly place: string }) {
  const places = [
    ...runningOrder(lecture).map((entry) => ({ optional: false, ...partOf(entry) })),
    { id: "conclusion", title: "Conclusion", optional: false },
  ];
  const lessons = course.length > 0 ? course : [{ id: "", name: lecture.name }];
  return (
    <nav aria-label="Course" className="grid content-start text-base lg:order-first">
      {course.length > 0 && (
        <a href={pageHref("learn")} className="pb-2 underline">
          Active-passive or active-active?
        </a>
      )}
      {lessons.map((each) => (
        <div key={each.id} className="grid">
          <a
            href={each.id ? lectureHref(each.id) : samePageHref("#")}
            className="py-2 font-strong hover:underline"
          >
            {each.name}
          </a>
          {each.name === lecture.name &&
            places.map(({ id, title, optional }) => (
              <a
                key={id}
                href={samePageHref(`#${id}`)}
                aria-current={id === place ? "step" : undefined}
                className="rounded-xl px-3 py-1.5 hover:underline aria-[current]:bg-text aria-[current]:font-strong aria-[current]:text-canvas"
              >
                {finished.includes(currentActId(id)) && (
                  <span role="img" aria-label="Finished:">
                    ✓{" "}
                  </span>
                )}
                {title} {optional && <small>(optional)</small>}
              </a>
            ))}
        </div>
      ))}
      {!isSingleFile && (
        <a href={`${pageHref("challenges")}#your-progress`} className="py-2 underline">
          Challenges and your progress
        </a>
      )}
    </nav>
  );
}
