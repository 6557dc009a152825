import { useEffect, useRef } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { formatExpiry } from "@/app/_shared/lab/expiry";
import { ActNotices } from "@/app/_shared/lesson-controls/act-notices";
import type { RunLessonCommand } from "@/app/_shared/lesson-controls/rerun-warning";
import { optionsThat } from "@/app/_shared/results/attempts";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import type { NameOf } from "@/app/_shared/site/names";
import { AuthoredText, quotable, useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { capitalise } from "@/lib/protocol/format";
import { type ActSnapshot, type ActStep, actSteps, type LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { TeacherSnapshot } from "@/lib/protocol/lab/teacher";
import { partOf, runningOrder } from "@/lib/teaching/lesson/running-order";
import { actNumber } from "@/lib/teaching/lesson/upcoming";
import { MergeFunctionPicker } from "./class-functions";
import { PollCounts } from "./poll-counts";

/** Longer texts get a smaller or wider layout, so that the predictions stay in view. */
const longTitleChars = 40;
const longScriptChars = 100;

type Jump = (id: string) => void;

/** The sidebar: finished acts with their results, the current act with its script and question, and upcoming acts. */
export function LessonPlan({
  lesson,
  teacher,
  here,
  code,
  expiresAt,
  nameOf,
  run,
  runLessonCommand,
  back,
  preview,
  children,
}: {
  /** Shown below the link to the report. */
  readonly children: React.ReactNode;
  /** The words that students typed, which the teacher can still mask. */
  readonly preview?: React.ReactNode;
  readonly lesson: LessonSnapshot;
  readonly teacher: TeacherSnapshot | null;
  /** Number of connected cities, including bots. */
  readonly here: number;
  readonly code: string;
  readonly expiresAt: string;
  readonly nameOf: NameOf;
  readonly run: RunCommands;
  readonly runLessonCommand: RunLessonCommand;
  readonly back: (() => void) | null;
}) {
  const { acts, act, stop } = lesson;
  const order = runningOrder(lesson);
  const langProps = useLessonTextAttributes();
  const onJump: Jump = (id) => void runLessonCommand("", { do: "act", id, showTerms: true });
  const currentIndex = lesson.isOver
    ? order.length
    : order.findIndex((entry) => partOf(entry).id === (stop ?? act)?.id);
  const current = useScrollToAct(currentIndex, lesson.slide ?? act?.step);
  const title = act === null ? (stop?.title ?? lesson.name) : (acts[act.index]?.title ?? "");
  return (
    <div className="-mx-2 mt-4.5 flex min-h-0 flex-1 flex-col px-2 wrap-anywhere lg:overflow-y-auto">
      <div className="max-lg:hidden">
        <ActList lesson={lesson} from={0} to={currentIndex} onJump={onJump} label="Earlier acts" />
      </div>
      <section
        ref={current}
        aria-label="Now"
        className={currentIndex > 0 ? "-mx-2 px-2 lg:mt-3 lg:border-t-2 lg:border-text lg:pt-4" : ""}
      >
        <h1
          className={`${title.length > longTitleChars ? "text-xl" : "text-[1.875rem]"} leading-[1.1] font-strong tracking-[-0.035em]`}
        >
          {lesson.isOver ? (
            "The lesson is over"
          ) : act !== null ? (
            <>
              {actNumber(acts, act.index)} <AuthoredText>{title}</AuthoredText>
            </>
          ) : (
            <AuthoredText>{title}</AuthoredText>
          )}
        </h1>
        {act !== null && act.task.do !== "merge" && (
          <Steps now={act.step} isChoice={acts[act.index]?.choice !== undefined} />
        )}
        {teacher !== null && teacher.say !== "" && (
          <p
            {...langProps}
            className={`mt-4.5 ${teacher.say.length > longScriptChars ? "text-base" : "text-lead"} leading-[1.3] font-medium tracking-[-0.02em] text-pretty`}
          >
            “{quotable(teacher.say)}”
          </p>
        )}
        {preview}
        <ActNotices
          lesson={lesson}
          teacher={teacher}
          here={here}
          nameOf={nameOf}
          run={run}
          runLessonCommand={runLessonCommand}
        />
        {teacher !== null && (
          <PollCounts lesson={lesson} teacher={teacher} runLessonCommand={runLessonCommand} />
        )}
        {teacher?.functions !== undefined && act !== null && (
          <MergeFunctionPicker
            functions={teacher.functions}
            isLive={act.task.do !== "merge"}
            runLessonCommand={runLessonCommand}
          />
        )}
        {lesson.reportToken !== undefined && (
          <p className="mt-4 text-note">
            <a
              href={`/report/${code}#${lesson.reportToken}`}
              target="_blank"
              rel="noreferrer"
              className={`inline-block min-h-6 font-city underline ${lesson.isOver ? "text-words" : ""}`}
            >
              Open the class report
            </a>
            <span className="block text-muted">Expires {formatExpiry(expiresAt)}</span>
          </p>
        )}
        {children}
      </section>
      <div className="mt-auto pt-6 max-lg:hidden">
        <ActList
          lesson={lesson}
          from={currentIndex + 1}
          to={order.length}
          onJump={onJump}
          label="Upcoming acts"
        />
      </div>
      <details className="mt-4 lg:hidden">
        <summary className="w-fit text-muted">All acts</summary>
        <ActControls act={act} teacher={teacher} runLessonCommand={runLessonCommand} back={back} />
        <ActList lesson={lesson} from={0} to={order.length} onJump={onJump} label="All acts" />
      </details>
    </div>
  );
}

/** In a long lesson the list of finished acts would push the current one out of the sidebar. */
function useScrollToAct(index: number, step: string | undefined) {
  const section = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the section grows from step to step.
  useEffect(() => {
    if (index >= 0) section.current?.scrollIntoView({ block: "nearest" });
  }, [index, step]);
  return section;
}

function ActList({
  lesson,
  from,
  to,
  onJump,
  label,
}: {
  readonly lesson: LessonSnapshot;
  readonly from: number;
  readonly to: number;
  readonly onJump: Jump;
  readonly label: string;
}) {
  if (from >= to) return null;
  return (
    <ol aria-label={label} start={from + 1}>
      {runningOrder(lesson)
        .slice(from, to)
        .map((entry) => (
          <li key={partOf(entry).id}>
            <button
              type="button"
              title={`Go to “${partOf(entry).title}”`}
              className="-mx-2 flex min-h-8 w-[calc(100%+1rem)] items-baseline gap-2.5 rounded-lg px-2 py-1 text-left hover:bg-sunken"
              onClick={() => onJump(partOf(entry).id)}
            >
              <span className="min-w-4 shrink-0 font-medium text-muted">
                {entry.act && actNumber(lesson.acts, entry.index)}
              </span>
              <span className="flex min-w-0 flex-1 flex-wrap items-baseline justify-between gap-x-2.5 leading-tight">
                <span>
                  <AuthoredText>{partOf(entry).title}</AuthoredText>
                </span>
                <span className="text-note text-muted">
                  {entry.act ? summariseResult(entry.act) : "stop"}
                </span>
              </span>
            </button>
          </li>
        ))}
    </ol>
  );
}

/** Rarely used controls. On a phone they go under "All acts", so that the large panel is visible without scrolling. */
export function ActControls({
  act,
  teacher,
  runLessonCommand,
  back,
  className = "",
}: {
  readonly act: LessonSnapshot["act"];
  readonly teacher: TeacherSnapshot | null;
  readonly runLessonCommand: RunLessonCommand;
  readonly back: (() => void) | null;
  readonly className?: string;
}) {
  return (
    <div
      className={`mt-2 flex flex-wrap gap-x-4 text-note text-muted [&>button]:min-h-8 [&>button:hover]:text-text ${className}`}
    >
      {back !== null && (
        <button type="button" title="Page Up, Left Arrow or Up Arrow" onClick={back}>
          Back
        </button>
      )}
      {act !== null && teacher !== null && (
        <>
          <button type="button" onClick={() => void runLessonCommand("", { do: "act", id: act.id })}>
            Restart act
          </button>
          <button
            type="button"
            onClick={() => void runLessonCommand("", { do: "skip", skipOptional: !teacher.includesOptional })}
          >
            Skip act
          </button>
          <button
            type="button"
            aria-pressed={teacher.isStopped}
            className="aria-pressed:font-strong aria-pressed:text-text"
            onClick={() =>
              void (teacher.isStopped
                ? runLessonCommand("The act's timer has resumed", { do: "go" })
                : runLessonCommand("The act's timer is paused", { do: "stop" }))
            }
          >
            Pause timer
          </button>
        </>
      )}
      {teacher?.includesOptional !== undefined && (
        <label className="flex min-h-8 items-center gap-2">
          <input
            type="checkbox"
            checked={teacher.includesOptional}
            onChange={({ target }) =>
              void runLessonCommand("", { do: "includeOptional", include: target.checked })
            }
          />
          Include optional acts
        </label>
      )}
    </div>
  );
}

function Steps({ now, isChoice }: { readonly now: ActStep; readonly isChoice: boolean }) {
  const at = actSteps.indexOf(now);
  return (
    <ol aria-label="Steps of this act" className="mt-3.5 grid grid-cols-4 gap-1 text-note">
      {actSteps.map((step, i) => (
        <li
          key={step}
          aria-current={step === now ? "step" : undefined}
          className={`border-t-[5px] pt-1.5 ${i <= at ? "border-text" : "border-line"} ${step === now ? "font-strong" : "text-muted"}`}
        >
          {isChoice && step === "predict" ? "Choose" : capitalise(step)}
        </li>
      ))}
    </ol>
  );
}

/** The act's loss, or else its main figure, such as "3 votes lost". What another rule would do is left out. */
export function summariseResult(act: ActSnapshot): string | undefined {
  if (act.attempts?.length) return optionsThat(true, act).length > 0 ? "solved" : "not solved";
  if (!isPlayed(act)) return act.optional && "optional";
  if (act.does === "merge") return undefined;
  const { remark, figures } = accountOf(act, String);
  const actual = figures.filter(({ name }) => name !== "votes-kept-otherwise");
  const shown = actual.find(({ isLoss }) => isLoss) ?? actual.find(({ summary }) => summary) ?? actual[0];
  return remark ?? (shown && `${shown.value} ${shown.label}`);
}
