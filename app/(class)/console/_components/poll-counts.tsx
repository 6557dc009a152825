import type { ReactNode } from "react";
import type { RunLessonCommand } from "@/app/_shared/lesson-controls/rerun-warning";
import { Button } from "@/app/_shared/ui/button";
import { cx } from "@/app/_shared/ui/cx";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { listOf } from "@/lib/protocol/format";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { TeacherSnapshot } from "@/lib/protocol/lab/teacher";

type Answer = ReturnType<typeof displayedAnswers>[number];

/** Longer answers get a smaller font, so that all of them stay in view. */
const longAnswerChars = 36;

/** The choice, the check or the prediction, with the live counts that the projector does not show. */
export function PollCounts({
  lesson: { act, acts, slide, stop },
  teacher: { picks, check, counts, firstVote, position },
  runLessonCommand,
}: {
  readonly lesson: LessonSnapshot;
  readonly teacher: TeacherSnapshot;
  readonly runLessonCommand: RunLessonCommand;
}) {
  if (stop?.question)
    return (
      <Counts
        ask={stop.question.ask}
        title={stop.poll ? "Answers (only you can see these)" : "Answers"}
        answers={displayedAnswers(stop.question)}
        counts={counts}
        noteOn={({ index }) => index === stop.question?.solution?.right && "right"}
      />
    );
  if (act === null || slide === "terms") return null;
  const { choice, attempts } = acts[act.index] ?? {};
  if (picks && choice) {
    const options = displayedAnswers({ answers: choice.options });
    const tied = options.filter(({ index }) => picks.tied.includes(index)).map(({ letter }) => letter);
    return (
      <Counts
        ask={choice.ask}
        title={`${tied.length > 1 ? `${listOf(tied)} are tied. ` : ""}Next uses ${options[picks.winner]?.letter}, unless you pick another.`}
        answers={options}
        counts={picks.counts}
        marked={picks.winner}
        noteOn={({ index }) => attempts?.some(({ option }) => option === index) && "tried"}
        actionOn={({ index, letter }) => (
          <Button
            size="small"
            onClick={() => void runLessonCommand("", { do: "closeChoice", option: index, position })}
          >
            Use {letter}
          </Button>
        )}
      />
    );
  }
  if (check && act.check)
    return (
      <Counts
        ask={act.check.ask}
        title="Answers to the check question"
        answers={displayedAnswers(act.check)}
        counts={check.counts}
        marked={check.right}
        noteOn={({ index }) => index === check.right && "right"}
      />
    );
  return (
    act.question && (
      <div className={act.step === "predict" ? "" : "max-lg:hidden"}>
        <Counts
          ask={act.question.ask}
          title="Predictions (only you can see these)"
          answers={displayedAnswers(act.question)}
          counts={counts}
          noteOn={({ index }) => firstVote && `${firstVote[index]} at first`}
        />
      </div>
    )
  );
}

export function Counts({
  ask,
  title,
  answers,
  counts,
  marked,
  noteOn,
  actionOn,
}: {
  readonly ask: string;
  readonly title: string;
  readonly answers: readonly Answer[];
  readonly counts: readonly number[];
  readonly marked?: number;
  readonly noteOn?: (answer: Answer) => string | false | undefined;
  readonly actionOn?: (answer: Answer) => ReactNode;
}) {
  const maxCount = Math.max(1, ...counts);
  const isLong = answers.some(({ text }) => text.length > longAnswerChars);
  return (
    <div className="mt-4">
      <p className="leading-snug font-strong">
        <AuthoredText>{ask}</AuthoredText>
      </p>
      <p className="mt-1 text-note text-muted">{title}</p>
      <dl>
        {answers.map((answer) => {
          const count = counts[answer.index] ?? 0;
          const note = noteOn?.(answer);
          return (
            <div
              key={answer.letter}
              className={cx("flex min-h-7 items-center gap-x-2 py-0.5", isLong && "text-note")}
            >
              <dt
                className={cx(
                  "flex min-w-0 flex-1 gap-2 leading-tight",
                  answer.index === marked && "font-strong",
                )}
              >
                <b translate="no" className="w-3 shrink-0">
                  {answer.letter}
                </b>{" "}
                <span>
                  <AuthoredText>{answer.text}</AuthoredText>
                  {note && <span className="font-normal text-muted"> ({note})</span>}
                </span>
              </dt>
              <dd className="flex min-w-17 shrink-0 items-center justify-end gap-2 font-semibold whitespace-nowrap">
                <span
                  aria-hidden="true"
                  className="h-3.5 rounded bg-outline"
                  style={{ width: `${(2 * count) / maxCount}rem` }}
                />
                {count}
                {actionOn?.(answer)}
              </dd>
            </div>
          );
        })}
      </dl>
    </div>
  );
}
