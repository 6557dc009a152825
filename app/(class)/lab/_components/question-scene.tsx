import type { ReactNode } from "react";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { invitationAfter } from "@/app/_shared/results/attempts";
import { namesOfClass, primaryTermOf } from "@/app/_shared/site/names";
import { AuthoredText, useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { listOf } from "@/lib/protocol/format";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { ShownStop } from "@/lib/protocol/lab/stop";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { Answers, type Ballot } from "./answers";
import { CityHeader, ownMarkOf } from "./city-header";
import { shownAct } from "./scene";
import { ownSiteOf } from "./situation";

type Props = { readonly view: RunningSeat; readonly footer: ReactNode };

/** The open choice, prediction or check question. */
export function QuestionScene({ view, seat, footer }: Props & { readonly seat: Seat }) {
  const poll = view.snapshot?.lesson?.act?.poll;
  const ballot = ballotOf(view);
  const onAnswer = poll?.kind === "choice" ? seat.pick : seat.answer;
  return (
    ballot && <BallotScene view={view} ballot={ballot} poll={poll?.id} footer={footer} onAnswer={onAnswer} />
  );
}

export function BallotScene({
  view,
  ballot,
  poll,
  footer,
  onAnswer,
}: Props & {
  readonly ballot: Ballot;
  readonly poll: string | undefined;
  readonly onAnswer: Seat["answer"];
}) {
  // Only a prediction is about the cluster that is running.
  const isPrediction = ballot.verb === "predict";
  const isPrimary = isPrediction && isOwnPrimary(view);
  return (
    <Frame
      grows
      tone={isPrimary ? "primary" : "plain"}
      header={
        <CityHeader
          city={view.city}
          pod={view.podSnapshot}
          mark={isPrediction && !isPrimary ? ownMarkOf(view) : null}
        />
      }
      top={
        <>
          <Headline size="question" isAuthored>
            {ballot.question.ask}
          </Headline>
          <Subtext className="leading-tight short:mt-2 short:text-base framed:hidden">
            {ballot.context}
          </Subtext>
        </>
      }
      footer={footer}
    >
      <Answers key={poll} ballot={ballot} isAway={view.server === "away"} onAnswer={onAnswer} />
    </Frame>
  );
}

function isOwnPrimary(view: RunningSeat): boolean {
  const primary = view.podSnapshot?.view.primary;
  return primary != null && primary === ownSiteOf(view);
}

function ballotOf(view: RunningSeat): Ballot | null {
  const { poll, check, premises } = view.snapshot?.lesson?.act ?? {};
  const { choice, attempts } = shownAct(view) ?? {};
  const { question, answer = null, votes } = view.act ?? {};
  if (check)
    return {
      question: check,
      verb: "answered",
      recorded: votes?.check ?? null,
      context: "Check your understanding.",
      hint: "You can change it until the answer is shown.",
    };
  const tried = displayedAnswers({ answers: choice?.options ?? [] })
    .filter(({ index }) => attempts?.some(({ option }) => option === index))
    .map(({ letter }) => letter);
  if (choice && poll?.kind === "choice")
    return {
      question: { ask: choice.ask, answers: choice.options },
      verb: "chose",
      recorded: votes?.pick ?? null,
      context: (
        <>
          {premises && <AuthoredText>{`${premises.join(" ")} `}</AuthoredText>}
          Requirements: <AuthoredText>{choice.requirements.map(({ text }) => text).join(" · ")}</AuthoredText>
        </>
      ),
      invitation: invitationAfter(attempts),
      hint: tried.length > 0 ? `Already tried: ${listOf(tried)}.` : "You can change it until we start.",
    };
  if (!question) return null;
  const first = displayedAnswers(question).find(({ index }) => index === votes?.first);
  return {
    question,
    verb: "predict",
    recorded: answer,
    context: (
      <>
        {describeCluster(view)} {premises ? <AuthoredText>{premises.join(" ")}</AuthoredText> : question.soon}
      </>
    ),
    ...(poll?.kind === "revote" && { invitation: "Discuss, then answer again." }),
    hint: first ? `Your first answer was ${first.letter}.` : "You can change it until we start.",
  };
}

export function describeCluster(view: RunningSeat): string {
  const chosen = shownAct(view)?.choice?.options[view.snapshot?.lesson?.act?.option ?? -1];
  if (chosen !== undefined) return `We run “${chosen}”.`;
  const primary = view.podSnapshot?.view.primary;
  if (primary == null) return "";
  return `${isOwnPrimary(view) ? "You are" : `${namesOfClass(view.snapshot)(primary)} is`} the ${primaryTermOf(view.podSnapshot)}.`;
}

/** A stop for the teacher's slides, or its question, or the answer to that. */
export function StopScene({ view, seat, footer }: Props & { readonly seat: Seat }) {
  const stop = view.snapshot?.lesson?.stop;
  if (stop === undefined) return null;
  const { id, title, question, poll } = stop;
  const own = view.stopAnswers?.[id];
  if (question === undefined)
    return (
      <Explanations view={view} footer={footer} entries={[]}>
        <Headline size="question" isAuthored>
          {title}
        </Headline>
        <Subtext>Look at the projector, and keep this page open.</Subtext>
      </Explanations>
    );
  if (poll === undefined) return <Solution view={view} footer={footer} check={question} own={own} />;
  const ballot: Ballot = {
    question,
    verb: "answered",
    recorded: own ?? null,
    context: <AuthoredText>{title}</AuthoredText>,
    hint: "You can change it until the question closes.",
  };
  return <BallotScene view={view} ballot={ballot} poll={poll.id} footer={footer} onAnswer={seat.answer} />;
}

export function CheckAnswerScene({ view, footer }: Props) {
  const check = view.snapshot?.lesson?.act?.check;
  return <Solution view={view} footer={footer} check={check} own={view.act?.votes?.check} />;
}

/** The right answer, if there is one, and the student's own, each with its explanation. */
function Solution({
  view,
  footer,
  check,
  own,
}: Props & { readonly check: ShownStop["question"]; readonly own: number | undefined }) {
  if (check?.solution === undefined) return null;
  const { right, why } = check.solution;
  const answers = displayedAnswers(check);
  const shown = [...new Set([right, own])].flatMap((each) => answers.filter(({ index }) => index === each));
  return (
    <Explanations
      view={view}
      footer={footer}
      entries={shown.map(({ index, letter, text }) => ({
        label: `${index === right ? "Right answer" : "Your answer"}: ${letter}`,
        term: text,
        text: why[index],
      }))}
    >
      <Headline size="compact">
        {right === undefined
          ? "The class’s answers are on the projector."
          : own === right
            ? "You were right."
            : `The answer is ${shown[0]?.letter}.`}
      </Headline>
      <Subtext className="framed:hidden">
        <AuthoredText>{check.ask}</AuthoredText>
      </Subtext>
    </Explanations>
  );
}

/** The definitions that the projector shows. */
export function TermsScene({ view, footer }: Props) {
  const terms = view.snapshot?.lesson?.act?.terms ?? [];
  return (
    <Explanations view={view} footer={footer} entries={terms}>
      <Headline size="compact">
        {terms.find(({ heading }) => heading)?.heading ??
          (view.snapshot?.lesson?.slide === "remedy" ? "The remedy." : "Before we start.")}
      </Headline>
    </Explanations>
  );
}

function Explanations({
  view,
  footer,
  entries,
  children,
}: Props & {
  readonly entries: readonly {
    readonly label?: string;
    readonly term: string;
    readonly text: string | undefined;
  }[];
  readonly children: ReactNode;
}) {
  const langProps = useLessonTextAttributes();
  return (
    <Frame
      grows
      header={<CityHeader city={view.city} mark={null} />}
      top={children}
      middle={
        <div className="mt-6 grow space-y-3 wrap-anywhere framed:mt-2">
          {entries.map(({ label, term, text }) => (
            <section key={label ?? term} className="rounded-2xl bg-surface px-5 py-4 framed:px-3 framed:py-2">
              {label && <p className="text-base text-muted">{label}</p>}
              <h2 {...langProps} className="text-title leading-tight font-strong framed:text-words">
                {term}
              </h2>
              <p {...langProps} className="mt-1 text-words leading-snug framed:text-base">
                {text}
              </p>
            </section>
          ))}
        </div>
      }
      footer={footer}
    />
  );
}
