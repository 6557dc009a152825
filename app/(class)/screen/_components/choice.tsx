import { invitationAfter } from "@/app/_shared/results/attempts";
import { AttemptsTable } from "@/app/_shared/results/attempts-table";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { studentsPolled } from "@/app/(class)/_shared/lab/attendance";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { ActChoice } from "@/lib/protocol/lab/poll";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { PredictionSummary } from "./predictions";
import { Slide } from "./slide";

type Props<Act> = { readonly lab: LabSnapshot; readonly act: Act; readonly choice: ActChoice };

export const attemptsClass = "text-[3.125rem] tracking-[-0.02em] portrait:text-[2.25rem]";

/** The options, with what the class has found out about them so far. */
export function OpenChoice({ lab, act: { attempts }, choice }: Props<ActSnapshot>) {
  const langProps = useLessonTextAttributes();
  const { answered = 0, premises = [] } = lab.lesson?.act ?? {};
  const polled = studentsPolled(lab);
  const note = polled > 0 ? `${answered} of ${polled} ${answered === 1 ? "has" : "have"} chosen` : undefined;
  return (
    <Slide lab={lab} headline={[invitationAfter(attempts)]} note={note}>
      <p {...langProps} className="mb-auto text-[3.25rem] leading-[1.15] tracking-[-0.02em] text-pretty">
        {[...premises, choice.ask].join(" ")}
      </p>
      <AttemptsTable choice={choice} attempts={attempts} className={`mb-auto ${attemptsClass}`} />
    </Slide>
  );
}

export function ChoiceResult({ lab, act, choice }: Props<PlayedAct>) {
  return (
    <Slide lab={lab} headline={accountOf(act, namesOfClass(lab)).headline}>
      <AttemptsTable choice={choice} attempts={act.attempts} className={`my-auto ${attemptsClass}`} />
      {act.expected?.some(Boolean) && <PredictionSummary lab={lab} act={act} />}
      <Disruptions lab={lab} act={act} />
    </Slide>
  );
}
