"use client";
import { useEffect, useState } from "react";
import { ok, type Result } from "@/lib/kernel/result";
import { lessonNamed } from "@/lib/lesson/bundled/all";
import { type Mended, newAct } from "@/lib/lesson/mended";
import type { Lesson } from "@/lib/lesson/schema";
import { fileOf } from "@/lib/tools/lesson/lesson-file";
import { newDraftRef } from "../_drafts/store";
import { buttonClass } from "../_kit/button";
import { MessagePage } from "../_kit/message-page";
import { Opening } from "../_kit/opening";
import { trimLink } from "../_kit/trim-link";
import { problemsIn } from "./draft";
import { Editor } from "./editor";
import { type KeptLesson, keptLessons } from "./kept";
import { lessonInLink } from "./link";

type Wanted = { readonly opened: KeptLesson & Mended; readonly from: "somebody" | "here" };

/** Entry point of the lesson editor. The page is static, so the lesson is read from the URL in the browser. */
export function LessonEntry() {
  const [wanted, setWanted] = useState<Result<Wanted, string> | null>(null);
  useEffect(() => {
    const read = () => {
      // Unmounts the editor, whose state belongs to the previous address.
      setWanted(null);
      void lessonWanted().then(setWanted);
    };
    read();
    addEventListener("hashchange", read);
    return () => removeEventListener("hashchange", read);
  }, []);
  if (wanted === null) return <Opening title="Lesson editor" />;
  if (wanted.ok) return <Editor {...wanted.value} />;
  return (
    <MessagePage
      title="This lesson cannot be opened"
      actions={
        <a href="/lessons" className={buttonClass("main", "normal")}>
          All lessons
        </a>
      }
    >
      <p role="alert">{wanted.error}</p>
    </MessagePage>
  );
}

const blank: Lesson = { name: "My lesson", minutes: newAct.minutes, acts: [newAct] };
const own = (kept: KeptLesson): Wanted => ({ opened: { ...kept, problems: problemsIn(kept) }, from: "here" });

/** The lesson in the fragment, else a stored one (`?kept=`), else a bundled one (`?from=`), else a blank one. */
async function lessonWanted(): Promise<Result<Wanted, string>> {
  const fragment = location.hash.slice(1);
  if (fragment !== "") {
    const read = await lessonInLink(fragment);
    if (!read.ok) return read;
    // Copy link leaves the link in the address bar. Reloading it must resume the draft, not duplicate it.
    const { lesson, source, invalidSource } = read.value;
    const same = keptLessons().find((kept) =>
      source === undefined
        ? fileOf(kept.lesson) === fileOf(lesson)
        : (invalidSource ?? source) === (kept.invalidSource ?? kept.source),
    );
    return ok(
      same === undefined ? { opened: { ...newDraftRef(), ...read.value }, from: "somebody" } : own(same),
    );
  }
  const asked = new URLSearchParams(trimLink(location.search));
  const [kept, name] = [asked.get("kept"), asked.get("from")];
  if (kept !== null) {
    const found = keptLessons().find((each) => each.id === kept);
    return found === undefined
      ? {
          ok: false,
          error:
            "This lesson is not stored in this browser. Ask its author for the file, or for a link made with Copy link.",
        }
      : ok(own(found));
  }
  const bundled = name === null ? blank : lessonNamed(name);
  return bundled === null
    ? { ok: false, error: `There is no lesson called ${name?.slice(0, 60)}.` }
    : ok(own({ ...newDraftRef(), lesson: bundled }));
}
