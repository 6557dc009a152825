"use client";
import { useEffect, useState } from "react";
import type { ActQuestion } from "@/lib/protocol/lab/lesson";
import { cx } from "../_kit/cx";
import { useOwnWords } from "../_kit/own-words";
import { Headline, Say } from "./frame";

/** What is asked before the break. */
export function QuestionTop({
  question,
  leader,
}: {
  readonly question: ActQuestion;
  /** "You lead", "Mumbai leads"; null where nobody does. */
  readonly leader: string | null;
}) {
  return (
    <>
      <Headline isOwn>{question.ask}</Headline>
      <Say>
        {leader !== null && `${leader}. `}
        {question.soon}
      </Say>
    </>
  );
}

const letters = ["A", "B", "C", "D"];

/**
 * Two to four answers, each a button. A choice shows at once; it can be changed until the break, and one
 * that did not reach the lab is taken back and said.
 */
export function Answers({
  question,
  answer,
  isAway,
  onAnswer,
}: {
  readonly question: ActQuestion;
  /** What the lab has heard from this seat. */
  readonly answer: number | null;
  /** The lab server is: what is asked may be over by now. */
  readonly isAway: boolean;
  readonly onAnswer: (index: number) => Promise<boolean>;
}) {
  const [chosen, setChosen] = useState(answer);
  const [isHeard, setHeard] = useState(true);
  const own = useOwnWords();
  useEffect(() => setChosen(answer), [answer]);

  async function choose(index: number): Promise<void> {
    setChosen(index);
    const heard = await onAnswer(index);
    setHeard(heard);
    if (!heard) setChosen(answer);
  }

  return (
    <>
      <p role="status" className="min-h-12 shrink-0 text-xl leading-tight font-[550]">
        {isHeard
          ? chosen === null
            ? "What do you say?"
            : `You say ${letters[chosen]}.`
          : "Nobody heard that."}
        <small className="block text-base font-normal text-muted">
          {isAway
            ? "No connection to the lab. This page reconnects by itself."
            : isHeard
              ? "You can change it until it breaks."
              : "Try again."}
        </small>
      </p>
      <div className="mt-4 flex min-h-0 shrink flex-col gap-3 short:mt-2 short:gap-2">
        {question.answers.map((text, index) => (
          <button
            key={text}
            type="button"
            // Without it Firefox joins the two: "AYes".
            aria-label={`${letters[index]}: ${text}`}
            aria-pressed={chosen === index}
            onClick={() => void choose(index)}
            {...own}
            className={cx(
              "flex min-h-16 short:min-h-13 w-full shrink basis-28 items-center gap-4.5 rounded-[1.75rem] border-2 px-5.5 py-1.5 text-start",
              "text-[min(1.5625rem,6.4vw)] leading-tight font-semibold tracking-[-0.02em]",
              // Two lines of a long answer stay within its button.
              "short:py-0.5 short:text-[min(1.3125rem,5.4vw)] short:leading-[1.1]",
              chosen === index ? "border-text bg-text text-canvas" : "border-outline bg-surface",
            )}
          >
            <b
              className={cx(
                "grid size-13 shrink-0 place-items-center rounded-[0.875rem] border-[2.5px] text-deed font-[650] short:size-10",
                chosen === index ? "border-canvas bg-canvas text-text" : "border-text",
              )}
            >
              {letters[index]}
            </b>
            {text}
          </button>
        ))}
      </div>
    </>
  );
}
