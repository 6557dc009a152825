import { draftIds, readItem } from "@/app/_shared/drafts/storage";
import { restoreLessonDrafts } from "@/lib/tab/restore/lesson-drafts";

export function hasStoredLessons(): boolean {
  return draftIds("lesson").length > 0 || restoreLessonDrafts(readItem, []).length > 0;
}
