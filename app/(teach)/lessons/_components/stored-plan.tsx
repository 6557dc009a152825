"use client";
import { useEffect, useState } from "react";
import { watchStorage } from "@/app/_shared/drafts/watch-storage";
import { buttonClass } from "@/app/_shared/ui/button";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { PagePlaceholder } from "@/app/_shared/ui/page-placeholder";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { listStoredLessons, notStoredText } from "@/app/(teach)/_shared/lesson-drafts/lesson-storage";
import { isUnparsed } from "@/app/(teach)/_shared/lesson-drafts/unparsed";
import { err, ok, type Result } from "@/lib/kernel/result";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { LessonPlan } from "./lesson-plan";

function lessonFromUrl(): Result<Lesson, string> {
  const id = new URLSearchParams(trimLink(location.search)).get("kept");
  const stored = listStoredLessons().find((each) => each.id === id);
  if (stored === undefined) return err(notStoredText);
  return isUnparsed(stored)
    ? err("The lesson’s file has an error. Correct it in the editor first.")
    : ok(stored.lesson);
}

/** The plan of a lesson that is stored in this browser. It follows edits in other tabs. */
export function StoredPlan() {
  const [read, setRead] = useState<Result<Lesson, string> | null>(null);
  useEffect(() => {
    const load = () => setRead(lessonFromUrl());
    load();
    return watchStorage(load);
  }, []);
  if (read === null) return <PagePlaceholder title="Lesson plan" />;
  if (read.ok) return <LessonPlan lesson={read.value} />;
  return (
    <MessagePage
      title="This plan cannot be opened"
      actions={
        <a href="/lessons" className={buttonClass("main", "normal")}>
          All lessons
        </a>
      }
    >
      <p role="alert">{read.error}</p>
    </MessagePage>
  );
}
