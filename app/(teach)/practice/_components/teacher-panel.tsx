import type { Action, RunCommands } from "@/app/_shared/fault-controls/commands";
import { AddPhoneButton } from "@/app/_shared/framed-seats/add-phone";
import type { useRoster } from "@/app/_shared/framed-seats/roster";
import { TeacherLink } from "@/app/_shared/lab/teacher-link";
import { ActNotices } from "@/app/_shared/lesson-controls/act-notices";
import {
  AlternativeButton,
  AutoAdvanceCountdown,
  ignoreRepeatedClick,
  NextButton,
  usePresenterKeys,
} from "@/app/_shared/lesson-controls/next";
import { TextPreview } from "@/app/_shared/lesson-controls/text-preview";
import { useLessonSteps } from "@/app/_shared/lesson-controls/use-lesson-steps";
import { namesOfClass } from "@/app/_shared/site/names";
import { AuthoredText, quotable } from "@/app/_shared/ui/lesson-language";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { actNumber } from "@/lib/teaching/lesson/upcoming";
import { instructionFor } from "./guidance";

const controlClass =
  "inline-flex min-h-11 items-center gap-2 rounded-[0.875rem] border border-outline bg-surface px-4 text-base font-city hover:bg-sunken disabled:opacity-50";

/** The teacher's line with Next, and the few other controls that a rehearsal needs. */
export function TeacherPanel({
  lab,
  lesson,
  labKey,
  roster,
  isReady,
  run,
  latest,
}: {
  readonly lab: LabSnapshot;
  readonly lesson: LessonSnapshot;
  readonly labKey: string;
  readonly roster: ReturnType<typeof useRoster>;
  /** The class is complete, and the server can be reached. */
  readonly isReady: boolean;
  readonly run: RunCommands;
  readonly latest: Action | undefined;
}) {
  const steps = useLessonSteps(lab, run);
  const { back, alternative, runLessonCommand, warning } = steps;
  const next = isReady ? steps.next : null;
  usePresenterKeys(next, back, alternative);

  const { act, acts, isOver, reportToken } = lesson;
  const instruction = instructionFor(lab, roster.students);
  return (
    <section aria-label="Teacher" onClickCapture={ignoreRepeatedClick} className="grid shrink-0 gap-3">
      <div className="flex gap-x-5 gap-y-3 max-sm:flex-col">
        <div className="min-w-0 flex-1 wrap-anywhere lg:max-h-56 lg:min-h-36 lg:overflow-y-auto">
          <h1 className="text-base text-muted">
            <AuthoredText>{lesson.name}</AuthoredText>
            {act !== null &&
              ` · Act ${actNumber(acts, act.index)} of ${acts.filter(({ optional }) => !optional).length}`}
          </h1>
          <p aria-live="polite" className="text-says font-strong tracking-[-0.02em]">
            {instruction ?? <AuthoredText>{`“${quotable(lab.teacher?.say ?? "")}”`}</AuthoredText>}
          </p>
          {lab.teacher?.preview && lab.teacher.preview.unapproved.length > 0 && (
            <section aria-label="Preview" className="mt-2 text-base">
              <TextPreview merge={lab.teacher.preview.merge} lab={lab} run={run} />
            </section>
          )}
          {latest?.state === "refused" && <p role="alert">That did not work. {latest.note}</p>}
          {act === null && !isOver && !lesson.stop && (
            <p className="mt-1 text-base text-muted">
              Each of the four tabs is a real data centre, with its own engine and disk.
            </p>
          )}
          {act?.poll && act.poll.kind !== "prediction" && lesson.slide !== "terms" && (
            <p className="mt-1 text-base text-muted">This question is yours: answer in any student’s tab.</p>
          )}
          {isOver && (
            <p className="mt-2 flex flex-wrap gap-x-5 text-base font-city underline">
              {reportToken !== undefined && (
                <a href={`/report/${lab.code}#${reportToken}`} target="_blank" rel="noreferrer">
                  Open the class report
                </a>
              )}
              <a href="/lessons">Choose another lesson</a>
            </p>
          )}
          <ActNotices
            lesson={lesson}
            teacher={lab.teacher}
            here={lab.cities.filter(({ isHere }) => isHere).length}
            nameOf={namesOfClass(lab)}
            run={run}
            runLessonCommand={runLessonCommand}
            isBrief
          />
        </div>
        <div className="flex shrink-0 flex-col gap-1 sm:w-76">
          <NextButton step={next}>
            <AutoAdvanceCountdown lab={lab} />
          </NextButton>
          <AlternativeButton step={alternative} />
        </div>
      </div>
      <div className="flex flex-wrap gap-2.5">
        <button type="button" disabled={back === null} className={controlClass} onClick={back ?? undefined}>
          Back
        </button>
        <label className={controlClass}>
          <input
            type="checkbox"
            className="size-4 accent-text"
            checked={roster.isAutomatic}
            onChange={({ target }) => roster.setAutomatic(target.checked)}
          />
          Students {(act?.task.do ?? "vote") === "vote" ? "vote" : "work"} by themselves
        </label>
        <AddPhoneButton code={lab.code} className={controlClass} />
        <TeacherLink href={`/console/${lab.code}`} lab={lab} labKey={labKey} className={controlClass}>
          Open the console
        </TeacherLink>
      </div>
      {warning}
    </section>
  );
}
