import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { ignoreRepeatedClick } from "@/app/_shared/lesson-controls/next";
import { Button } from "@/app/_shared/ui/button";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import { predictionTopicSchema } from "@/lib/protocol/lab/prediction";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { predictionQuestions } from "@/lib/teaching/lesson/prediction-questions";
import { Counts } from "./poll-counts";

type Props = { readonly lab: LabSnapshot; readonly pod: PodSnapshot; readonly run: RunCommands };

/** Each button puts a question to the class. */
export function QuestionButtons({ run }: Pick<Props, "run">) {
  return (
    <section
      aria-label="Predict first"
      onClickCapture={ignoreRepeatedClick}
      className="grid grid-cols-2 gap-2"
    >
      <h2 className="col-span-2 text-words font-strong">Predict first</h2>
      {predictionTopicSchema.options.map((topic) => (
        <Button key={topic} className="leading-tight" onClick={() => void run("", { do: "ask", topic })}>
          {predictionQuestions[topic].ask}
        </Button>
      ))}
    </section>
  );
}

/** The class's answers, until the question has its result, or why it will get none. */
export function PendingAnswers({ lab, pod: { id, question, marked }, run }: Props) {
  const isWithdrawn =
    marked && !lab.experimentList?.some(({ prediction }) => prediction?.poll === marked.poll);
  if (isWithdrawn)
    return (
      <p role="status" className="mb-3 rounded-2xl bg-sunken px-3 py-2 text-base">
        “{marked.ask}” {marked.verdict}
      </p>
    );
  if (question === undefined) return null;
  const status = question.isOpen ? "The next fault closes the question." : "Waiting for the result.";
  return (
    <section
      aria-label="Predictions"
      className="mb-3 flex flex-wrap items-start justify-between gap-x-6 gap-y-2 rounded-2xl bg-sunken px-3 py-2 text-base"
    >
      <div className="-mt-3 max-w-md grow">
        <Counts
          ask={question.ask}
          title={`Only you can see these. ${status}`}
          answers={displayedAnswers(question)}
          counts={lab.predicted?.[id] ?? []}
        />
      </div>
      <Button size="small" onClick={() => void run("", { do: "withdrawQuestion" })}>
        Withdraw the question
      </Button>
    </section>
  );
}
