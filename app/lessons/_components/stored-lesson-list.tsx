"use client";
import { useState } from "react";
import {
  deleteStoredLesson,
  listStoredLessons,
  type StoredLessonDraft,
} from "@/app/_shared/lesson-drafts/lesson-storage";
import { isUnparsed } from "@/app/_shared/lesson-drafts/unparsed";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { languageOf } from "@/lib/lesson/schema";
import { LessonRow } from "./lesson-row";

/** Lists the lessons stored in this browser, with Start, Edit and Delete. */
export function StoredLessonList() {
  const [lessons, setLessons] = useState<readonly StoredLessonDraft[]>(listStoredLessons);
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
    <LessonRow
      lesson={lesson}
      lang={languageOf(lesson) ?? "en"}
      title={lesson.name}
      line={lesson.acts.map(({ title }) => title).join(", ")}
      minutes={lesson.minutes}
      acts={lesson.acts.length}
    >
      {actions}
    </LessonRow>
  );
}
