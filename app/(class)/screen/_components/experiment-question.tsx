import type { PendingQuestion } from "@/lib/protocol/lab/prediction";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { QuestionSlide, RunningSystem } from "./question";

type Props = { readonly lab: LabSnapshot; readonly question: PendingQuestion };

/** The question before an experiment, and how many have answered it in all groups. */
export function ExperimentQuestion({ lab, question }: Props) {
  const asked = lab.pods.filter((pod) => pod.question);
  const sum = (field: "answered" | "polled") =>
    asked.reduce((all, pod) => all + (pod.turnout?.[field] ?? 0), 0);
  const [pod, second] = asked;
  return (
    <QuestionSlide lab={lab} question={question} answered={sum("answered")} polled={sum("polled")}>
      <p className="flex items-center gap-5 text-[3.25rem] leading-none">
        {pod && second === undefined && <RunningSystem pod={pod} system="Before the fault" soon="" />}
      </p>
    </QuestionSlide>
  );
}
