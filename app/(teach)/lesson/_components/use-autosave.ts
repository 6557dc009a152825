import { useLayoutEffect, useRef, useState } from "react";
import { replaceQuery } from "@/app/_shared/drafts/address";
import type { DraftRef } from "@/app/_shared/drafts/store";
import type { LessonContent } from "@/app/(teach)/_shared/lesson-drafts/draft";
import { saveLessonDraft } from "@/app/(teach)/_shared/lesson-drafts/lesson-storage";

/** Saves every edit at once. Opening or leaving the page writes nothing, so an idle tab cannot undo another's work. */
export function useAutosave(opened: DraftRef, content: LessonContent) {
  const ref = useRef(opened);
  const previous = useRef(content);
  const [id, setId] = useState(opened.id);
  const [hasFailed, setFailed] = useState(false);

  /** Returns the draft's id, or null if it could not be stored. */
  function save(): string | null {
    const saved = saveLessonDraft(ref.current, content);
    setFailed(saved === null);
    if (saved === null) return null;
    ref.current = saved;
    setId(saved.id);
    replaceQuery(`?kept=${saved.id}`);
    return saved.id;
  }
  useLayoutEffect(() => {
    const { lesson, source, invalidSource } = previous.current;
    previous.current = content;
    if (lesson !== content.lesson || source !== content.source || invalidSource !== content.invalidSource)
      save();
  });
  return { id, hasFailed, isCopy: id !== opened.id, save };
}
