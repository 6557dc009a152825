import type { ReactNode } from "react";
import type { PendingQuestion } from "@/lib/protocol/lab/prediction";
import type { RunningSeat } from "@/lib/tab/view-model";
import { BallotScene, describeCluster } from "../question-scene";

/** The question before an experiment. */
export function PredictionScene({
  view,
  question,
  footer,
  onAnswer,
}: {
  readonly view: RunningSeat;
  readonly question: PendingQuestion;
  readonly footer: ReactNode;
  readonly onAnswer: (index: number) => Promise<boolean>;
}) {
  const ballot = {
    question,
    verb: "predict",
    recorded: view.predicted?.[question.poll] ?? null,
    context: `${describeCluster(view)} Your teacher is about to cause a fault.`,
    hint: "Then keep voting. You can change it until the fault.",
  } as const;
  return <BallotScene view={view} ballot={ballot} poll={question.poll} footer={footer} onAnswer={onAnswer} />;
}

/** The student's own answer, and then its mark. */
export function OwnPrediction({
  view: { podSnapshot, predicted },
  onChange,
}: {
  readonly view: RunningSeat;
  readonly onChange?: () => void;
}) {
  const { marked, question } = podSnapshot ?? {};
  const asked = marked ?? question;
  const own = asked && predicted?.[asked.poll];
  if (asked === undefined || own === undefined) return null;
  const answer = `“${asked.answers[own]}”.`;
  const told =
    marked &&
    (marked.truth === own ? `You were right: ${answer}` : `You predicted ${answer} ${marked.verdict}`);
  return (
    <p data-prediction className="mt-4 text-words font-strong">
      {told ?? `You predict ${answer}`}{" "}
      {question?.isOpen && onChange && (
        <button type="button" className="-my-3 py-3 font-normal underline" onClick={onChange}>
          Change answer
        </button>
      )}
    </p>
  );
}
