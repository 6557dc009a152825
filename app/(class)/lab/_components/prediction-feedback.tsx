import type { ReactNode } from "react";
import { AuthoredText, quotable } from "@/app/_shared/ui/lesson-language";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { RunningSeat } from "@/lib/tab/view-model";
import { describeInconclusive } from "@/lib/teaching/lesson/inconclusive";
import { shownAct } from "./scene";

/** Says why an inconclusive act has no right answer; null for any other act. */
function describeUnmarked({ result }: ActSnapshot): string | null {
  return result?.verdict.inconclusive == null
    ? null
    : `No answer is marked. ${describeInconclusive(result.verdict.inconclusive, result.waits)}`;
}

/** Feedback on the student's prediction once the result is revealed; null if there is none. */
export function predictionFeedback(view: RunningSeat): ReactNode {
  const { act } = view;
  const shown = shownAct(view);
  if (act === null || shown?.result == null) return null;
  if (shown.result.verdict.truth === null) return act.step === "explain" ? describeUnmarked(shown) : null;
  if (act.answer === null || shown.expected === null) return null;
  if (act.answer === shown.result.verdict.truth) return "Your prediction was right.";
  const why = shown.whyNot?.[act.answer] ?? "";
  if (why === "") return null;
  return (
    <>
      “<AuthoredText>{quotable(act.question?.answers[act.answer] ?? "")}</AuthoredText>” was wrong.{" "}
      <AuthoredText>{why}</AuthoredText>
    </>
  );
}
