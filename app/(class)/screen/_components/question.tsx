import type { PropsWithChildren } from "react";
import { primaryTermOf } from "@/app/_shared/site/names";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { markVariantOf } from "@/app/_shared/site/site-state";
import { cx } from "@/app/_shared/ui/cx";
import {
  AuthoredText,
  bindUnits,
  hasTallScript,
  useLessonTextAttributes,
} from "@/app/_shared/ui/lesson-language";
import { studentsPolled } from "@/app/(class)/_shared/lab/attendance";
import { Tally } from "@/app/(class)/_shared/results/tally";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { formatCount } from "@/lib/protocol/format";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { ShownStop } from "@/lib/protocol/lab/stop";
import { ActFooter, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

type Props = {
  readonly lab: LabSnapshot;
  readonly act: NonNullable<LessonSnapshot["act"]>;
  readonly pod: PodSnapshot | null;
};

/** A prediction or check question. While it is open, it shows how many students have answered, but not what. */
export function Question({ lab, act, pod }: Props) {
  const question = act.check ?? act.question;
  if (question === null) return null;
  const turnout = { answered: act.answered, polled: studentsPolled(lab) };
  return (
    <QuestionSlide lab={lab} question={question} hasPremises={act.premises !== undefined} {...turnout}>
      {act.poll?.kind === "revote" && (
        <p className="mb-6 w-fit rounded-3xl bg-text px-9 py-5 text-[3.75rem] leading-none font-strong text-canvas">
          Convince your neighbour, then answer again.
        </p>
      )}
      {act.premises && <Premises all={act.premises} />}
      {(!act.premises || act.option !== undefined) && (
        <p className="flex items-center gap-5 text-[3.25rem] leading-none wrap-anywhere">
          {act.check ? describeCheck(act.check) : <Situation lab={lab} act={act} pod={pod} />}
        </p>
      )}
    </QuestionSlide>
  );
}

/** A question of the teacher's own, which no experiment answers. */
export function StopQuestion({ lab, stop }: { readonly lab: LabSnapshot; readonly stop: ShownStop }) {
  const { question, title, turnout } = stop;
  if (question === undefined) return null;
  return (
    <QuestionSlide
      lab={lab}
      question={question}
      answered={turnout?.answered ?? 0}
      polled={studentsPolled(lab)}
    >
      <p className="text-[3.25rem] leading-none wrap-anywhere">
        {question.solution ? describeCheck(question) : <AuthoredText>{title}</AuthoredText>}
      </p>
    </QuestionSlide>
  );
}

type TurnoutProps = { readonly answered: number; readonly polled: number };

/** `children` set the scene above the question. */
export function QuestionSlide({
  lab,
  question,
  hasPremises = false,
  children,
  ...turnout
}: PropsWithChildren<TurnoutProps> & {
  readonly lab: LabSnapshot;
  readonly question: Asked;
  readonly hasPremises?: boolean;
}) {
  const langProps = useLessonTextAttributes();
  const isOpen = question.solution === undefined;
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-19 pb-10 portrait:px-10">
        <ShrinkToFit className="flex flex-col">
          {children}
          <h1
            {...langProps}
            className={`mt-5 font-strong text-balance ${isOpen ? `-ml-2 ${questionSizeClass(question.ask, hasPremises)}` : "text-[4rem] leading-[1.1] tracking-[-0.03em]"}`}
          >
            {question.ask}
          </h1>
          <div className="mt-auto flex items-end justify-between gap-16 pt-8 portrait:flex-col portrait:items-stretch">
            <Answers question={question} />
            {isOpen && <Turnout {...turnout} />}
          </div>
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} />
    </ProjectorFrame>
  );
}

/** What the answer depends on. */
function Premises({ all }: { readonly all: readonly string[] }) {
  const langProps = useLessonTextAttributes();
  return (
    <ul
      {...langProps}
      className="mb-3 space-y-2 border-s-[0.6rem] border-outline ps-8 text-[3rem] leading-[1.15] tracking-[-0.02em] wrap-anywhere"
    >
      {all.map((premise) => (
        <li key={premise}>{bindUnits(premise)}</li>
      ))}
    </ul>
  );
}

type Asked = NonNullable<ShownStop["question"]>;

