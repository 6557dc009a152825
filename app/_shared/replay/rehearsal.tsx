"use client";
import { useMemo } from "react";
import type { Result } from "@/lib/kernel/result";
import { linkedAct } from "@/lib/teaching/lesson/bundled/linked-act";
import { type Lesson, languageOf } from "@/lib/teaching/lesson/schema";
import { buttonClass } from "../ui/button";
import { LessonLanguage } from "../ui/lesson-language";
import { MessagePage } from "../ui/message-page";
import { pageHref } from "../ui/page-links";
import { createWorkerClient } from "../worker/client";
import type { RehearseActRequest } from "./lesson-worker";
import { Recordings } from "./recordings";

/** Rehearses a bundled lesson from the act with this id, or from the start if there is no such act. */
export function NamedRehearsal({
  lesson: id,
  act,
}: {
  readonly lesson: string;
  readonly act: string | null;
}) {
  const linked = useMemo(() => linkedAct(id, act), [id, act]);
  if (linked !== null)
    return (
      <Rehearsal
        lesson={linked.lesson}
        first={linked.index}
        onClose={() => location.assign(pageHref("solo"))}
      />
    );
  return (
    <MessagePage
      title="Lesson not found"
      actions={
        <a href={pageHref("solo")} className={buttonClass("main", "normal")}>
          Open the sandbox
        </a>
      }
    >
      <p>There is no lesson called “{id.slice(0, 60)}”. Check the link for typos.</p>
    </MessagePage>
  );
}

/** Simulates a lesson with bots and replays it act by act, with a run for each option of a choice. */
export function Rehearsal({
  lesson,
  first = 0,
  back,
  onClose,
}: {
  readonly lesson: Lesson;
  /** The act that is shown first. */
  readonly first?: number;
  readonly back?: string;
  readonly onClose: () => void;
}) {
  const recordings = useMemo(
    () =>
      lesson.acts.flatMap(({ title, takeaway, choice }, act) =>
        (choice?.options.map(({ label }) => `${title}: ${label}`) ?? [title]).map((name, option) => ({
          act,
          name,
          takeaway,
          read: () => simulateAct({ lesson, act, option }),
        })),
      ),
    [lesson],
  );
  return (
    <LessonLanguage lang={languageOf(lesson)}>
      <Recordings
        title={lesson.name}
        recordings={recordings}
        first={recordings.findIndex(({ act }) => act === first)}
        back={back}
        onClose={onClose}
      />
    </LessonLanguage>
  );
}

async function simulateAct(request: RehearseActRequest): Promise<Result<Blob, string>> {
  const worker = createWorkerClient<RehearseActRequest, Result<Blob, string>>(
    () => new Worker(new URL("./lesson-worker.ts", import.meta.url), { type: "module" }),
  );
  const result = await worker.request(request).finally(worker.close);
  return result.ok ? result.value : result;
}
