import { useMemo, useState } from "react";
import { isPlayed } from "@/app/_shared/results/wording";
import { Button } from "@/app/_shared/ui/button";
import type { ReaderAct, ReaderLecture } from "@/lib/teaching/lesson/reading";
import { ActExplanation } from "./explanation";
import {
  actionsClass,
  Check,
  Definition,
  mainActionClass,
  NextLink,
  Prose,
  ReaderQuestion,
  StepHeading,
  StepTrail,
} from "./parts";
import { isUnsolvedChoice, playsOf, questionOf, type Step, stepsOf } from "./path";
import { ActPlayback } from "./playback";
import { ActStage } from "./stage";
import { usePlays } from "./use-plays";

type Props = { readonly lecture: ReaderLecture; readonly act: ReaderAct; readonly onFinish: () => void };

export function ActPlayer({ lecture, act, onFinish }: Props) {
  const { choice, check } = act;
  const steps: readonly Step[] = stepsOf(act).filter((each) => each !== "See");
  const [first] = stepsOf(act);
  const [step, setStep] = useState<Step>(first);
  const [answer, setAnswer] = useState(0);
  /** The options whose result the reader has seen. */
  const [tried, setTried] = useState<readonly number[]>([]);
  /** The same seed would repeat a run that marked nothing. */
  const [seed, setSeed] = useState(1);
  const option = choice ? answer : 0;
  // The run is simulated while the reader thinks about the question.
  const plays = useMemo(() => playsOf(act, tried, option, seed), [act, tried, option, seed]);
  const { played, fallback } = usePlays(lecture, plays);
  const shown = played?.acts.find(({ id }) => id === act.id);
  const opening = played?.frames[0]?.pod;
  const question = questionOf(act);
  const isUnsolved = isUnsolvedChoice(act, shown);
  const nextLink = <NextLink lecture={lecture} after={act} isMain={!isUnsolved} />;
  const back = (
    <Button size="large" onClick={() => setStep(steps[steps.indexOf(step) - 1] ?? first)}>
      Back
    </Button>
  );

  function start(index: number): void {
    setAnswer(index);
    setStep("Break");
  }
  function explain(): void {
    if (!isUnsolved) onFinish();
    setStep("Explain");
  }
  function runAgain(): void {
    setSeed(seed + 1);
    setStep("Break");
  }
  function chooseAgain(): void {
    setTried([...new Set([...tried, option])]);
    setStep(first);
  }

  return (
    <>
      {(step !== "Break" || !played) && <StepTrail act={act} step={step} />}
      {step === first ? (
        <>
          <StepHeading>{act.title}</StepHeading>

          <Prose text={act.intro} />
          {act.terms?.map((term) => (
            <Definition key={term.term} {...term} />
          ))}
          <ul className="list-disc ps-5">
            {act.premises?.map((text) => (
              <li key={text}>
                <Prose text={text} />
              </li>
            ))}
            {choice?.requirements.map(({ text }) => (
              <li key={text}>
                Requirement: <b className="font-strong">{text}.</b>
              </li>
            ))}
          </ul>
          <div className="grid grid-cols-1 items-start gap-x-8 gap-y-4 @4xl/reader:grid-cols-[2fr_3fr]">
            {/* Its room is reserved, so that the answers do not move when the simulation arrives. */}
            <figure aria-label="The cluster" className="min-h-72 @4xl/reader:order-last">
              {opening ? (
                <ActStage act={act} pod={opening} flights={played.flights} frameMs={null} />
              ) : (
                fallback
              )}
              {opening && choice && (
                <figcaption className="mt-2 text-base text-muted">
                  The cluster with “{question?.answers[option]}”.
                </figcaption>
              )}
            </figure>
            {question ? (
              <ReaderQuestion question={question} onAnswer={start} />
            ) : (
              <button type="button" className={`${mainActionClass} w-fit`} onClick={() => start(0)}>
                Watch it
              </button>
            )}
          </div>
        </>
      ) : (
        fallback
      )}
      {step === "Break" && played && (
        <ActPlayback act={act} frames={played.frames} flights={played.flights} back={back} onEnd={explain}>
          {question && (
            <>
              {question.ask} You {choice ? "chose" : "predicted"}:{" "}
              <b className="font-strong text-text">{question.answers[answer]}</b>
            </>
          )}
        </ActPlayback>
      )}
      {step === "Explain" && played && isPlayed(shown) && (
        <>
          <ActExplanation
            act={act}
            shown={shown}
            acts={played.acts}
            answer={answer}
            isUnsolved={isUnsolved}
          />
          <div className={actionsClass}>
            {shown.result.verdict.inconclusive && (
              <Button size="large" onClick={runAgain}>
                Run this act again
              </Button>
            )}
            {choice && (
              <Button size="large" tone={isUnsolved ? "main" : "plain"} onClick={chooseAgain}>
                Choose again
              </Button>
            )}
            {check ? (
              <button type="button" className={mainActionClass} onClick={() => setStep("Check")}>
                Check your understanding
              </button>
            ) : (
              nextLink
            )}
            {back}
          </div>
        </>
      )}
      {step === "Check" && check && (
        <>
          <StepHeading>Check your understanding</StepHeading>
          <Check check={check} />
          <div className={actionsClass}>
            {nextLink}
            {back}
          </div>
        </>
      )}
    </>
  );
}
