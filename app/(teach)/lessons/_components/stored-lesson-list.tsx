"use client";
import { useEffect, useState } from "react";
import { watchStorage } from "@/app/_shared/drafts/watch-storage";
import { StartLesson } from "@/app/_shared/join/start-lesson";
import { buttonClass } from "@/app/_shared/ui/button";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import {
  deleteStoredLesson,
  listStoredLessons,
  planHref,
  type StoredLessonDraft,
} from "@/app/(teach)/_shared/lesson-drafts/lesson-storage";
import { isUnparsed } from "@/app/(teach)/_shared/lesson-drafts/unparsed";
import { formatCount } from "@/lib/protocol/format";
import { languageOf } from "@/lib/teaching/lesson/schema";

/** Lists the lessons stored in this browser, with Start, Print plan, Edit and Delete. */
export function StoredLessonList() {
  const [lessons, setLessons] = useState<readonly StoredLessonDraft[]>(listStoredLessons);
  useEffect(() => watchStorage(() => setLessons(listStoredLessons())), []);
  if (lessons.length === 0) return null;
  function remove(id: string): void {
    deleteStoredLesson(id);
    setLessons(listStoredLessons());
  }
  return (
    <ul aria-label="Your lessons" className="mb-8 border-b border-line">
      {lessons.map((draft) => (
        <DraftRow key={draft.id} draft={draft} onDelete={() => remove(draft.id)} />
      ))}
    </ul>
  );
}

function DraftRow({ draft, onDelete }: { readonly draft: StoredLessonDraft; readonly onDelete: () => void }) {
  const { id, lesson } = draft;
  const actions = (
    <>
      <a href={`/lesson?kept=${id}`} aria-label={`Edit “${lesson.name}”`}>
        Edit
      </a>
      <div>
        <ConfirmButton
          text="Delete"
          tone="quiet"
          size="small"
          label={`Delete “${lesson.name}”`}
          question={`Delete “${lesson.name}”?`}
          explain="It is removed from this browser. Files and links that you made from it still work."
          confirm="Delete"
          onConfirm={onDelete}
        />
      </div>
    </>
  );
  if (isUnparsed(draft))
    return (
      <li className="flex items-center gap-4 border-t border-line py-3.5 text-note [&>a]:underline">
        <b className="flex-1 text-says font-strong">{lesson.name}</b>
        {actions}
      </li>
    );
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-1 border-t border-line py-2 first:mt-4">
      <div className="min-w-0 flex-1 basis-72 text-base text-muted">
        <p lang={languageOf(lesson) ?? "en"} dir="auto">
          <b className="block font-strong text-xl leading-tight tracking-[-0.02em] text-text">
            {lesson.name}
          </b>
          <span className="line-clamp-2">{lesson.acts.map(({ title }) => title).join(", ")}</span>
        </p>
        <p className="text-note">
          {lesson.minutes} min, {formatCount(lesson.acts.length, "act")}
        </p>
      </div>
      <div>
        <StartLesson lesson={lesson} className={buttonClass("main", "normal")}>
          Start<span className="sr-only"> “{lesson.name}”</span>
        </StartLesson>
      </div>
      <span className="flex gap-4 text-note [&>*]:min-h-8 [&>*]:content-center [&>*]:underline [&>*]:decoration-outline [&>*]:underline-offset-4">
        <a href={planHref(id)} aria-label={`Print plan of “${lesson.name}”`}>
          Print plan
        </a>
        {actions}
      </span>
    </li>
  );
}
