import * as z from "zod/mini";
import { readItem, writeItem } from "@/app/_shared/drafts/storage";
import { type DraftRef, deleteDraft, listDrafts, saveDraft } from "@/app/_shared/drafts/store";
import { forgetRestoredLesson, restoreLessonDrafts } from "@/lib/tab/restore/lesson-drafts";
import { repairLesson } from "@/lib/teaching/lesson/lesson-repair";
import { lessonVersion, plainLesson } from "@/lib/teaching/lesson/read";
import type { LessonContent } from "./draft";

export type StoredLessonDraft = DraftRef & LessonContent;

const contentSchema = z.object({
  lesson: z.unknown(),
  source: z.optional(z.string()),
  invalidSource: z.optional(z.string()),
});

export const notStoredText =
  "This lesson is not stored in this browser. Ask its author for the file, or for a link made with Copy link.";

export const planHref = (id: string) => `/lessons/own?kept=${id}`;

/** The lessons stored in this browser, newest first. */
export function listStoredLessons(): readonly StoredLessonDraft[] {
  const drafts = listDrafts("lesson", contentSchema);
  const savedIds = drafts.map(({ id }) => id);
  return [...drafts, ...restoreLessonDrafts(readItem, savedIds)].flatMap((stored) => {
    const read = repairLesson(stored.lesson);
    return read.ok ? [{ ...stored, lesson: read.value.lesson }] : [];
  });
}

export function saveLessonDraft(
  ref: DraftRef,
  { lesson, source, invalidSource }: LessonContent,
): DraftRef | null {
  return saveDraft("lesson", ref, {
    lesson: { version: lessonVersion, ...plainLesson(lesson) },
    source,
    invalidSource,
  });
}

export function deleteStoredLesson(id: string): void {
  deleteDraft("lesson", id);
  forgetRestoredLesson(id, readItem, writeItem);
}
