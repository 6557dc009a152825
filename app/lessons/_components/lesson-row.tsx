import type { ReactNode } from "react";
import { StartLesson } from "@/app/_shared/join/start-lesson";
import { buttonClass } from "@/app/_shared/ui/button";
import type { Lesson } from "@/lib/lesson/schema";
import { formatCount } from "@/lib/protocol/format";

/** One of the teacher's own lessons. `children` are its actions besides Start. */
export function LessonRow({
  lesson,
  lang,
  title,
  line,
  minutes,
  acts,
  children,
}: {
  readonly lesson: Lesson;
  readonly lang?: string | undefined;
  readonly title: string;
  readonly line: string;
  readonly minutes: number;
  readonly acts: number;
  readonly children: ReactNode;
}) {
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-1 border-t border-line py-2 first:mt-4">
      <div className="min-w-0 flex-1 basis-72 text-base text-muted">
        <p lang={lang} dir={lang === undefined ? undefined : "auto"}>
          <b className="block font-strong text-xl leading-tight tracking-[-0.02em] text-text">{title}</b>
          <span className="line-clamp-2">{line}</span>
        </p>
        <p className="text-note">
          {minutes} min, {formatCount(acts, "act")}
        </p>
      </div>
      <div>
        <StartLesson lesson={lesson} className={buttonClass("strong", "normal")}>
          Start<span className="sr-only"> “{title}”</span>
        </StartLesson>
      </div>
      <span className="flex gap-4 text-note [&>*]:min-h-8 [&>*]:content-center [&>*]:underline [&>*]:decoration-outline [&>*]:underline-offset-4">
        {children}
      </span>
    </li>
  );
}
