import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { isAttempt } from "@/app/_shared/results/attempts";
import { AttemptsTable } from "@/app/_shared/results/attempts-table";
import { namesOfClass } from "@/app/_shared/site/names";
import { AuthoredText, useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { Opening } from "./opening";
import { ActFooter, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

/** The class's pictures under the lecture's question. One at a time, since several would be too small to read. */
export function Recap({ lab }: { readonly lab: LabSnapshot }) {
  const langProps = useLessonTextAttributes();
  const { acts = [], opening = "", recap } = lab.lesson ?? {};
  const act = acts.find(({ id }) => id === recap?.act);
  if (recap === undefined || act === undefined) return <Opening lab={lab} question={opening} />;
  const mechanism = act.result?.notes.mechanism;
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-16 pb-10 portrait:px-10">
        <ShrinkToFit key={act.id} className="flex flex-col">
          <p {...langProps} className="text-[3.25rem] leading-[1.15] text-muted">
            {opening}
          </p>
          <h1 {...langProps} className="mt-3 font-strong text-[7rem] leading-[1.08] tracking-[-0.045em]">
            {act.takeaway?.term ?? act.title}
          </h1>
          <div className="my-auto pt-10 text-[2.75rem]">
            {isAttempt(act) ? (
              <AttemptsTable choice={act.choice} attempts={act.attempts} />
            ) : (
              mechanism && <MechanismDiagram data={mechanism} nameOf={namesOfClass(lab)} />
            )}
          </div>
        </ShrinkToFit>
      </main>
      <ActFooter
        lab={lab}
        right={
          <>
            Recap {recap.page + 1} of {recap.pages}: <AuthoredText>{act.title}</AuthoredText>
          </>
        }
      />
    </ProjectorFrame>
  );
}