function describeCheck(check: Asked): string {
  if (check.solution === undefined) return "Check your understanding.";
  const { right, counts } = check.solution;
  const all = counts.reduce((sum, count) => sum + count, 0);
  if (right === undefined) return `${formatCount(all, "student")} answered.`;
  const answer = `The answer is ${displayedAnswers(check).find(({ index }) => index === right)?.letter}.`;
  return all === 0 ? answer : `${counts[right]} of ${all} got it right. ${answer}`;
}

/** What is running, and what is about to happen to it. */
function Situation({ lab, act, pod }: Props) {
  const { choice, system } = lab.lesson?.acts[act.index] ?? {};
  const chosen = choice?.options[act.option ?? -1];
  const soon = act.question?.soon ?? "";
  if (chosen !== undefined) return `We run “${chosen}”.`;
  return <RunningSystem pod={pod} system={system} soon={soon} />;
}

/** Names the primary if there is exactly one, and otherwise the system. */
export function RunningSystem({
  pod,
  system,
  soon,
}: Pick<Props, "pod"> & { readonly system: string | undefined; readonly soon: string }) {
  const primaries = pod === null || everySiteWrites(pod.view.cluster.mode) ? [] : pod.situation.primaries;
  const primary = primaries.length === 1 ? pod?.sites.find(({ id }) => id === primaries[0]) : undefined;
  if (pod === null || primary === undefined) return `${system}. ${soon}`;
  return (
    <>
      <SiteIcon state="primary" variant={markVariantOf(pod.view)} className="size-21 shrink-0" />
      {`${primary.city} is the ${primaryTermOf(pod)}. ${soon}`}
    </>
  );
}

function Answers({ question }: { readonly question: Asked }) {
  const langProps = useLessonTextAttributes();
  const { answers, solution } = question;
  const isCompact = answers.length > 3 || solution !== undefined;
  return (
    <ol {...langProps} className={cx("grid", solution ? "flex-1 gap-10" : isCompact ? "gap-3" : "gap-5")}>
      {displayedAnswers(question).map(({ index, letter, text }) => (
        <li
          key={letter}
          className={cx(
            "flex items-center gap-9 font-semibold",
            isCompact ? "text-[3.75rem]" : "text-wall-answer",
            solution?.right !== undefined && index !== solution.right && "text-muted",
          )}
        >
          <b
            translate="no"
            className={cx(
              "grid shrink-0 place-items-center border-[0.375rem] font-strong",
              isCompact ? "size-20 rounded-2xl text-[3rem]" : "size-25 rounded-3xl text-[3.75rem]",
              index === solution?.right ? "border-text bg-text text-canvas" : "border-current",
            )}
          >
            {letter}
          </b>
          <span className="leading-[1.1] wrap-anywhere">
            {text}
            {solution && (
              <span className="mt-2 block text-[2.75rem] font-medium">
                {" "}
                {bindUnits(solution.why[index] ?? "")}
              </span>
            )}
          </span>
          {solution?.counts.some(Boolean) && <span className="ms-auto">{solution.counts[index]}</span>}
        </li>
      ))}
    </ol>
  );
}

function Turnout({ answered, polled }: TurnoutProps) {
  // A rehearsal may have only bots.
  if (polled === 0) return null;
  return (
    <p className="min-w-130 shrink-0 text-right text-wall-says">
      <strong className="block text-[17.5rem] leading-[0.86] font-strong tracking-[-0.06em]">
        {answered}
      </strong>
      <span className="mt-5.5 block">
        of {polled} {answered === 1 ? "has" : "have"} answered
      </span>
      <Tally
        count={answered}
        total={polled}
        className="mt-6.5 h-7.5 gap-2"
        boxClassName="rounded-lg border-4"
      />
    </p>
  );
}

/** Longer questions get a smaller font, to leave space for the answers. */
function questionSizeClass(ask: string, hasPremises: boolean): string {
  if (hasPremises) return "text-[5.75rem] leading-[1.04] tracking-[-0.04em]";
  if (ask.length <= 42 && !hasTallScript(ask)) return "text-wall-question";
  if (ask.length <= 75) return "text-wall-headline";
  if (ask.length > 150) return "text-[5rem] leading-[1.1] tracking-[-0.03em]";
  return `${ask.length <= 92 ? "text-[6.75rem]" : "text-[6rem]"} leading-[1.02] tracking-[-0.04em]`;
}
