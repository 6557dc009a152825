import { StartLesson } from "@/app/_shared/join/start-lesson";
import { StillDiagram } from "@/app/_shared/mechanisms/still-diagram";
import { formatCount } from "@/lib/protocol/format";
import type { CatalogueEntry } from "./entries";

const heading = "mt-4.5 mb-1.5 text-label font-medium text-muted";
const action =
  "flex min-h-13 items-center justify-center rounded-2xl border px-4 text-base font-semibold lg:min-h-15";
const link = `${action} grow border-outline bg-surface hover:bg-sunken`;

/** What a lesson teaches and what can be done with it, before any lab exists. */
export function LessonDetails({ entry }: { readonly entry: CatalogueEntry }) {
  const { id, diagram, minutes, objectives, acts, homework, topics } = entry;
  return (
    <>
      <p className="text-lg text-muted">
        {minutes} minutes, {formatCount(acts.length, "act")} ·{" "}
        <a href={`/learn/${id}`} className="text-text underline">
          Take it alone
        </a>
      </p>
      {diagram && <StillDiagram name={diagram} className="mx-auto mt-4 w-full max-w-76 shrink-0" />}
      <h4 className={heading}>Afterwards, students can</h4>
      <ul className="list-disc space-y-1 pl-5 text-words marker:text-outline">
        {objectives.map((objective) => (
          <li key={objective}>{objective}</li>
        ))}
      </ul>
      <h4 className={heading}>Homework</h4>
      <a href={homework.href} className="w-fit underline underline-offset-4">
        {homework.titles.join(" · ")}
      </a>
      <h4 className={heading}>What happens</h4>
      <ol>
        {acts.map((act) => (
          <li
            key={act.id}
            className="flex items-center justify-between gap-4 border-t border-line py-1.5 text-base text-muted"
          >
            <span className="min-w-0">
              <b className="block font-strong text-words tracking-[-0.02em] text-text">{act.title}</b>
              {act.concept === null ? act.system : `${act.concept} · ${act.system}`}
            </span>
            <span className="shrink-0">
              {act.isOptional && "optional, "}
              {act.minutes} min
            </span>
          </li>
        ))}
      </ol>
      <h4 className={heading}>Topics</h4>
      <p className="mb-3">{topics.join(", ")}</p>
      <div className="tall:sticky bottom-0 mt-auto flex flex-wrap items-start gap-2.5 border-t border-line bg-canvas py-4 lg:bg-surface lg:pb-6">
        <div className="grow-3 max-xl:w-full">
          <StartLesson
            lesson={id}
            className={`${action} w-full border-text bg-text text-canvas hover:opacity-90 disabled:cursor-wait`}
          >
            Start with my class
          </StartLesson>
        </div>
        <a href={`/practice?lesson=${id}`} title="Teach it to four students in one window" className={link}>
          Rehearse
        </a>
        <a href={`/lesson?from=${id}`} title="Edit your own copy" className={link}>
          Edit
        </a>
        <a href={`/lessons/${id}`} className={link}>
          Print plan
        </a>
      </div>
    </>
  );
}
