"use client";
import { useEffect, useState } from "react";
import { newDraftRef } from "@/app/_shared/drafts/store";
import { buttonClass } from "@/app/_shared/ui/button";
import { isDataFragment } from "@/app/_shared/ui/fragment";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { PagePlaceholder } from "@/app/_shared/ui/page-placeholder";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { problemsIn } from "@/app/(teach)/_shared/lesson-drafts/draft";
import {
  listStoredLessons,
  notStoredText,
  type StoredLessonDraft,
} from "@/app/(teach)/_shared/lesson-drafts/lesson-storage";
import { lessonInLink } from "@/app/(teach)/_shared/lesson-drafts/link";
import { ok, type Result } from "@/lib/kernel/result";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { lessonToYaml } from "@/lib/teaching/lesson/files/lesson-file";
import { newAct, type RepairedLesson } from "@/lib/teaching/lesson/lesson-repair";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { LessonEditor } from "./lesson-editor";

type LoadedLesson = {
  readonly opened: StoredLessonDraft & RepairedLesson;
  readonly from: "shared" | "local";
};

/** Entry point of the lesson editor. The page is static, so the lesson is read from the URL in the browser. */
export function LessonEntry() {
  const [loaded, setLoaded] = useState<Result<LoadedLesson, string> | null>(null);
  useEffect(() => {
    const read = () => {
      // Unmounts the editor, whose state belongs to the previous address.
      setLoaded(null);
      void lessonFromUrl().then(setLoaded);
    };
    read();
    addEventListener("hashchange", read);
    return () => removeEventListener("hashchange", read);
  }, []);
  if (loaded === null) return <PagePlaceholder title="Lesson editor" />;
  if (loaded.ok) return <LessonEditor {...loaded.value} />;
  return (
    <MessagePage
      title="This lesson cannot be opened"
      actions={
        <a href="/lessons" className={buttonClass("main", "normal")}>
          All lessons
        </a>
      }
    >
      <p role="alert">{loaded.error}</p>
    </MessagePage>
  );
}

const blank: Lesson = { name: "My lesson", minutes: newAct.minutes, acts: [newAct] };
const openLocal = (stored: StoredLessonDraft): LoadedLesson => ({
  opened: { ...stored, problems: problemsIn(stored) },
  from: "local",
});

/** The lesson in the fragment, else a stored one (`?kept=`), else a bundled one (`?from=`), else a blank one. */
async function lessonFromUrl(): Promise<Result<LoadedLesson, string>> {
  const fragment = location.hash.slice(1);
  if (isDataFragment(fragment)) {
    const read = await lessonInLink(fragment);
    if (!read.ok) return read;
    // Copy link leaves the link in the address bar. Reloading it must resume the draft, not duplicate it.
    const { lesson, source, invalidSource } = read.value;
    const same = listStoredLessons().find((stored) =>
      source === undefined
        ? lessonToYaml(stored.lesson) === lessonToYaml(lesson)
        : (invalidSource ?? source) === (stored.invalidSource ?? stored.source),
    );
    return ok(
      same === undefined ? { opened: { ...newDraftRef(), ...read.value }, from: "shared" } : openLocal(same),
    );
  }
  const params = new URLSearchParams(trimLink(location.search));
  const [stored, name] = [params.get("kept"), params.get("from")];
  if (stored !== null) {
    const found = listStoredLessons().find((each) => each.id === stored);
    return found === undefined ? { ok: false, error: notStoredText } : ok(openLocal(found));
  }
  const bundled = name === null ? blank : lessonNamed(name);
  return bundled === null
    ? { ok: false, error: `There is no lesson called ${name?.slice(0, 60)}.` }
    : ok(openLocal({ ...newDraftRef(), lesson: bundled }));
}
